// Package views is the registry of the views.
//
// To add a view, implement view.View, list it in All, and add its tab ("view.NAME.tab") and its summary
// ("view-summary.NAME") to the catalog. Scripts and lessons can name it once cue.Views lists it.
package views

import (
	"etcdscope/tui/view"
	"etcdscope/tui/view/clients"
	"etcdscope/tui/view/cluster"
	"etcdscope/tui/view/member"
	"etcdscope/tui/view/revisions"
	"etcdscope/tui/view/sequence"
)

// All returns a new instance of every view, in the order of the tabs. The first is the default.
func All() []view.View {
	return []view.View{cluster.New(), member.New(), sequence.New(), revisions.New(), clients.New()}
}

// Named returns a new instance of the view with the given name, or nil.
func Named(name string) view.View {
	for _, v := range All() {
		if v.Name() == name {
			return v
		}
	}
	return nil
}
