package main

import (
	"bufio"
	"fmt"

	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
)

const eventsHelp = `Formats for --events:
  summary  one sentence per key event
  table    one row per protocol event. The nodes column has one character per member:
           * leader, o follower, ? candidate, / partitioned from the majority, z paused, x down
  json     one JSON object per event
  mermaid  a sequence diagram
  none     only the event count, hashes and violations`

// printTable replays the history and prints one row for each protocol-level event, with the state after the event.
func printTable(s *session.Session, out *bufio.Writer, l i18n.Lang) error {
	printf(out, "%9s  n  ev  role  %-9s  term  vote  commit/applied  %-11s  synced/written  %5s  note\n",
		"tick", "nodes", "first:last", "rev")
	last := s.Pos()
	if err := s.Seek(0); err != nil {
		return err
	}
	for id := uint64(1); id <= last; id++ {
		e := s.Event(id)
		if e.Level < event.LevelProtocol {
			continue
		}
		if err := s.Seek(id); err != nil {
			return err
		}
		printRow(out, s, e, l)
	}
	return s.Seek(last)
}

// printRow prints one event. The member columns show "-" if the event has no member.
func printRow(out *bufio.Writer, s *session.Session, e *event.Event, l i18n.Lang) {
	v := s.View()
	tenths := int64(e.At) * 10 / int64(s.Config().Timing.Tick)
	printf(out, "%7d.%d  ", tenths/10, tenths%10)
	note := frame.Safe(i18n.Event(l, e))
	m := v.Member(uint64(e.Member))
	if m == nil {
		printf(out, "-  %c   -     %-9s  %4s  %4s  %14s  %-11s  %14s  %5s  %s\n",
			eventChar(e), nodesColumn(v), "-", "-", "-", "-", "-", "-", note)
		return
	}
	r, rev := &m.Raft, "-"
	if m.Store != nil {
		rev = fmt.Sprint(m.Store.Revision)
	}
	printf(out, "%d  %c   %c     %-9s  %4d  %4s  %14s  %-11s  %14s  %5s  %s\n",
		e.Member, eventChar(e), nodeChar(v, m), nodesColumn(v), r.Term, voteColumn(r.Vote), pair(r.Commit, '/', r.Applied),
		pair(r.First, ':', r.Last), pair(r.DurableIndex, '/', r.Last), rev, note)
}

func pair(a raft.Index, between rune, b raft.Index) string {
	return fmt.Sprintf("%d%c%d", a, between, b)
}

func voteColumn(id raft.ID) string {
	if id == raft.None {
		return "-"
	}
	return fmt.Sprint(uint64(id))
}

func nodesColumn(v *state.View) string {
	text := make([]byte, len(v.Members))
	for i, m := range v.Members {
		text[i] = nodeChar(v, m)
	}
	return string(text)
}

// nodeChar returns the character that represents a member's state.
func nodeChar(v *state.View, m *state.MemberView) byte {
	switch {
	case !m.Up:
		return 'x'
	case m.Paused:
		return 'z'
	case m.Raft.Role == raft.Leader:
		return '*'
	case m.Raft.Role == raft.Candidate, m.Raft.Role == raft.PreCandidate:
		return '?'
	case inMinority(v, m.ID):
		return '/'
	}
	return 'o'
}

// inMinority reports whether a member is connected to fewer than a majority of the members, counting itself.
func inMinority(v *state.View, id raft.ID) bool {
	reached := 1
	for _, other := range v.Members {
		if other.ID != id && !v.Links.At(id, other.ID).Cut && !v.Links.At(other.ID, id).Cut {
			reached++
		}
	}
	return reached <= len(v.Members)/2
}

// eventChars maps event kinds to characters. They are part of the output format and must not change.
var eventChars = [...]byte{
	event.Tick: '.', event.Deliver: '>', event.Handle: 'h', event.Lost: 'x', event.WALWrite: 'w',
	event.FsyncStart: 'f', event.FsyncDone: 's', event.Apply: 'r', event.BatchStart: 'b',
	event.BatchDone: 'B', event.WatchSync: 'y', event.ClientRequest: 'q', event.ClientResponse: 'p',
	event.ClientTimeout: 't', event.WatchEvent: 'e', event.UserCommand: '!',
}

// eventChar returns the character for an event. A Raft state transition takes precedence over the event's kind.
func eventChar(e *event.Event) byte {
	for i := range e.Trace {
		switch f := &e.Trace[i]; {
		case f.Kind == raft.TraceElected:
			return '*'
		case f.Kind == raft.TraceTimeout, f.Kind == raft.TraceCandidate, f.Kind == raft.TracePreCandidate:
			return '?'
		case f.Kind == raft.TraceStepDown, f.Kind == raft.TraceQuorumLost:
			return 'v'
		case f.Kind == raft.TraceTruncated:
			return 'X'
		case f.Kind == raft.TraceCommit && f.Total > 0:
			return 'c'
		}
	}
	if int(e.Kind) < len(eventChars) && eventChars[e.Kind] != 0 {
		return eventChars[e.Kind]
	}
	return ' '
}
