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

// events say what happened. They are found by the name of the event with what distinguishes it (shade), then alone.
// What begins with {who} goes on with what that member did.
var events = Texts("event.*")

// longCommand is from how many bytes on only the beginning of a command is told.
const longCommand = 400

// Event says what happened, without a full stop: "n2 votes for n3 in term 4".
func Event(l Lang, e *event.Event) string {
	words, did := events[eventKey(e)][l], deedsOf(l, e)
	text := happened(l, e, words)
	switch {
	case len(did) == 0:
	case e.Kind == event.Tick || e.Kind == event.Handle || e.Kind == event.DeferredCommand:
		text = who(l, e.Member) + " " + list(l, did)
	case strings.HasPrefix(words, "{who} "):
		text = list(l, append([]string{text}, did...))
	default:
		text = goOn(l, text, who(l, e.Member)+" "+list(l, did))
	}
	text = goOn(l, text, injectedFault(l, e))
	text = goOn(l, text, e.ClientResult().Text)
	if e.Lock == nil || e.Lock.Text != e.Err {
		text = goOn(l, text, e.Err)
	}
	if e.Err == "" || e.Note.Code != event.ReadinessPending { // a member that ends there serves no client
		text = goOn(l, text, Note(l, e.Note))
	}
	if e.Lock != nil {
		text = goOn(l, text, LockTransition(l, e.Lock))
	}
	return text
}

// goOn adds more to a sentence: behind a colon, or behind a semicolon if the sentence has a colon already.
func goOn(l Lang, text, more string) string {
	colon, semicolon := Text("word.colon")[l], Text("word.semicolon")[l]
	switch {
	case more == "":
		return text
	case strings.Contains(text, colon):
		return text + semicolon + more
	}
	return text + colon + more
}

// who names a member; raft.None has words of its own.
func who(l Lang, id raft.ID) string {
	if id == raft.None {
		return Text("word.no-member")[l]
	}
	return Member(id)
}

// deedsOf says what a member did in one event. That its timer ran out goes without saying where it acts on that.
func deedsOf(l Lang, e *event.Event) (did []string) {
	if e.Kind == event.FsyncDone && slices.ContainsFunc(e.Sent, answers) {
		did = append(did, Text("event-more.sends-answers")[l])
	}
	facts := e.PrimaryTrace()
	if len(facts) > 1 && facts[0].Kind == raft.TraceTimeout {
		facts = facts[1:]
	}
	for _, f := range facts {
		if f.Kind != raft.TraceForwarded || e.Note.Code != event.ReadinessPending { // else no client has asked
			did = append(did, TraceEvent(l, e.Member, f))
		}
	}
	return slices.Compact(did) // several requests may leave at once
}

// answers says whether a message answers another member.
func answers(m *transport.Message) bool {
	return m.Type == raft.MsgAppResp || m.Type == raft.MsgVoteResp || m.Type == raft.MsgPreVoteResp
}

// list names several things that one member did.
func list(l Lang, did []string) string {
	last := len(did) - 1
	if last == 0 {
		return did[0]
	}
	return strings.Join(did[:last], Text("word.comma")[l]) + Text("word.and")[l] + did[last]
}

// eventKey finds the words of an event.
func eventKey(e *event.Event) string {
	kind := e.Kind.String()
	if key := kind + "." + shade(e); !events[key].Empty() {
		return key
	}
	if e.DiskFailed {
		return "failed"
	}
	return kind
}

// shade is what distinguishes events of one kind.
func shade(e *event.Event) string {
	if e.DiskFailed {
		return "failed"
	}
	n := e.Numbers()
	switch e.Kind {
	case event.Lost:
		return when(e.Err != "", "refused")
	case event.WALWrite, event.FsyncDone:
		return written(n)
	case event.Apply:
		return applied(e)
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

func when(is bool, word string) string {
	if is {
		return word
	}
	return ""
}

// written distinguishes what went to the log's files.
func written(n event.Numbers) string {
	if n.Snapshot > 0 {
		return "snapshot"
	}
	return when(n.Index == 0, "state")
}

// applied distinguishes what an entry did.
func applied(e *event.Event) string {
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

// happened puts what belongs to an event into its words.
func happened(l Lang, e *event.Event, words string) string {
	var message, command string
	if e.Msg != nil {
		message = Message(l, e.Msg)
	}
	if e.Command() != nil {
		if command = e.CommandLine(); len(command) > longCommand { // a value may be as long as a page
			command = truncate(command, longCommand)
		}
	}
	n := e.Numbers()
	return locale.Format(words,
		"who", who(l, e.Member), "peer", Member(n.Peer), "message", message, "command", command,
		"op", strconv.FormatUint(uint64(e.Op), 10), "n", strconv.Itoa(n.N), "rev", strconv.FormatInt(n.Rev, 10),
		"index", strconv.FormatUint(uint64(n.Index), 10), "snapshot", strconv.FormatUint(uint64(n.Snapshot), 10),
		"entries", span(l, n.Index-raft.Index(n.N)+1, n.Index), "leases", leases(l, e.Leases),
	)
}

// leases names leases by their IDs.
func leases(l Lang, ids []lease.ID) string {
	names := make([]string, len(ids))
	for i, id := range ids {
		names[i] = leaseName(l, id)
	}
	return strings.Join(names, Text("word.list-comma")[l])
}

func leaseName(l Lang, id lease.ID) string {
	return Text("word.lease")[l] + fmt.Sprintf("%016x", uint64(id))
}

// notes say what came of an event beside its kind. {member}, {n} and {text} stand for what the note holds.
var notes = Each[event.NoteCode]("note.*", event.NumNoteCodes)

// Note says what came of an event beside its kind; empty when nothing did.
func Note(l Lang, n event.Note) string {
	return locale.Format(notes[n.Code][l],
		"alarm", api.AlarmKind(n.N).String(), "member", Member(n.Member), "n", strconv.FormatInt(n.N, 10),
		"text", n.Text,
	)
}
