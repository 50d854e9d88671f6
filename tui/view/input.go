package view

import (
	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/theme"
)

// Layers is a set of etcd's storage and watch layers. Lessons and the onboarding hide layers that they have not
// introduced yet.
type Layers uint8

// The layers, in the order in which a write passes through them.
const (
	Log Layers = 1 << iota
	WAL
	MVCC
	Watch

	AllLayers = Log | WAL | MVCC | Watch
)

// Input holds all data that a view may draw. The caller reuses it for every frame, so views must not retain it.
type Input struct {
	explain.Instant // the cluster's state, the displayed time and the history

	End    uint64 // ID of the last recorded event on this branch; greater than Pos after a rewind
	Oldest uint64 // events up to this ID have been discarded

	Situation    explain.Situation     // the situation shown in the banner, which views highlight
	Tally        explain.Tally         // vote or replica count for Situation
	Connectivity *explain.Connectivity // which members can reach each other
	Causes       []uint64              // event IDs of the highlighted causal chain, ascending

	Selection Selection
	Hidden    Layers // layers to omit; the layout of the others does not change

	Theme         *theme.Theme
	Lang          i18n.Lang
	Names         i18n.Names // display names of the clients
	ReducedMotion bool       // whether in-flight messages are drawn at the midpoint instead of moving
	Projector     bool       // whether to draw fewer, larger elements for a projector

	Beginner   bool    // whether to avoid Raft terminology and draw as large as possible, for the onboarding
	HideTimers bool    // whether to hide the election timers, which would reveal a quiz answer
	PickMember bool    // whether the learner is asked to pick a member by its digit
	Prediction raft.ID // the member that the learner picked, or raft.None
	LargeLogs  bool    // whether a lesson asks for the enlarged Raft logs
	Auth       bool    // whether the member view shows users, roles and permissions

	Targets []Target // selectable areas drawn in this frame; the caller truncates the slice before Draw

	QuietRules []string        // disabled rules not to list as faults, because a lesson has not introduced them
	Highlights []cue.Highlight // what a lesson's text is about; see DrawHighlights
	Areas      []Area          // other areas drawn in this frame, if there are highlights; truncated like Targets
}

// T returns the catalog message with the given key in the input's language. The arguments are pairs of a placeholder
// name and its text.
func (in *Input) T(key string, args ...string) string { return i18n.Text(key).In(in.Lang, args...) }

// Colors returns the palette.
func (in *Input) Colors() *theme.Colors { return &in.Theme.Colors }

// Shows reports whether the layer l is drawn.
func (in *Input) Shows(l Layers) bool { return in.Hidden&l == 0 }

// Member returns the selected member, or else the leader, or else the first member.
func (in *Input) Member() *state.MemberView {
	if m := in.View.Member(uint64(in.Selection.Member)); m != nil {
		return m
	}
	if m := in.View.Leader(); m != nil {
		return m
	}
	return in.View.Member(1)
}

// UpdateSituation fills in Situation, Tally and Connectivity from the Instant.
func (in *Input) UpdateSituation(r *explain.Reader) {
	in.Situation = r.Read(&in.Instant)
	in.Tally = r.Tally(&in.Instant, &in.Situation)
	in.Connectivity = r.Connectivity()
}
