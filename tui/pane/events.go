package pane

import (
	"cmp"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/block"
)

// Events tells what happened, one sentence an event, the newest last.
type Events struct {
	history eventRows
	table   block.Table
	cursor  uint64 // the event that is looked at; 0 follows the present
	buf     line
}

func init() { add(NewEvents) }

// NewEvents returns the pane of recorded events.
func NewEvents() *Events { return &Events{table: block.Table{Steady: true, Region: RegionEvent}} }

// Name is the pane's name in the pane menu.
func (p *Events) Name() string { return "events" }

// Title names the pane.
func (p *Events) Title(s *Input) string { return s.say("events.title") }

// eventColumns are those of every list of events: when, what, by which rule.
func eventColumns(s *Input, what i18n.String) []block.Column {
	return []block.Column{
		{Head: s.say("events.millis"), Right: true},
		{Head: s.tell(what), Grow: true, Least: 50},
		{Head: s.say("events.rule"), Rank: 1},
	}
}

// Blocks tells the events around the one that is looked at, and the rule that it followed.
func (p *Events) Blocks(l *block.List, s *Input) {
	t, at := s.Theme, p.at(s)
	if len(p.history.rows) == 0 {
		words := s.say("events.none")
		if s.Pos > 0 {
			words = s.say("events.quiet") + s.press("events.quiet.do")
		}
		l.Say(block.Point, t.Text, words)
		return
	}
	p.table.Begin(t, s.Focused, eventColumns(s, i18n.Text("events.what"))...)
	from, now := max(0, at-rowsBefore), p.history.find(s.Pos)
	for i := from; i < min(len(p.history.rows), at+rowsAfter); i++ {
		p.row(s, &p.history.rows[i], i-now)
	}
	p.table.At = at - from
	l.Show(block.Point, &p.table)
	if e := s.event(p.history.rows[at].id); e != nil && !s.Running { // it cannot be read while everything moves
		rule, _ := e.Reason()
		l.Space()
		l.Fact(block.Detail, t.Text, s.say("events.rule"), i18n.Rule(s.lang(), rule))
	}
}

// row adds a row, which lies so many rows behind the present.
func (p *Events) row(s *Input, r *eventRow, behind int) {
	t, all := s.Theme, &p.table
	if e := s.event(r.id); r.text == "" && r.quiet > 1 {
		r.text = s.say("events.fold", "n", i18n.Number(int64(r.quiet)))
	} else if r.text == "" && e != nil {
		r.text = i18n.Event(s.lang(), e)
		r.rule, _ = e.Reason()
	}
	st, b, when := t.Text, p.buf[:0], r.at
	switch {
	case behind == 0: // it may be in the middle of a folded row
		st, b, when = t.Now, b.text(s.say("events.last")).text(" "), min(r.at, s.View.At)
	case behind > 0 || r.quiet > 0:
		st = t.Faint
	}
	all.Row(int(r.last))
	all.Bytes(t.Faint, b.ms(when))
	if r.again > 0 {
		all.Text(st, r.text+s.say("events.again", "n", i18n.Number(int64(r.again)+1)))
	} else {
		all.Text(st, r.text)
	}
	all.Text(t.Faint, r.rule)
}

// at is the row that is looked at: that of the cursor, or of the present.
func (p *Events) at(s *Input) int {
	p.history.sync(s, p.cursor)
	return max(0, p.history.find(cmp.Or(p.cursor, s.Pos)))
}

// Key moves the cursor along the events, goes to one, or asks why it happened.
func (p *Events) Key(key string, s *Input) Result {
	at := p.at(s)
	if len(p.history.rows) == 0 {
		return none()
	}
	switch row := &p.history.rows[at]; key {
	case "enter":
		p.cursor = 0
		return Result{Handled: true, Command: "goto @" + i18n.Number(int64(row.last))}
	case "w":
		return Result{Handled: true, Why: row.last}
	case "esc", "end":
		was := p.cursor
		p.cursor = 0
		return Result{Handled: was > 0}
	}
	p.table.At = at
	if !p.table.Key(key, len(p.history.rows)) {
		return none()
	}
	p.cursor = p.history.rows[p.table.At].id
	return handled()
}

// Hints lists the keys of the pane.
func (p *Events) Hints(s *Input) []Hint {
	list := []Hint{
		{Key: "j/k", Text: i18n.Text("hint.event")},
		{Key: "enter", Text: i18n.Text("hint.go-there")},
		{Key: "w", Text: i18n.Text("hint.why")},
	}
	if s.End == 0 {
		for i := range list {
			list[i].Disabled = s.say("events.none")
		}
	}
	return list
}
