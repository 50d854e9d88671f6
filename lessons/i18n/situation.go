package i18n

import (
	"cmp"
	"strconv"
	"strings"

	"etcdscope/cluster/apierr"
	"etcdscope/cluster/locale"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
)

// Narration is the text for a situation.
type Narration struct {
	Name     string // optional subject that precedes the headline, such as "n5"
	Headline string // such as "ELECTION"
	Text     string // what is happening
	Reason   string // why, in one sentence
	Hint     string // what the user can do next; includes the space that separates it from Text
}

// template returns the unformatted narration that the catalog has under key: KEY, KEY.head, KEY.because and KEY.do. The
// headline may have the form "NAME | HEADLINE".
func template(l Lang, key string) Narration {
	name, headline, named := strings.Cut(Text(key + ".head")[l], "|")
	if !named {
		name, headline = "", name
	}
	return Narration{
		Name: strings.TrimSpace(name), Headline: strings.TrimSpace(headline),
		Text: Text(key)[l], Reason: Text(key + ".because")[l], Hint: Text(key + ".do")[l],
	}
}

// override replaces the parts of a narration for which the catalog has a variant under key.
func (t *Narration) override(l Lang, key string) {
	if v := template(l, key); v.Text != "" {
		t.Headline, t.Reason = cmp.Or(v.Headline, t.Headline), cmp.Or(v.Reason, t.Reason)
		t.Text, t.Hint = v.Text, v.Hint
	}
}

// variants are the special cases of situations, in increasing order of precedence. A variant applies if its condition
// holds and the catalog has a text for it under the situation's key and the variant's suffix.
var variants = [...]struct {
	suffix  string
	applies func(*explain.Situation) bool
}{
	{".if", func(s *explain.Situation) bool { return s.Value.Conditional }},
	{".no-fsync", func(s *explain.Situation) bool { return s.NoFsync }},
	{".partitioned", func(s *explain.Situation) bool { return s.Partitioned }},
	{".one-way", func(s *explain.Situation) bool { return s.OneWay }},
	{".clocks-stopped", func(s *explain.Situation) bool { return s.ClocksStopped }},
	{".joint", func(s *explain.Situation) bool { return s.Joint }},
	{".uncertain", func(s *explain.Situation) bool { return s.Uncertain }},
	{".several", func(s *explain.Situation) bool { return s.Affected != 0 }},
	{".on-leader", func(s *explain.Situation) bool { return s.Member != raft.None }},
	{".same-term", func(s *explain.Situation) bool { return s.Term != 0 }},
	{".joins", func(s *explain.Situation) bool { return s.NewMember }},
	{".disconnected", func(s *explain.Situation) bool { return s.Disconnected }},
	{".no-leader", func(s *explain.Situation) bool { return s.Peer == raft.None }},
	{".campaigning", func(s *explain.Situation) bool { return s.Peer != raft.None }},
	{".many", func(s *explain.Situation) bool { return s.N > 1 }},
	{".no-owner", func(s *explain.Situation) bool { return s.Client == 0 }},
}

// Situation returns the narration of s. Clients are referred to by number.
func Situation(l Lang, s *explain.Situation) Narration { return Names(nil).Situation(l, s) }

// Situation returns the narration of s. It is empty for explain.Nothing.
func (n Names) Situation(l Lang, s *explain.Situation) Narration {
	key := "situation." + s.Kind.String()
	t := template(l, key)
	for _, v := range variants {
		if v.applies(s) {
			t.override(l, key+v.suffix)
		}
	}
	if s.Kind == explain.SilentLeader {
		t.override(l, "silence."+s.HeartbeatFault.String())
	}
	args := n.arguments(l, s)
	t.Text, t.Reason = locale.Format(t.Text, args...), locale.Format(t.Reason, args...)
	if s.Kind == explain.InvariantViolated {
		t.Text = n.violation(l, &s.Violation)
	}
	if cause := likelyCause(l, &s.Diagnosis); cause != "" {
		t.Reason = cause
		if s.Kind == explain.InvariantViolated {
			t.Text += l.Space() + cause
		}
	}
	return t
}

// LeaderlessWrite returns a sentence about a write that cannot proceed because no leader can commit. The sentence is
// meant to be appended to the text of another situation.
func (n Names) LeaderlessWrite(l Lang, s *explain.Situation) string {
	text := Text("situation.write-waits")
	if s.Kind == explain.ProposalLost {
		text = Text("situation.write-lost")
	}
	return text.In(l, n.arguments(l, s)...)
}

// Outcome returns a sentence about the progress of the user's own read or write. If seat is true, the request is
// described as a seat booking where the catalog has such a text.
func (n Names) Outcome(l Lang, o *explain.Outcome, seat bool) string {
	text := Text("outcome." + string(o.Result))
	if seat {
		text = cmp.Or(Text("booking."+string(o.Result)), text)
	}
	return text.In(l, n.arguments(l, &o.Situation)...)
}

// arguments returns the names and values of all placeholders that a text about s can use.
func (n Names) arguments(l Lang, s *explain.Situation) []string {
	key := Key(s.Value)
	if s.Kind == explain.UserCommand { // the key is a command line, whose beginning matters most
		key = truncate(s.Value.Key, keyRunes)
	}
	return []string{
		"who", Member(s.Member), "all", memberGroup(l, s.Affected.Members()), "other", Member(s.Peer),
		"client", n.Client(l, s.Client), "rival", n.Client(l, s.N), "c", n.abbreviation(s.Client),
		"value", Value(l, s.Value), "seen", changeText(l, s.Value), "instead", Value(l, s.Replacement), "key", key,
		"term", Number(s.Term), "index", Number(s.Index), "n", strconv.Itoa(s.N),
		"need", strconv.Itoa(s.Quorum), "of", strconv.Itoa(s.Voters), "gone", when(s.Value.Deleted, "1"),
		"error", cmp.Or(s.Err, apierr.ErrDeadlineExceeded),
	}
}

// memberGroup names up to three members, and only counts a larger group.
func memberGroup(l Lang, ids []raft.ID) string {
	if len(ids) > 3 {
		return Text("count.crowd").In(l, "n", Number(len(ids)))
	}
	return MemberList(l, ids) + l.Pad()
}
