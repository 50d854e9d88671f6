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

// Narration are what is said of a moment.
type Narration struct {
	Name     string // what it is about, such as "n5" or "a=1"; may be empty
	Headline string // the word behind the name, such as "LEADS"; in Chinese at most four characters
	Text     string // one sentence
	Because  string // why that is so: one sentence more
	Hint     string // behind Text, where a key helps: what to press
}

// line is one moment in one language. {who}, {other}, {client}, {value}, {seen}, {instead}, {term}, {n}, {need}, {of}
// and {key} stand for the arguments.
type line struct{ name, head, text, because, do string }

// moments has every moment in both languages.
var moments = lines("moment.*", explain.Kind(explain.NumKinds))

// lines are the entries of an enumeration that have a headline.
func lines[K enum](pattern string, values K) [][locale.NumLangs]line {
	all := make([][locale.NumLangs]line, values)
	for value := range values {
		all[value] = lineOf(strings.Replace(pattern, "*", value.String(), 1))
	}
	return all
}

// lineOf is an entry that has a headline: what stands before its bar is what it is about.
func lineOf(key string) (both [locale.NumLangs]line) {
	heads, texts, reasons, deeds := Text(key+".head"), Text(key), Text(key+".because"), Text(key+".do")
	for l := range both {
		name, head, about := strings.Cut(heads[l], "|")
		if !about {
			name, head = "", name
		}
		both[l] = line{strings.TrimSpace(name), strings.TrimSpace(head), texts[l], reasons[l], deeds[l]}
	}
	return both
}

// missing are the words of a write that is lost where others still have it: the leader goes on without it.
var missing = lineOf("moment.missing")

// joins are the words of a member that votes from its first moment.
var joins = lineOf("moment.joins")

// sameTerm is what must never be: two leaders of one term.
var sameTerm = lineOf("moment.same-term")

// Situation says what a moment is about.
func Situation(l Lang, m *explain.Situation) Narration { return Names(nil).Situation(l, m) }

// Situation says what a moment is about, and calls clients by their names.
func (n Names) Situation(l Lang, m *explain.Situation) Narration {
	if int(m.Kind) >= explain.NumKinds {
		return Narration{}
	}
	w := moments[m.Kind][l]
	if text := provided[m.Kind][l]; text != "" && m.Value.If {
		w.head, w.text = cmp.Or(w.head, "?"), text
	}
	if memory := loose[m.Kind][l]; memory.text != "" && m.NoFsync {
		w.head, w.text = cmp.Or(memory.head, w.head), memory.text
	}
	if both := joint[m.Kind][l]; both.text != "" && m.Joint {
		w.text, w.do = both.text, both.do
	}
	if text := bare[m.Kind][l]; text != "" && m.Uncertain {
		w.text = text
	}
	if many := crowds[m.Kind][l]; many.text != "" && m.All != 0 {
		w.name, w.head, w.text = "", many.head, many.text
	}
	switch {
	case m.Kind == explain.SilentLeader:
		w = quiet(l, m.Silence, w)
	case m.Kind == explain.LostWrite && m.Who != raft.None:
		w = missing[l]
	case m.Kind == explain.TwoLeaders && m.Term != 0:
		w.text, w.because = sameTerm[l].text, sameTerm[l].because
	case m.Partitioned && !m.Joint:
		w.text = Text("moment.parted")[l]
	case m.Joins:
		w.head, w.text = joins[l].head, joins[l].text
	case m.Disconnected:
		w.text, w.do = Text("moment.hung-up")[l], ""
	case m.Err != "":
		w.text = strings.Replace(w.text, apierr.ErrDeadlineExceeded, m.Err, 1)
	case m.Kind == explain.SteppedDown && m.Other == raft.None:
		w.text = Text("moment.leaderless")[l]
	case m.Kind == explain.Healed && m.Other != raft.None:
		w.text = Text("moment.still-asks")[l]
	case m.Kind == explain.LogTruncated && m.N > 1:
		w.text = Text("moment.several-dropped")[l]
	case m.Kind == explain.LeaseExpired && m.Client == 0:
		w.text = Text("moment.ownerless")[l]
	}
	args := n.arguments(l, m)
	out := Narration{
		Name: locale.Format(w.name, args...), Headline: locale.Format(w.head, args...), Text: locale.Format(w.text, args...),
		Because: locale.Format(w.because, args...), Hint: w.do,
	}
	if m.Kind == explain.InvariantViolated {
		out.Text = n.broken(l, &m.Violation)
	}
	if who := suspect(l, &m.Suspect); who != "" {
		out.Because = who
		if m.Kind == explain.InvariantViolated {
			out.Text += l.Space() + who
		}
	}
	return out
}

