// Package sequence draws the history of a run as a space-time diagram: one lifeline for each member and one for the
// clients, with the messages between them.
//
// Rows represent events rather than units of time. A broadcast takes one row, and consecutive idle heartbeats are
// folded into one. Moving the cursor seeks the session; rows after the current position stay visible but dimmed.
// [Mermaid] exports the diagram.
package sequence

import (
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// View is the sequence view.
type View struct {
	diagram diagram
	top     int   // index of the first row on the screen
	shown   []int // indexes of the rows on the screen
}

// New returns a sequence view that folds heartbeats.
func New() *View { return &View{} }

// Name implements [view.View].
func (*View) Name() string { return "sequence" }

// Prefetch implements [view.Prefetcher].
func (v *View) Prefetch(in *view.Input, n uint64) { v.diagram.advance(in, n) }

// selection returns the selection for a row. For a broadcast it selects the nth message.
func (r *row) selection(n int) view.Selection {
	switch r.kind {
	case sendRow:
		return view.Selection{Kind: view.Message, Message: r.messages[n].ID, Event: r.messages[n].SendEvent}
	case receiveRow:
		return view.Selection{Kind: view.Message, Message: r.received.ID, Event: r.received.SendEvent}
	}
	return view.Selection{Kind: view.Event, Event: r.id}
}

// selected reports which part of a row the selection s refers to. It returns the index of the selected message within
// the row, 0 if s selects the row's event, or -1 if s selects nothing in the row.
func (r *row) selected(s view.Selection) int {
	for n := range max(1, len(r.messages)) {
		if r.selection(n) == s {
			return n
		}
	}
	return -1
}

// cursor returns the index of the row at the current position, or -1. If the event has several rows, it prefers the
// selected one.
func (v *View) cursor(in *view.Input) int {
	rows, now := v.diagram.rows, v.diagram.currentRow(in.Pos)
	for i := now; i >= 0 && rows[i].id == in.Pos; i-- {
		if rows[i].selected(in.Selection) >= 0 {
			return i
		}
	}
	return now
}

// selectedRow returns the index of the row that shows the selection.
func (v *View) selectedRow(in *view.Input) (int, bool) {
	d, s := &v.diagram, in.Selection
	switch i := d.search(s.Event); s.Kind {
	case view.Message:
		return d.messageRow(s.Message, s.Event)
	case view.Event:
		return i, i < len(d.rows) && d.rows[i].id == s.Event
	}
	return 0, false
}

// Key implements [view.View].
func (v *View) Key(key string, in *view.Input) view.Action {
	v.diagram.sync(in)
	page := max(1, len(v.shown)-2)
	switch key {
	case "up", "k":
		return v.move(in, -1)
	case "down", "j":
		return v.move(in, 1)
	case "pgup":
		return v.move(in, -page)
	case "pgdown":
		return v.move(in, page)
	case "home":
		return v.seek(0)
	case "end":
		return v.seek(len(v.diagram.rows) - 1)
	case "left":
		return v.nextMessage(in, -1)
	case "right":
		return v.nextMessage(in, 1)
	case "G":
		if i, ok := v.selectedRow(in); ok {
			return view.Action{Handled: true, Seek: v.diagram.rows[i].id}
		}
	case "a":
		v.diagram, v.shown, v.top = diagram{builder: builder{all: !v.diagram.all}}, nil, 0
		return view.Action{Handled: true}
	case "e":
		return view.Action{Handled: true, Copy: v.diagram.mermaid(in, v.recent(in))}
	}
	return view.Action{}
}

// move moves the cursor by n rows, along the causal chain if there is one. It skips rows that have the same selection
// as the current row.
func (v *View) move(in *view.Input, n int) view.Action {
	rows, from := v.diagram.rows, v.cursor(in)
	if causes := v.diagram.causeRows(in); len(causes) > 0 {
		i, found := slices.BinarySearch(causes, from)
		if !found && n > 0 {
			i--
		}
		n = causes[max(0, min(i+n, len(causes)-1))] - from
	}
	to := from + n
	for n != 0 && from >= 0 && to >= 0 && to < len(rows) && rows[to].id == in.Pos &&
		rows[to].selection(0) == rows[from].selection(0) {
		to += max(-1, min(n, 1))
	}
	return v.seek(to)
}

func (v *View) seek(i int) view.Action {
	rows := v.diagram.rows
	if len(rows) == 0 {
		return view.Action{Handled: true}
	}
	r := &rows[max(0, min(i, len(rows)-1))]
	return view.Action{Handled: true, Seek: r.id, Select: new(r.selection(0))}
}

// nextMessage selects another message of the broadcast at the cursor.
func (v *View) nextMessage(in *view.Input, step int) view.Action {
	i := v.cursor(in)
	if i < 0 || len(v.diagram.rows[i].messages) < 2 {
		return view.Action{}
	}
	r := &v.diagram.rows[i]
	n := max(0, min(r.selected(in.Selection)+step, len(r.messages)-1))
	return view.Action{Handled: true, Select: new(r.selection(n))}
}

// Hints implements [view.View].
func (v *View) Hints(in *view.Input) []view.Hint {
	v.diagram.sync(in)
	hints := []view.Hint{{Key: "up", Label: "↑↓", Text: in.T("view.sequence.key.move")}}
	if i := v.cursor(in); i >= 0 && len(v.diagram.rows[i].messages) > 1 && in.Paused {
		hints = append(hints, view.Hint{Key: "right", Label: "←→", Text: in.T("view.sequence.key.receiver")})
	}
	if i, ok := v.selectedRow(in); ok && v.diagram.rows[i].id != in.Pos {
		hints = append(hints, view.Hint{Key: "G", Text: in.T("view.sequence.key.go")})
	}
	detail := in.T("view.sequence.key.all")
	if v.diagram.all {
		detail = in.T("view.sequence.key.fold")
	}
	return append(hints, view.Hint{Key: "a", Text: detail}, view.Hint{Key: "e", Text: in.T("view.sequence.key.export")})
}

// describedRows is the number of rows that are described or exported if none are on the screen.
const describedRows = 30

// recent returns the indexes of the visible rows or, if there are none, of the last rows up to the current position.
func (v *View) recent(in *view.Input) []int {
	if n := len(v.shown); n > 0 && v.shown[n-1] < len(v.diagram.rows) {
		return v.shown
	}
	return v.diagram.upTo(in.Pos, describedRows)
}

// upTo returns the indexes of the last n rows that start at or before event pos.
func (d *diagram) upTo(pos uint64, n int) []int {
	var rows []int
	for now, i := d.currentRow(pos), 0; i < n && i <= now; i++ {
		rows = append(rows, now-i)
	}
	slices.Reverse(rows)
	return rows
}

// Describe implements [view.View].
func (v *View) Describe(in *view.Input) []string {
	d := &v.diagram
	d.sync(in)
	var lines []string
	for _, i := range d.upTo(in.Pos, describedRows) {
		c := d.caption(in, &d.rows[i])
		lines = append(lines, view.FormatTimestamp(c.e.At)+"  "+c.describe(in))
	}
	if len(lines) == 0 {
		return []string{in.T("view.sequence.empty")}
	}
	return lines
}

func (c *caption) describe(in *view.Input) string {
	var parts []string
	for _, a := range c.arrows {
		name := lifelineName(in, a.to)
		if a.delivery == lost {
			name += " (" + in.T("view.sequence.lost") + ")"
		}
		parts = append(parts, name)
	}
	text := strings.TrimSpace(c.label + " " + c.payload)
	switch {
	case len(parts) > 0:
		text = lifelineName(in, c.from) + " → " + strings.Join(parts, ", ") + ": " + text
	case c.kind == roleRow:
		for _, id := range c.changedMembers() {
			label, _ := c.roleLabel(in, id)
			parts = append(parts, api.MemberName(id)+": "+label)
		}
		text = strings.Join(parts, ", ")
	case c.kind != idleRow && c.kind != commandRow && c.kind != textRow:
		text = lifelineName(in, c.from) + ": " + text
	}
	if c.note != "" {
		text += " (" + c.note + ")"
	}
	return text
}

func (r *row) changedMembers() []raft.ID {
	var ids []raft.ID
	for id := raft.ID(1); id <= maxMembers; id++ {
		if r.changed>>id&1 == 1 {
			ids = append(ids, id)
		}
	}
	return ids
}

func lifelineName(in *view.Input, id raft.ID) string {
	if id == clients {
		return in.T("view.sequence.clients")
	}
	return api.MemberName(id)
}

// describeEvent returns an event's ID, its narration and the rule that it followed.
func describeEvent(in *view.Input, e *event.Event) string {
	text := "@" + num(e.ID) + "  " + frame.Safe(sentence(in, e))
	if rule, _ := e.Reason(); rule != "" && e.Kind != event.UserCommand {
		text += "  [" + rule + "]"
	}
	return text
}
