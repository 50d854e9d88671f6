package sequence

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
	"etcdscope/tui/view"
)

type rowKind uint8

const (
	sendRow     rowKind = iota // a member sends a request to one or more peers
	receiveRow                 // a member handles a response, or a request whose sending is not shown
	requestRow                 // a client sends a request
	responseRow                // a client receives a response or watch events
	timeoutRow                 // a client's request times out
	roleRow                    // members change their role, start or stop
	commitRow                  // a leader commits without a message, after its own fsync
	truncateRow                // a member truncates its log
	applyRow                   // a member applies an entry
	fsyncRow                   // an fsync completes
	commandRow                 // a command that changes no member's role
	textRow                    // any other event, as a sentence
	idleRow                    // heartbeats or silence
)

// row is one entry of the diagram. An event may produce several rows, for example when a response arrives and its
// receiver becomes leader and sends entries. A row stores the event's ID rather than a pointer, so that the session can
// still compress old history.
type row struct {
	id       uint64 // event ID; for an idleRow, the last event covered
	at       clock.Time
	received *transport.Message   // set for a receiveRow
	messages []*transport.Message // set for a sendRow
	idle     idle                 // set for an idleRow
	roles    event.Roles          // members' roles from this row on
	changed  uint16               // for a roleRow, bit i is set if the role of member i changed
	walls    uint16               // bit i is set if members 1 to i are partitioned from the rest
	kind     rowKind
}

// idle summarizes the events since the last row.
type idle struct {
	after       uint64 // event ID of the last row
	since       clock.Time
	beats, lost int32 // heartbeat messages sent and lost
}

// minIdle is the minimum length of an idle period that is shown as an idleRow.
const minIdle = 100 * clock.Millisecond

// progress is the state that the row builder carries from one event to the next.
type progress struct {
	previous *event.Event
	idle     idle
	roles    event.Roles
	cuts     cuts
	walls    uint16
	members  int        // highest member ID so far
	applied  raft.Index // highest index that any member has applied
}

// builder converts events into rows. A request is placed at its send event and a response at its arrival, so that a
// cause is always above its effect.
type builder struct {
	progress
	all                      bool // whether to show heartbeats, fsyncs and every member's applies
	rows                     []row
	ends, commands, arrivals index
}

func (b *builder) read(in *view.Input, e *event.Event) {
	if b.previous == nil {
		b.roles, b.idle.since = e.Roles, e.At
	}
	before := len(b.rows)
	b.readInput(in, e)
	b.readRoles(e, before)
	if len(e.DroppedEntries) > 0 {
		b.add(e, row{kind: truncateRow})
	}
	if f := step(e, raft.TraceCommit); f != nil && f.Total > 0 && e.Kind != event.Handle {
		b.add(e, row{kind: commitRow})
	}
	if len(b.rows) == before && b.needsText(e) {
		b.add(e, row{kind: textRow})
	}
	b.readSent(e)
	b.previous = e
}

// readInput adds the row for an event's trigger, such as a message, a command or a client request.
func (b *builder) readInput(in *view.Input, e *event.Event) {
	switch e.EffectiveKind() {
	case event.Deliver, event.Lost:
		b.readDelivery(e)
	case event.Handle:
		if b.showsArrival(e) {
			b.add(e, row{kind: receiveRow, received: e.Msg})
		}
	case event.UserCommand:
		b.readCommand(e)
	case event.ClientRequest:
		if c := b.command(in, e.Op); c != nil && c.Op == e.Op && e.Causes[0] == c.ID {
			b.arrivals[uint64(e.Op)] = e.ID
		} else {
			b.add(e, row{kind: requestRow})
		}
	case event.ClientResponse, event.WatchEvent:
		b.add(e, row{kind: responseRow})
	case event.ClientTimeout:
		b.add(e, row{kind: timeoutRow})
	case event.Apply:
		a := e.Applied()
		if b.all || a.Index > b.applied && a.N > 0 {
			b.add(e, row{kind: applyRow})
		}
		b.applied = max(b.applied, a.Index)
	case event.FsyncDone:
		if b.all {
			b.add(e, row{kind: fsyncRow})
		}
	}
	if e.Lock != nil {
		b.add(e, row{kind: textRow})
	}
}

func (b *builder) readDelivery(e *event.Event) {
	m := e.Msg
	if !isResponse(m) && (b.all || !m.Routine) {
		b.ends[m.ID] = e.ID
	}
	switch {
	case e.Kind != event.Lost:
	case isResponse(m) && (b.all || !isHeartbeat(m) || m.Context != 0):
		b.add(e, row{kind: receiveRow, received: e.Msg})
	case m.Type == raft.MsgHeartbeat && m.Routine && m.SendEvent > b.idle.after:
		b.idle.lost++
	}
}

// showsArrival reports whether the arrival of a message gets its own row in the diagram.
func (b *builder) showsArrival(e *event.Event) bool {
	m := e.Msg
	switch {
	case m.Duplicate || b.all && isResponse(m):
		return true
	case b.all:
		return false
	case m.Type == raft.MsgHeartbeat:
		return m.Routine && e.Level == event.LevelSummary
	case m.Type == raft.MsgHeartbeatResp:
		return m.Context != 0 || e.Level == event.LevelSummary
	case m.Type == raft.MsgAppResp:
		return m.Reject || e.Level == event.LevelSummary || step(e, raft.TraceMatch) != nil
	}
	return isResponse(m)
}

