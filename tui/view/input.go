package view

import (
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/theme"
)

// Layers is a set of layers of the stack. Lessons and the onboarding hide those that they have not introduced yet.
type Layers uint8

// The layers, in the order in which a write passes through them.
const (
	Log Layers = 1 << iota
	WAL
	MVCC
	Watch

	AllLayers = Log | WAL | MVCC | Watch
)

// Input is everything that a view may draw. The caller refills it for every frame, so views must not retain it.
type Input struct {
	explain.Instant // the cluster's state, the displayed time and the history

	End    uint64 // ID of the last recorded event on this branch; greater than Pos when time was moved back
	Oldest uint64 // events up to this ID have been discarded

	Situation    explain.Situation     // what the banner is about; views highlight what it mentions
	Tally        explain.Tally         // the votes or replicas that the situation counts
	Connectivity *explain.Connectivity // which members reach each other
	Causes       []uint64              // IDs of the events in the causal chain that "why" found, ascending

	Selection Selection
	Hidden    Layers // layers to leave out; the other boxes keep their places

	Theme         *theme.Theme
	Lang          i18n.Lang
	Names         i18n.Names // display names of the clients
	ReducedMotion bool       // whether things in flight stand still, halfway
	Projector     bool       // whether to show fewer, larger things, for a lecture hall

	Novice     bool    // whether the viewer has not heard of terms and quorums yet; the screen then draws as large as it can
	HideTimers bool    // whether to hide the election timers, which would give away the answer to a prediction
	Choosing   bool    // whether the learner is asked to pick a member by its digit
	Prediction raft.ID // the member that the learner picked, or raft.None
	LargeLogs  bool    // whether a lesson asks for the enlarged Raft logs

	Targets []Target // what was made selectable in this frame; the caller truncates it before drawing
}

// T returns the catalog message with the given key in the input's language. The arguments are pairs of a placeholder
// name and its text.
func (in *Input) T(key string, args ...string) string { return i18n.Text(key).In(in.Lang, args...) }

// Colors returns the palette.
func (in *Input) Colors() *theme.Colors { return &in.Theme.Colors }

// Shows reports whether the layer l is drawn.
func (in *Input) Shows(l Layers) bool { return in.Hidden&l == 0 }

// Member returns the member of the selection. Without one it returns the leader, or else the first member.
func (in *Input) Member() *state.MemberView {
	if m := in.View.Member(uint64(in.Selection.Member)); m != nil {
		return m
	}
	if m := in.View.Leader(); m != nil {
		return m
	}
	return in.View.Member(1)
}

// Read fills in Situation, Tally and Connectivity from the Instant.
func (in *Input) Read(r *explain.Reader) {
	in.Situation = r.Read(&in.Instant)
	in.Tally = r.Tally(&in.Instant, &in.Situation)
	in.Connectivity = r.Connectivity()
}
