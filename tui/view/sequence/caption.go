package sequence

import (
	"cmp"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/transport"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
	"etcdscope/tui/view"
)

// caption holds the texts of one row of the diagram. The same texts are used on the screen, in the plain-text
// description and in the Mermaid export.
type caption struct {
	*row
	e       *event.Event
	from    raft.ID
	arrows  []arrow
	label   string // drawn on the arrow, or on the lifeline if the row has no arrow
	payload string // the entries that an AppendEntries carries
	note    string // drawn in the right margin
	votes   int    // votes out of voters are drawn as a tally before the note
	voters  int
	hue     *theme.Hue
	noteHue *theme.Hue // nil for the default dim style
}

// Limits for user text, in cells.
const (
	payloadWidth = 32
	textWidth    = 60
)

func (d *diagram) caption(in *view.Input, r *row) caption {
	colors := in.Colors()
	c := caption{row: r, e: in.Event(r.id), hue: &colors.Neutral}
	c.from, c.arrows = d.arrows(in, r)
	switch e := c.e; r.kind {
	case sendRow:
		c.request(in, r.messages[0])
	case receiveRow:
		c.arrival(in)
	case requestRow:
		c.label, c.hue = d.clientRequest(in, e), &colors.Motion
	case responseRow, timeoutRow:
		d.clientResult(in, &c)
	case roleRow:
		c.roleChange(in)
	case commitRow:
		c.commit(in)
		c.label, c.hue = in.T("view.sequence.commit", "index", num(step(e, raft.TraceCommit).Index)), &colors.Committed
	case truncateRow:
		c.label, c.hue = in.T("view.sequence.truncates", "entries", entriesLabel(e.DroppedEntries)), &colors.Fault
		c.note, c.noteHue = indexRange(in, e.DroppedEntries), c.hue
	case applyRow:
		a := e.Applied()
		c.label, c.hue = in.T("view.sequence.apply", "index", num(a.Index)), &colors.MVCC
		c.note, c.noteHue = "revision "+num(a.Rev), c.hue
	case fsyncRow:
		c.label, c.hue = "fsync", &colors.WAL
	case commandRow:
		c.command(in)
	case textRow:
		c.label = frame.Safe(sentence(in, e))
	case idleRow:
		c.label = idleLabel(in, r)
	}
	c.loss(in)
	return c
}

// request describes a request between members.
func (c *caption) request(in *view.Input, m *transport.Message) {
	colors := in.Colors()
	c.label, c.hue = view.MessageName(m.Type), &colors.Leader
	if m.Term != 0 {
		c.label += " t" + num(m.Term)
	}
	switch m.Type {
	case raft.MsgVote, raft.MsgPreVote:
		c.hue = &colors.Candidate
		c.note = in.T("view.sequence.last-log", "index", num(m.Index), "term", num(m.LogTerm))
	case raft.MsgApp:
		if len(m.Entries) > 0 {
			c.payload, c.note = entriesLabel(m.Entries), indexRange(in, m.Entries)
		} else {
			c.label, c.note = in.T("view.sequence.commit", "index", num(m.Commit)), in.T("view.sequence.empty-append")
		}
	case raft.MsgProp:
		c.payload, c.hue, c.note = entriesLabel(m.Entries), &colors.Follower, in.T("view.sequence.forwarded")
	case raft.MsgReadIndex, raft.MsgTransferLeader:
		c.hue = &colors.Follower
	case raft.MsgSnap:
		c.note = in.T("view.sequence.snapshot", "index", num(m.Snapshot.Meta.Index))
	case raft.MsgHeartbeat:
		if m.Context != 0 {
			c.note = in.T("view.sequence.read-round")
		}
	}
}

