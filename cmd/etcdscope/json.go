package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/cluster/transport"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
)

// eventJSON is an event in the output of --events json. The format is stable: fields may be added, but are never
// renamed. Invalid UTF-8 is replaced with U+FFFD.
type eventJSON struct {
	Event       uint64        `json:"event"`
	TimeUS      int64         `json:"timeUs"`
	Kind        string        `json:"kind"`
	Level       string        `json:"level"`
	Member      uint64        `json:"member,omitempty"`
	Incarnation uint32        `json:"incarnation,omitempty"`
	Causes      []uint64      `json:"causes,omitempty"`
	Op          uint64        `json:"op,omitempty"`
	Term        uint64        `json:"term,omitempty"`
	Index       uint64        `json:"index,omitempty"`
	Revision    int64         `json:"revision,omitempty"`
	N           int           `json:"n,omitempty"`
	Rule        string        `json:"rule"`
	Message     *messageJSON  `json:"message,omitempty"`
	Sent        []messageJSON `json:"sent,omitempty"`
	Trace       []traceJSON   `json:"facts,omitempty"`
	Command     *commandJSON  `json:"command,omitempty"`
	Error       string        `json:"error,omitempty"`
	Note        string        `json:"note,omitempty"`
	Description string        `json:"sentence"`
	Lock        *lockJSON     `json:"turn,omitempty"`
}

// lockJSON is a state transition of a lock or an election.
type lockJSON struct {
	Op    uint64 `json:"op"`
	State string `json:"state"`
	Text  string `json:"text"`
}

type messageJSON struct {
	ID                uint64      `json:"id"`
	Type              string      `json:"type"`
	From              uint64      `json:"from"`
	To                uint64      `json:"to"`
	Term              uint64      `json:"term"`
	LogTerm           uint64      `json:"logTerm,omitempty"`
	Index             uint64      `json:"index,omitempty"`
	Entries           []entryJSON `json:"entries,omitempty"`
	Commit            uint64      `json:"commit,omitempty"`
	Reject            bool        `json:"reject,omitempty"`
	RejectHint        uint64      `json:"rejectHint,omitempty"`
	Context           uint64      `json:"context,omitempty"`
	SenderIncarnation uint32      `json:"senderIncarnation"`
	SentAtUS          int64       `json:"sentAtUs"`
	SentBy            uint64      `json:"sentBy"`
	Op                uint64      `json:"op,omitempty"`
	Duplicate         bool        `json:"copy,omitempty"`
}

type entryJSON struct {
	Term  uint64 `json:"term"`
	Index uint64 `json:"index"`
	Type  uint8  `json:"type,omitempty"`
	Bytes int    `json:"bytes"`
}

type traceJSON struct {
	Kind    string `json:"kind"`
	PreVote bool   `json:"preVote,omitempty"`
	Rule    string `json:"rule,omitempty"`
	Peer    uint64 `json:"peer,omitempty"`
	Term    uint64 `json:"term,omitempty"`
	Index   uint64 `json:"index,omitempty"`
	Aux     uint64 `json:"old,omitempty"`
	N       int    `json:"n,omitempty"`
	Total   int    `json:"of,omitempty"`
}

type commandJSON struct {
	Name   string `json:"name"`
	Text   string `json:"text"`
	Client int    `json:"client,omitempty"`
	Via    uint64 `json:"via,omitempty"`
	Key    string `json:"key,omitempty"`
	End    string `json:"end,omitempty"`
	Value  string `json:"value,omitempty"`
	Tag    string `json:"tag,omitempty"`
}

// summaryJSON is the last line of the output. The hashes are strings because many JSON parsers keep only 53 bits.
type summaryJSON struct {
	Events     uint64          `json:"events"`
	EventHash  string          `json:"eventHash"`
	StateHash  string          `json:"stateHash"`
	Violations []violationJSON `json:"violations,omitempty"`
}

type violationJSON struct {
	Name        string `json:"name"`
	Event       uint64 `json:"event"`
	Description string `json:"sentence"`
}

