package tui

import (
	"testing"

	"etcdscope/lessons"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// TestOutcomeFitsOneRow checks every outcome of a booking at 80 columns.
func TestOutcomeFitsOneRow(t *testing.T) {
	const room = 80 - 2
	m := explain.Situation{Client: 3, Member: 1, N: 2, Quorum: 3, Value: explain.Value{Key: "seat12", Value: "carl"}}
	for _, l := range []i18n.Lang{i18n.English, i18n.Chinese} {
		all := []string{i18n.Text("notice.cluster-is-yours")[l], i18n.Text("notice.broken-is-yours")[l]}
		for _, fate := range i18n.Keys("outcome.*") {
			o := explain.Outcome{Situation: m, Result: explain.OutcomeKind(fate)}
			all = append(all, lessons.ClientNames(nil).Outcome(l, &o, true), i18n.Names(nil).Outcome(l, &o, false))
		}
		for _, text := range all {
			if w := frame.Width(text); w > room {
				t.Errorf("%q takes %d cells of %d", text, w, room)
			}
		}
	}
}