// arrival describes a received message and its effect on the receiver.
func (c *caption) arrival(in *view.Input) {
	colors, m := in.Colors(), c.e.Msg
	switch m.Type {
	case raft.MsgPreVoteResp:
		c.label, c.hue = in.T("view.sequence.pre-granted"), &colors.Candidate
	case raft.MsgVoteResp:
		c.label, c.hue = in.T("view.sequence.granted", "term", num(m.Term)), &colors.Candidate
	case raft.MsgAppResp:
		c.label, c.hue = in.T("view.sequence.success", "index", num(m.Index)), &colors.Committed
	case raft.MsgHeartbeatResp:
		c.label, c.hue = in.T("view.sequence.ack"), &colors.Follower
	case raft.MsgReadIndexResp:
		c.label, c.hue = "ReadIndex "+num(m.Index), &colors.Leader
	default:
		c.request(in, m)
	}
	// A member responds to a stale leader with a MsgAppResp that carries only the newer term.
	if m.Reject || m.Type == raft.MsgAppResp && m.Index == 0 && step(c.e, raft.TraceTerm) != nil {
		c.label, c.hue = in.T("view.sequence.rejected", "term", num(m.Term)), &colors.Fault
		if m.Type == raft.MsgPreVoteResp {
			c.label = in.T("view.sequence.pre-rejected")
		}
	}
	if f := step(c.e, raft.TraceVoteCounted); f != nil {
		c.votes, c.voters, c.noteHue = f.N, f.Total, &colors.Candidate
		c.note = in.T("view.sequence.tally", "n", num(f.N), "of", num(f.Total))
	}
	switch {
	case step(c.e, raft.TraceBacktrack) != nil:
		c.note = "nextIndex → " + num(step(c.e, raft.TraceBacktrack).Index)
	case step(c.e, raft.TraceIgnored) != nil && step(c.e, raft.TraceTerm) == nil:
		c.hue, c.note = &colors.Neutral, in.T("view.sequence.ignored")
	case step(c.e, raft.TraceCommitHeld) != nil:
		c.note, c.noteHue = in.T("view.sequence.old-term"), &colors.Candidate
	case m.Duplicate:
		c.note = in.T("view.sequence.duplicate")
	}
	c.commit(in)
}

// commit sets the caption's margin note if a leader advanced its commit index in the row's event.
func (c *caption) commit(in *view.Input) {
	if f := step(c.e, raft.TraceCommit); f != nil && f.Total > 0 {
		c.votes, c.voters, c.noteHue = f.N, f.Total, &in.Colors().Committed
		c.note = in.T("view.sequence.committed", "index", num(f.Index))
	}
}

// loss replaces the caption's margin note with the reason why one of the row's messages was lost.
func (c *caption) loss(in *view.Input) {
	if len(c.arrows) == 0 || slices.ContainsFunc(c.arrows, func(a arrow) bool { return a.delivery != lost }) {
		return
	}
	c.note, c.noteHue = in.T("view.sequence.lost"), &in.Colors().Fault
	for _, a := range c.arrows {
		if a.loss == nil || a.loss.Note.Code != c.arrows[0].loss.Note.Code {
			return
		}
	}
	switch c.arrows[0].loss.Note.Code {
	case event.LinkCut:
		c.note = in.T("view.sequence.lost-partition")
	case event.ReceiverDown:
		c.note = in.T("view.sequence.lost-down")
	}
}

func (c *caption) roleChange(in *view.Input) {
	e := c.e
	_, c.noteHue = roleName(in, c.roles.Of(e.Member))
	switch elected, stepDown := step(e, raft.TraceElected), step(e, raft.TraceStepDown); {
	case e.Kind == event.UserCommand:
		c.note, c.noteHue = view.ShortenValue(e.CommandLine(), textWidth), &in.Colors().Motion
	case e.Err != "":
		c.note = view.ShortenValue(e.Err, textWidth)
	case elected != nil:
		c.note = in.T("view.sequence.elected")
	case step(e, raft.TraceTimeout) != nil:
		c.note = in.T("view.sequence.timeout")
	case step(e, raft.TraceCandidate) != nil:
		c.note = in.T("view.sequence.campaigns")
	case step(e, raft.TraceQuorumLost) != nil:
		c.note = in.T("view.sequence.quorum-lost")
	case step(e, raft.TraceTerm) != nil:
		c.note = in.T("view.sequence.higher-term")
	case stepDown != nil:
		c.note = in.T("view.sequence.steps-down")
	}
}

// roleLabel returns the text on a member's lifeline in a roleRow.
func (c *caption) roleLabel(in *view.Input, id raft.ID) (string, *theme.Hue) {
	label, hue := roleName(in, c.roles.Of(id))
	if id != c.e.Member {
		return label, hue
	}
	for _, kind := range []raft.TraceKind{raft.TraceElected, raft.TraceCandidate, raft.TraceTerm, raft.TraceStepDown} {
		if f := step(c.e, kind); f != nil && c.roles.Of(id) != event.RolePreCandidate && c.roles.Of(id).Running() {
			return label + " t" + num(f.Term), hue
		}
	}
	return label, hue
}

func roleName(in *view.Input, role event.MemberRole) (string, *theme.Hue) {
	return roleNames[role].In(in.Lang), roleHue(in.Colors(), role)
}

