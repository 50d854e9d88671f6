package main

import (
	"github.com/spf13/cobra"

	"etcdscope/tui/serving"
)

// A page in a browser has no ports.

func usualPorts() *serving.Config { return nil }

func (*app) servingCommands() []*cobra.Command { return nil }
