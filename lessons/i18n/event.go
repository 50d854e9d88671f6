package i18n

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/cluster/locale"
	"etcdscope/cluster/transport"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
)

// events is indexed by eventKey.
var events = Texts("event.*")

// longCommand is the length in bytes above which a command is truncated.
const longCommand = 400

// Event describes e without a final period: "n2 votes for n3 in term 4".
func Event(l Lang, e *event.Event) string {
	pattern, actions := events[eventKey(e)][l], memberActions(l, e)
	text := formatEvent(l, e, pattern)
	switch {
	case len(actions) == 0:
	case e.Kind == event.Tick || e.Kind == event.Handle || e.Kind == event.DeferredCommand:
		text = memberOrNone(l, e.Member) + " " + joinActions(l, actions)
	case strings.HasPrefix(pattern, "{who} "):
		text = joinActions(l, append([]string{text}, actions...))
	default:
		text = appendClause(l, text, memberOrNone(l, e.Member)+" "+joinActions(l, actions))
	}
	text = appendClause(l, text, injectedFault(l, e))
	text = appendClause(l, text, e.ClientResult().Text)
	if e.Lock == nil || e.Lock.Text != e.Err {
		text = appendClause(l, text, e.Err)
	}
	if e.Err == "" || e.Note.Code != event.ReadinessPending { // a member that fails here will not serve clients
		text = appendClause(l, text, Note(l, e.Note))
	}
	if e.Lock != nil {
		text = appendClause(l, text, LockTransition(l, e.Lock))
	}
	return text
}

// appendClause appends more after a colon, or after a semicolon if text already contains a colon.
func appendClause(l Lang, text, more string) string {
	colon, semicolon := Text("word.colon")[l], Text("word.semicolon")[l]
	switch {
	case more == "":
		return text
	case strings.Contains(text, colon):
		return text + semicolon + more
	}
	return text + colon + more
}

// memberOrNone is like Member, but also accepts raft.None.
func memberOrNone(l Lang, id raft.ID) string {
	if id == raft.None {
		return Text("word.no-member")[l]
	}
	return Member(id)
}

// memberActions describes the notable trace events of e. A timeout is omitted if the member acted on it.
func memberActions(l Lang, e *event.Event) (actions []string) {
	if e.Kind == event.FsyncDone && slices.ContainsFunc(e.Sent, isResponse) {
		actions = append(actions, Text("event-more.sends-answers")[l])
	}
	facts := e.PrimaryTrace()
	if len(facts) > 1 && facts[0].Kind == raft.TraceTimeout {
		facts = facts[1:]
	}
	for _, f := range facts {
		// A member that is not ready yet forwards only its own proposal, not a client's.
		if f.Kind != raft.TraceForwarded || e.Note.Code != event.ReadinessPending {
			actions = append(actions, TraceEvent(l, e.Member, f))
		}
	}
	return slices.Compact(actions) // one event can forward several requests
}

// isResponse reports whether m responds to an append or a vote request.
func isResponse(m *transport.Message) bool {
	return m.Type == raft.MsgAppResp || m.Type == raft.MsgVoteResp || m.Type == raft.MsgPreVoteResp
}

// joinActions joins one or more actions of a member into a phrase.
func joinActions(l Lang, actions []string) string {
	last := len(actions) - 1
	if last == 0 {
		return actions[0]
	}
	return strings.Join(actions[:last], Text("word.comma")[l]) + Text("word.and")[l] + actions[last]
}

// eventKey returns the catalog key of e without its prefix: the name of its kind, followed by its variant if the
// catalog has a text for that.
func eventKey(e *event.Event) string {
	kind := e.Kind.String()
	if key := kind + "." + eventVariant(e); !events[key].Empty() {
		return key
	}
	if e.DiskFailed {
		return "failed"
	}
	return kind
}

// eventVariant distinguishes events of the same kind. It may be empty.
func eventVariant(e *event.Event) string {
	if e.DiskFailed {
		return "failed"
	}
	n := e.Numbers()
	switch e.Kind {
	case event.Lost:
		return when(e.Err != "", "refused")
	case event.WALWrite, event.FsyncDone:
		return walVariant(n)
	case event.Apply:
		return applyVariant(e)
	case event.ClientResponse:
		return when(e.Err != "" || e.Note.Code == event.WatchCreated, "no")
	case event.InitialCheck:
		return when(e.Err != "", "no")
	case event.WatchEvent:
		return when(n.N == 0 && e.Err != "", "ends") + when(n.N == 0 && e.Err == "", "nothing")
	case event.LeaseCheck:
		return when(n.N == 0, "checkpoint")
	case event.LeaseExpire:
		return when(len(e.Leases) == 0, "nothing")
	case event.PeerRequest, event.PeerResponse:
		return when(e.Op == 0, "hash")
	case event.RestoreStep:
		return strconv.Itoa(n.N)
	}
	return ""
}

// when returns word if the condition is true, and "" otherwise.
func when(is bool, word string) string {
	if is {
		return word
	}
	return ""
}

// walVariant distinguishes WAL writes by what they contain.
func walVariant(n event.Numbers) string {
	if n.Snapshot > 0 {
		return "snapshot"
	}
	return when(n.Index == 0, "state")
}

// applyVariant distinguishes applied entries by their effect.
func applyVariant(e *event.Event) string {
	switch a := e.Applied(); {
	case len(e.Leases) > 0 && a.LeasesExpired:
		return "expires"
	case len(e.Leases) > 0:
		return "checkpoint"
	case a.N > 1:
		return "changes"
	default:
		return when(a.N == 1, "change")
	}
}

// formatEvent substitutes the arguments of e into text.
func formatEvent(l Lang, e *event.Event, text string) string {
	var message, command string
	if e.Msg != nil {
		message = Message(l, e.Msg)
	}
	if e.Command() != nil {
		if command = e.CommandLine(); len(command) > longCommand { // a value can be very long
			command = truncate(command, longCommand)
		}
	}
	n := e.Numbers()
	return locale.Format(text,
		"who", memberOrNone(l, e.Member), "peer", Member(n.Peer), "message", message, "command", command,
		"op", strconv.FormatUint(uint64(e.Op), 10), "n", strconv.Itoa(n.N), "rev", strconv.FormatInt(n.Rev, 10),
		"index", strconv.FormatUint(uint64(n.Index), 10), "snapshot", strconv.FormatUint(uint64(n.Snapshot), 10),
		"entries", entryRange(l, n.Index-raft.Index(n.N)+1, n.Index), "leases", leaseNames(l, e.Leases),
	)
}

// leaseNames lists leases by their IDs.
func leaseNames(l Lang, ids []lease.ID) string {
	names := make([]string, len(ids))
	for i, id := range ids {
		names[i] = leaseName(l, id)
	}
	return strings.Join(names, Text("word.list-comma")[l])
}

func leaseName(l Lang, id lease.ID) string {
	return Text("word.lease")[l] + fmt.Sprintf("%016x", uint64(id))
}

var notes = EnumTexts[event.NoteCode]("note.*", event.NumNoteCodes)

// Note describes a side effect of an event. It returns "" for the zero Note.
func Note(l Lang, n event.Note) string {
	return locale.Format(notes[n.Code][l],
		"alarm", api.AlarmKind(n.N).String(), "member", Member(n.Member), "n", strconv.FormatInt(n.N, 10),
		"text", n.Text,
	)
}
