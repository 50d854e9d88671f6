package cue

import "slices"

// panes is the one list of the panes of the screen, in the order of their menu. Behind each name stands a file of
// package pane, which adds what it draws. The first two have places of their own in every layout.
var panes = []string{
	"lanes",
	"logs",
	"keys",
	"events",
	"inspect",
	"disk",
	"leases",
	"locks",
	"timeline",
	"follow",
	"requests",
}

// PaneMenu lists the panes in the order of their menu.
func PaneMenu() []string { return slices.Clone(panes) }

// Panes lists the panes in the order of the alphabet, as texts name them.
func Panes() []string { return slices.Sorted(slices.Values(panes)) }

// Stage is the picture of the whole cluster, that everybody sees first.
const Stage = "stage"

// Screens lists what the command show can show.
func Screens() []string { return append([]string{Stage}, Panes()...) }
