package pane

import "etcdscope/cluster/command/cue"

// makers make each pane anew, by its name.
var makers = map[string]func() Pane{}

// add makes a pane known. The file of each pane does so for its own.
func add[P Pane](anew func() P) { makers[anew().Name()] = func() Pane { return anew() } }

// All returns every pane anew, in the order of the pane menu.
func All() (all []Pane) {
	for _, name := range cue.PaneMenu() {
		all = append(all, makers[name]())
	}
	return all
}