// LeaderlessWrite says behind the sentence of another moment what becomes of a write while no leader works.
func (n Names) LeaderlessWrite(l Lang, m *explain.Situation) string {
	text := Text("moment.waits-for-leader")
	if m.Kind == explain.ProposalLost {
		text = Text("moment.went-astray")
	}
	return locale.Format(text[l], n.arguments(l, m)...)
}

// Outcome says how far the user's own read or write has come. That of a seat is told as a booking.
func (n Names) Outcome(l Lang, o *explain.Outcome, seat bool) string {
	text := Text("outcome." + string(o.Result))[l]
	if seat {
		text = cmp.Or(Text("booking." + string(o.Result))[l], text)
	}
	return locale.Format(text, n.arguments(l, &o.Situation)...)
}

// keyOf is the key of a moment, or of a command its beginning, which says what it does.
func keyOf(m *explain.Situation) string {
	if m.Kind == explain.UserCommand {
		return short(m.Value.Key, keyRunes)
	}
	return Key(m.Value)
}

// arguments puts the arguments of a moment into its words.
func (n Names) arguments(l Lang, m *explain.Situation) []string {
	return []string{
		"who", Member(m.Who), "all", crowd(l, m.All.Members()), "other", Member(m.Other),
		"client", n.Client(l, m.Client), "rival", n.Client(l, m.N), "c", n.short(m.Client),
		"value", Value(l, m.Value), "seen", seen(l, m.Value), "instead", Value(l, m.Instead), "key", keyOf(m),
		"term", strconv.FormatUint(uint64(m.Term), 10), "n", strconv.Itoa(m.N),
		"need", strconv.Itoa(m.Quorum), "of", strconv.Itoa(m.Voters), "gone", pick(m.Value.Gone, "1"),
	}
}

// Member is the name of a member: n1.
func Member(id raft.ID) string {
	const names = "n0n1n2n3n4n5n6n7n8n9" // without allocating: pictures are full of them
	if id < 10 {
		return names[2*id : 2*id+2]
	}
	return "n" + strconv.FormatUint(uint64(id), 10)
}

// Client is the name of a client: client 1.
func Client(l Lang, n int) string { return Say(l, ClientLabel) + " " + strconv.Itoa(n) }

// joint are the sentences of moments that name a number of members, for the time in which the voters change: then two
// majorities have to agree, and one number would be wrong.
var joint = lines("moment.*.joint", explain.Kind(explain.NumKinds))

// bare are the sentences of moments of which only what one sees is certain: a rule is off on which the rest depends.
var bare = Each("moment.*.bare", explain.Kind(explain.NumKinds))

// provided are the sentences of a write that depends on a condition, which was not checked yet.
var provided = Each("moment.*.if", explain.Kind(explain.NumKinds))

// loose are the sentences of moments that speak of storing, for members that do not wait for their disks.
var loose = lines("moment.*.memory", explain.Kind(explain.NumKinds))

// silences are the words of a leader that too few members hear: they name the cause.
var silences = lines("silence.*", explain.NumSilences)

// quiet puts the cause of a silence into the words of its moment.
func quiet(l Lang, s explain.Silence, w line) line {
	if cause := silences[s][l]; cause.text != "" {
		w.head, w.text = cause.head, cause.text
	}
	return w
}

// silent is a silence as a line that shows why.
var silent = Each("silence.*.short", explain.NumSilences)

// crowds are the headlines and sentences of what one command does to several members.
var crowds = lines("moment.*.several", explain.Kind(explain.NumKinds))

// crowd names some members, or says how many they are: more than three names are no sentence.
func crowd(l Lang, ids []raft.ID) string {
	if len(ids) > 3 {
		return Text("count.crowd").In(l, "n", Number(len(ids)))
	}
	return MembersAloud(l, ids) + l.Pad()
}

// Change is a headline about the newest revision, for a picture that shows changes and no member.
func Change(l Lang, what string, deleted bool, revision int64) Narration {
	heads := Text("newest.set")
	if deleted {
		heads = Text("newest.deleted")
	}
	texts := Text("newest.revision")
	ends := Text("word.full-stop")
	return Narration{Name: what, Headline: heads[l], Text: texts[l] + strconv.FormatInt(revision, 10) + ends[l]}
}