func (b *builder) readCommand(e *event.Event) {
	if started := e.StartedOps(); started.First != 0 {
		for op := started.First; op <= started.Last; op++ {
			b.commands[uint64(op)] = e.ID
		}
	}
	if r := e.Request(); r.Body != nil && r.Mode() != api.ClientSide {
		b.add(e, row{kind: requestRow})
		return
	}
	if e.HasChange(fault.Reinitialized) || e.HasChange(fault.Restored) {
		b.applied = 0
	}
	b.flushIdle(e)
	b.cuts.update(e)
	b.walls = b.cuts.walls(e.Roles)
	if e.Roles == b.roles && !e.HasChange(fault.Started) || e.HasChange(fault.Reinitialized) {
		b.add(e, row{kind: commandRow})
	}
}

// readRoles adds a row for the members whose role changed. A new campaign and a restart count as changes.
func (b *builder) readRoles(e *event.Event, firstRow int) {
	if e.Roles == b.roles && e.Level != event.LevelSummary {
		return
	}
	var changed uint16
	campaigns := step(e, raft.TraceCandidate) != nil || step(e, raft.TracePreCandidate) != nil
	for id := raft.ID(1); id <= maxMembers; id++ {
		if e.Roles.Of(id) != b.roles.Of(id) || campaigns && id == e.Member || e.HasMemberChange(id, fault.Started) {
			changed |= 1 << id
		}
	}
	if changed == 0 {
		return
	}
	if len(b.rows) == firstRow {
		b.flushIdle(e)
	}
	b.roles, b.walls = e.Roles, b.cuts.walls(e.Roles)
	b.add(e, row{kind: roleRow, changed: changed})
}

// needsText reports whether an event that has no other row is important enough for a textRow.
func (b *builder) needsText(e *event.Event) bool {
	switch e.Kind {
	case event.Deliver, event.Lost, event.Handle, event.ClientRequest, event.Tick:
		return e.Err != "" && e.Kind == event.Handle || slices.ContainsFunc(e.Trace, func(f raft.TraceEvent) bool {
			return slices.Contains(textSteps, f.Kind)
		})
	}
	return e.Level == event.LevelSummary || b.all && e.Level == event.LevelProtocol
}

// textSteps are the Raft trace events that are not visible as an arrow or a role change.
var textSteps = []raft.TraceKind{
	raft.TraceDropped, raft.TraceViolation, raft.TraceConfig, raft.TraceConfRejected, raft.TraceTransfer,
	raft.TraceSnapshotInstalled,
}

// readSent adds the rows for the requests sent in an event. Consecutive requests that differ only in their receiver
// share one row.
func (b *builder) readSent(e *event.Event) {
	for rest := e.Sent; len(rest) > 0; {
		m, n := rest[0], 1
		for n < len(rest) && rest[n].To != m.To && sameContent(m, rest[n]) {
			n++
		}
		switch {
		case isResponse(m):
		case !b.all && m.Routine:
			b.idle.beats += int32(n)
		case !b.all && m.Type == raft.MsgApp && len(m.Entries) == 0 && step(e, raft.TraceCommit) == nil &&
			step(e, raft.TraceBacktrack) == nil:
		default:
			b.add(e, row{kind: sendRow, messages: rest[:n]})
		}
		rest = rest[n:]
	}
}

func sameContent(a, b *transport.Message) bool {
	return a.Type == b.Type && a.From == b.From && a.Term == b.Term && a.Index == b.Index && a.Context == b.Context &&
		len(a.Entries) == len(b.Entries) && (a.Commit == b.Commit || a.Type == raft.MsgHeartbeat) &&
		a.Snapshot == b.Snapshot
}

func (b *builder) add(e *event.Event, r row) {
	b.flushIdle(e)
	r.id, r.at, r.roles, r.walls = e.ID, e.At, b.roles, b.walls
	b.rows, b.members = append(b.rows, r), max(b.members, b.roles.Len())
	for _, m := range r.messages {
		b.members = max(b.members, int(m.To))
	}
}

// flushIdle ends the idle period that precedes the event e, and adds a row for the period if it lasted at least
// minIdle.
func (b *builder) flushIdle(e *event.Event) {
	if b.previous != nil && b.previous.ID > b.idle.after && e.At-b.idle.since >= minIdle {
		b.rows = append(b.rows, b.idleRow())
	}
	b.idle = idle{after: e.ID, since: e.At}
}

func (b *builder) idleRow() row {
	return row{id: b.previous.ID, at: b.previous.At, kind: idleRow, idle: b.idle, roles: b.roles, walls: b.walls}
}

// step returns the last Raft trace event of the given kind in e, or nil.
func step(e *event.Event, kind raft.TraceKind) *raft.TraceEvent {
	for i := len(e.Trace) - 1; i >= 0; i-- {
		if e.Trace[i].Kind == kind {
			return &e.Trace[i]
		}
	}
	return nil
}

func isResponse(m *transport.Message) bool { return view.IsResponse(m.Type) }

func isHeartbeat(m *transport.Message) bool {
	return m.Type == raft.MsgHeartbeat || m.Type == raft.MsgHeartbeatResp
}
