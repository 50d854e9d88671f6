package pane

import (
	"cmp"
	"sort"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// eventRows is a part of history as rows. It grows with the history, and is built anew when that is another one or
// another part of it is looked at.
type eventRows struct {
	rows        []eventRow
	first, last uint64 // the events that were read
	of          rowsOf
	newest      event.Event // the last of them, as it was
	around      uint64      // the event for which the first was chosen
}

// eventRow is an event, or several that are quiet or the same.
type eventRow struct {
	id, last   uint64     // its first and its last event
	at         clock.Time // of the last
	quiet      int        // how many quiet events it stands for
	again      int        // how many events it stands for of which the same is said, but for the first
	text, rule string
}

type rowsOf struct {
	detail event.Level
	branch string
	lang   i18n.Lang
}

const (
	rowsBefore = 100     // rows that are shown before the event that is looked at, at most
	rowsAfter  = 50      // and behind it
	rowsKept   = 4_096   // rows after which they are built anew
	readAhead  = 20_000  // events that are read in one go
	readBack   = 400_000 // the same for the first rows: a cluster may have been quiet for long
)

// sync reads the events around the one at the cursor, or around the present where there is no cursor.
func (t *eventRows) sync(s *Input, cursor uint64) {
	at, of := max(1, cmp.Or(cursor, s.Pos)), rowsOf{s.Detail, currentBranch(s), s.Lang}
	top := cursor > 0 && t.first > 1 && t.around != at && t.find(at) < rowsBefore
	if t.of != of || t.rewritten(s) || at < t.first || at > t.last+readAhead || len(t.rows) > rowsKept || top {
		first := beginning(s, at, of.detail)
		*t = eventRows{rows: t.rows[:0], of: of, around: at, first: first, last: first - 1}
	}
	last := t.last
	for ahead := len(t.rows) - t.find(at); ahead <= rowsAfter && t.last < min(s.End, at+readAhead); t.last++ {
		e := s.event(t.last + 1)
		if e == nil {
			break
		}
		if t.add(s, e) && e.ID > at {
			ahead++
		}
	}
	if e := s.event(t.last); e != nil && t.last > last {
		t.newest = *e
	}
}

// beginning is the event with which the rows around another one begin.
func beginning(s *Input, at uint64, detail event.Level) uint64 {
	first := at
	for rows := 0; first > 1 && at-first < readBack && rows < 2*rowsBefore; first-- {
		if e := s.event(first); e == nil {
			break
		} else if e.Level >= detail && !quiet(e) {
			rows++
		}
	}
	return first
}

// rewritten says whether the last event that was read is not what it was.
func (t *eventRows) rewritten(s *Input) bool {
	if t.last < t.first {
		return t.first == 0
	}
	e, was := s.event(t.last), &t.newest
	return e == nil || t.last > s.End || e.At != was.At || e.Kind != was.Kind || e.Member != was.Member ||
		e.Command() != was.Command()
}

func currentBranch(s *Input) string {
	for i := range s.Branches {
		if s.Branches[i].Current {
			return s.Branches[i].Name
		}
	}
	return ""
}

// add makes a row of an event, or adds it to that of the quiet or equal ones before it, and says which: true is a new
// row.
func (t *eventRows) add(s *Input, e *event.Event) bool {
	if e.Level < t.of.detail {
		return false
	}
	row := eventRow{id: e.ID, last: e.ID, at: e.At}
	if quiet(e) {
		row.quiet = 1
	}
	if n := len(t.rows); n > 0 && row.quiet > 0 && t.rows[n-1].quiet > 0 {
		row.id, row.quiet = t.rows[n-1].id, t.rows[n-1].quiet+1
		t.rows[n-1] = row
		return false
	}
	if n := len(t.rows); n > 0 && row.quiet == 0 && t.rows[n-1].quiet == 0 && repeats(s, s.event(t.rows[n-1].last), e) {
		t.rows[n-1].last, t.rows[n-1].at = e.ID, e.At
		t.rows[n-1].again++
		return false
	}
	t.rows = append(t.rows, row)
	return true
}

// repeats says whether the same is said of two events. Sentences cost something: most events differ before.
func repeats(s *Input, a, b *event.Event) bool {
	if a == nil || a.Kind != b.Kind || a.Member != b.Member || (a.Msg == nil) != (b.Msg == nil) ||
		a.Msg != nil && (a.Msg.From != b.Msg.From || a.Msg.Type != b.Msg.Type || a.Msg.Index != b.Msg.Index) {
		return false
	}
	return i18n.Event(s.lang(), a) == i18n.Event(s.lang(), b)
}

// quiet says whether an event is one of many like it: an idle tick, a heartbeat or its answer.
func quiet(e *event.Event) bool {
	if e.Level == event.LevelSummary {
		return false
	}
	if e.Msg != nil {
		return e.Msg.Type == raft.MsgHeartbeat || e.Msg.Type == raft.MsgHeartbeatResp
	}
	return e.Kind == event.Tick
}

// find returns the row of an event: the last one that does not begin after it, -1 if there is none.
func (t *eventRows) find(id uint64) int {
	return sort.Search(len(t.rows), func(i int) bool { return t.rows[i].id > id }) - 1
}
