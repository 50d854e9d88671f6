// Package view defines what the five views (cluster, member, sequence, revisions and clients) have in common: the
// [View] interface, the [Input] that they draw, the [Selection] that they share, and helpers for labels and boxes.
//
// A view draws plain data. It never calls a session and is independent of modes such as lessons or presentations; it
// requests changes by returning an [Action]. Each view is a subpackage.
//
// Views may use any rune that [theme.ASCIIFallbacks] maps to ASCII. The caller replaces such runes on ASCII-only
// terminals.
package view

import (
	"etcdscope/tui/frame"
)

// View is one visualization of a run. A view may keep scroll positions and caches, but otherwise the same Input must
// produce the same frame regardless of earlier inputs, because the user can rewind and switch branches.
type View interface {
	// Name returns the view's name in commands and flags, such as "cluster". Its tab is the message "view.NAME.tab".
	Name() string

	// Draw draws the view into r, which is blank. It must accept any size and be usable at 38x14 cells or more.
	Draw(f *frame.Frame, r frame.Rect, in *Input)

	// Key handles a key, named as in Bubble Tea (such as "left"). It returns the zero Action for unhandled keys.
	Key(key string, in *Input) Action

	// Hints returns the keys that Key handles now, most useful first.
	Hints(in *Input) []Hint

	// Describe returns what the view shows as lines of text, for plain mode and screen readers.
	Describe(in *Input) []string
}

// SectionDescriber is implemented by a view that can describe each of its sections separately, for plain mode.
type SectionDescriber interface {
	// DescribeSection is like Describe, but describes only the named section, such as "leases". It reports false if the
	// view has no such section.
	DescribeSection(section string, in *Input) (lines []string, ok bool)
}

// Prefetcher is implemented by a view that indexes the whole history. The screen calls Prefetch for every frame, even
// while the view is hidden, so that opening the view does not require reading a long history at once.
type Prefetcher interface {
	// Prefetch reads at most n events that the view has not indexed yet. It does not change what the view shows.
	Prefetch(in *Input, n uint64)
}

// Action is a view's response to a key, which the caller performs. Fields with zero values have no effect.
type Action struct {
	Handled bool       // whether the view consumed the key
	Select  *Selection // the new selection
	Seek    uint64     // ID of the event to seek to
	Command string     // a line of the command language, such as "get /config --rev 5"
	Copy    string     // text for the clipboard, such as a Mermaid diagram
}

// Hint describes a key for the key bar and the help.
type Hint struct {
	Key   string // key name as in Bubble Tea; sent when the hint is clicked
	Label string // the key as displayed, such as "←→"; empty if it is Key
	Text  string // what the key does, in the language of the Input
}