var roleNames = [...]i18n.String{
	event.RoleNone: i18n.Text("view.role.not-started"), event.RoleDown: i18n.Text("view.role.down"),
	event.RolePaused: i18n.Text("view.role.paused"), event.RoleLearner: i18n.Text("view.role.learner"),
	event.RoleFollower: i18n.Text("view.role.follower"), event.RolePreCandidate: i18n.Text("view.role.pre-candidate"),
	event.RoleCandidate: i18n.Text("view.role.candidate"), event.RoleLeader: i18n.Text("view.role.leader"),
}

func (c *caption) command(in *view.Input) {
	e, colors := c.e, in.Colors()
	c.label = view.ShortenValue(e.CommandLine(), textWidth)
	switch {
	case e.HasChange(fault.Healed) || e.HasChange(fault.Released) || e.HasChange(fault.DiskRepaired):
		c.hue = &colors.Committed
	case e.InjectsFault() || e.HasChange(fault.RuleOff):
		c.hue = &colors.Fault
	}
}

// request returns the request of a client operation, or the zero value if the operation is no longer known.
func (d *diagram) request(in *view.Input, op api.OpID) api.Request {
	if c := d.command(in, op); c != nil {
		return c.Request()
	}
	if ops, _ := in.View.OpsInRange(api.OpRange{First: op, Last: op}); len(ops) > 0 {
		return ops[0].Request
	}
	return api.Request{}
}

func (d *diagram) clientRequest(in *view.Input, e *event.Event) string {
	r := d.request(in, e.Op)
	if r.Body == nil {
		return in.T("view.sequence.request", "id", num(e.Op))
	}
	return in.ClientName(r.Client()) + " " + view.RequestLabel(&r, textWidth)
}

// clientResult describes a response, a batch of watch events or a timeout.
func (d *diagram) clientResult(in *view.Input, c *caption) {
	e, result, colors := c.e, c.e.ClientResult(), in.Colors()
	c.label, c.hue = "OK", &colors.Committed
	switch {
	case e.Kind == event.ClientTimeout:
		c.label, c.hue, c.noteHue = in.T("view.sequence.client-timeout"), &colors.Fault, &colors.Fault
	case e.Err != "":
		c.label, c.hue = view.ShortenValue(strings.TrimPrefix(e.Err, "etcdserver: "), textWidth), &colors.Fault
	case e.Kind == event.WatchEvent:
		c.label, c.hue = view.ShortenValue(cmp.Or(result.Text, "rev "+num(result.Rev)), textWidth), &colors.Watch
	case result.Text != "":
		c.label = view.ShortenValue(result.Text, textWidth)
	case result.Rev != 0:
		c.label = "OK rev " + num(result.Rev)
	}
	r := d.request(in, e.Op)
	switch command := d.command(in, e.Op); {
	case r.Body == nil:
	case e.Kind == event.WatchEvent:
		c.note = in.T("view.sequence.watch-event", "client", in.ClientName(r.Client()), "rev", num(result.Rev))
	case command != nil && !r.IsStreaming():
		c.note = in.T("view.sequence.latency", "client", in.ClientName(r.Client()),
			"time", view.FormatDuration(e.At-command.At))
	default:
		c.note = in.T("view.sequence.to-client", "client", in.ClientName(r.Client()))
	}
}

func idleLabel(in *view.Input, r *row) string {
	end := r.at
	if next := eventAt(in, r.id+1); next != nil {
		end = next.At
	} else if in.Pos >= r.id {
		end = max(end, in.Now)
	}
	args := []string{
		"time", view.FormatDuration(end - r.idle.since), "n", num(int(r.idle.beats)), "lost", num(int(r.idle.lost)),
	}
	switch {
	case r.idle.lost > 0:
		return in.T("view.sequence.idle-lost", args...)
	case r.idle.beats > 0:
		return in.T("view.sequence.idle", args...)
	}
	return in.T("view.sequence.silence", args...)
}

// sentence returns the narration of an event.
func sentence(in *view.Input, e *event.Event) string {
	if e.Lock != nil {
		return i18n.LockTransition(in.Lang, e.Lock)
	}
	return i18n.Event(in.Lang, e)
}

// entriesLabel returns the label of the last entry, followed by the number of other entries.
func entriesLabel(entries []raft.Entry) string {
	if len(entries) == 0 {
		return ""
	}
	label := view.EntryLabel(&entries[len(entries)-1], payloadWidth)
	if len(entries) > 1 {
		label += " +" + num(len(entries)-1)
	}
	return label
}

func indexRange(in *view.Input, entries []raft.Entry) string {
	text := num(entries[0].Index)
	if len(entries) > 1 {
		text += "–" + num(entries[len(entries)-1].Index)
	}
	return in.T("view.sequence.index", "index", text)
}

func num[N ~int | ~int64 | ~uint64](n N) string { return i18n.Number(n) }
