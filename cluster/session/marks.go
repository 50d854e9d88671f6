package session

import (
	"cmp"
	"fmt"
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/raft"
)

// Mark is a named position in history, shown on the timeline. Kind is one of "user", "election", "crash", "partition",
// "heal", "break", "violation" and "lesson".
type Mark struct {
	Name  string
	Kind  string
	Event uint64
	At    clock.Time
}

// Marks returns the marks of the current branch up to its end, in event order.
func (s *Session) Marks() []Mark {
	var out []Mark
	for b, limit := s.cur, s.End(); b != nil; b, limit = b.parent, min(limit, b.forkAt) {
		for _, list := range [][]Mark{b.auto, b.marks} {
			for _, m := range list {
				if m.Event <= limit {
					out = append(out, m)
				}
			}
		}
	}
	slices.SortStableFunc(out, func(a, b Mark) int { return cmp.Compare(a.Event, b.Event) })
	return out
}

// SetMark marks the current position and returns the mark's name. If name is empty, it reuses the name of a mark at
// this position or picks the next free letter. An existing mark with the same name is moved. kind defaults to "user".
func (s *Session) SetMark(name, kind string) string {
	if kind == "" {
		kind = "user"
	}
	if name == "" {
		name = s.freeMark(kind)
	}
	for b := s.cur; b != nil; b = b.parent {
		b.marks = slices.DeleteFunc(b.marks, func(m Mark) bool { return m.Name == name })
	}
	b := s.cur.owner(s.pos)
	b.marks = append(b.marks, Mark{Name: name, Kind: kind, Event: s.pos, At: s.timeOf(s.pos)})
	return name
}

// freeMark returns the name of a mark of the same kind at the current position, or else the first unused letter.
func (s *Session) freeMark(kind string) string {
	taken := map[string]bool{}
	for b := s.cur; b != nil; b = b.parent {
		for _, m := range b.auto {
			taken[m.Name] = true
		}
		for _, m := range b.marks {
			if m.Event == s.pos && m.Kind == kind {
				return m.Name
			}
			taken[m.Name] = true
		}
	}
	i := 0
	for taken[letters(i, 'a')] {
		i++
	}
	return letters(i, 'a')
}

// markNamed finds a mark on the current branch. Marks set by the user, a lesson or a breakpoint take precedence over
// automatic ones; otherwise the latest wins.
func (s *Session) markNamed(name string) (Mark, bool) {
	var best Mark
	ok := false
	for _, m := range s.Marks() {
		byHand := m.Kind == "user" || m.Kind == "lesson" || m.Kind == "break"
		if m.Name == name && (!ok || byHand || best.Kind == m.Kind) {
			best, ok = m, true
		}
	}
	return best, ok
}

// noteMarks adds automatic marks for the elections and faults in e.
func (b *branch) noteMarks(e *event.Event) {
	for i := range e.Trace {
		if f := &e.Trace[i]; f.Kind == raft.TraceElected {
			b.mark(e, fmt.Sprintf("E%d", f.Term), "election")
		}
	}
	for i := range e.Changes {
		switch x := &e.Changes[i]; x.Kind {
		case fault.Killed, fault.Stopped:
			b.mark(e, "x"+memberNumbers(x.Members), "crash")
		case fault.PowerLost:
			b.mark(e, "X"+memberNumbers(x.Members), "crash")
		case fault.Partitioned:
			b.mark(e, "P", "partition")
		case fault.Healed:
			b.mark(e, "0", "heal")
		}
	}
}

func (b *branch) mark(e *event.Event, name, kind string) {
	b.auto = append(b.auto, Mark{Name: name, Kind: kind, Event: e.ID, At: e.At})
}

func memberNumbers(ids []raft.ID) string {
	text := ""
	for i, id := range ids {
		if i > 0 {
			text += ","
		}
		text += fmt.Sprint(uint64(id))
	}
	return text
}