// printJSON prints the history as JSON Lines, followed by a summary object.
func printJSON(s *session.Session, out *bufio.Writer, l i18n.Lang) {
	var text bytes.Buffer
	enc := json.NewEncoder(&text)
	enc.SetEscapeHTML(false)
	line := func(v any) {
		text.Reset()
		if err := enc.Encode(v); err != nil {
			panic(fmt.Sprintf("%T as JSON: %v", v, err)) // these structs always encode
		}
		printf(out, "%s\n", frame.SafeJSON(bytes.TrimSuffix(text.Bytes(), []byte("\n"))))
	}
	for id := uint64(1); id <= s.Pos(); id++ {
		line(makeEvent(s.Event(id), l))
	}
	summary := summaryJSON{Events: s.Pos()}
	summary.EventHash, summary.StateHash = fmt.Sprintf("0x%016x", s.EventHash()), fmt.Sprintf("0x%016x", s.StateHash())
	for _, v := range s.Violations() {
		summary.Violations = append(summary.Violations, violationJSON{v.Name, v.Event, i18n.ViolationWithInvariant(l, &v)})
	}
	line(summary)
}

func makeEvent(e *event.Event, l i18n.Lang) *eventJSON {
	n := e.Numbers()
	j := &eventJSON{
		Event: e.ID, TimeUS: int64(e.At), Kind: e.Kind.String(), Level: e.Level.String(), Member: uint64(e.Member),
		Incarnation: e.Incarnation, Op: uint64(e.Op), Term: uint64(n.Term), Index: uint64(n.Index), Revision: n.Rev, N: n.N,
		Error: e.Err, Note: e.Note.String(), Description: i18n.Event(l, e), Command: makeCommand(e.Command()),
	}
	j.Rule, _ = e.Reason()
	if e.Lock != nil {
		j.Lock = &lockJSON{uint64(e.Lock.Op), e.Lock.State.String(), i18n.LockTransition(l, e.Lock)}
	}
	for _, id := range e.Causes {
		if id != 0 {
			j.Causes = append(j.Causes, id)
		}
	}
	if e.Msg != nil {
		m := makeMessage(e.Msg)
		j.Message = &m
	}
	for _, m := range e.Sent {
		j.Sent = append(j.Sent, makeMessage(m))
	}
	for i := range e.Trace {
		j.Trace = append(j.Trace, makeTrace(&e.Trace[i]))
	}
	return j
}

func makeMessage(m *transport.Message) messageJSON {
	j := messageJSON{
		ID: m.ID, Type: m.Type.String(), From: uint64(m.From), To: uint64(m.To), Term: uint64(m.Term),
		LogTerm: uint64(m.LogTerm), Index: uint64(m.Index), Commit: uint64(m.Commit), Reject: m.Reject,
		RejectHint: uint64(m.RejectHint), Context: m.Context, SenderIncarnation: m.SenderIncarnation,
		SentAtUS: int64(m.SentAt), SentBy: m.SendEvent, Op: uint64(m.Op), Duplicate: m.Duplicate,
	}
	for i := range m.Entries {
		x := &m.Entries[i]
		j.Entries = append(j.Entries, entryJSON{uint64(x.Term), uint64(x.Index), uint8(x.Type), len(x.Data)})
	}
	return j
}

func makeTrace(f *raft.TraceEvent) traceJSON {
	j := traceJSON{
		Kind: f.Kind.String(), PreVote: f.PreVote, Peer: uint64(f.Peer), Term: uint64(f.Term), Index: uint64(f.Index),
		Aux: f.Aux, N: f.N, Total: f.Total,
	}
	if f.Rule != nil {
		j.Rule = f.Rule.ID
	}
	return j
}

func makeCommand(c *control.Command) *commandJSON {
	if c == nil {
		return nil
	}
	j := &commandJSON{Name: c.Kind.String(), Text: c.Text}
	if c.ClientAction != nil {
		traits := api.TraitsOf(c.ClientAction.Body)
		j.Client, j.Via, j.Tag = c.ClientAction.ClientID(), uint64(c.ClientAction.Via), c.ClientAction.Tag
		j.Key, j.End = validUTF8(traits.Key), validUTF8(traits.End)
		switch b := c.ClientAction.Body.(type) {
		case *api.Put:
			j.Value = validUTF8(b.Value)
		case *api.Elect:
			j.Value = validUTF8(b.Value)
		}
	}
	switch o := c.Action.(type) { // a command with a tag always uses client c1
	case *command.TagAction:
		j.Client, j.Tag = 1, o.Tag
	case *command.Proclaim:
		j.Client, j.Tag, j.Value = 1, o.Tag, validUTF8(o.Value)
	case *command.PauseClient:
		j.Client = o.Client
	case *command.RenameClient:
		j.Client, j.Value = o.Client, o.Name
	}
	return j
}

func validUTF8(b []byte) string { return strings.ToValidUTF8(string(b), "\uFFFD") }
