package main

import (
	"github.com/spf13/cobra"

	"etcdscope/tui/serving"
)

// A browser cannot listen on ports.

func defaultPorts() *serving.Config { return nil }

func (*app) servingCommands() []*cobra.Command { return nil }
