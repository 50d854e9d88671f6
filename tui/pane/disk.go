package pane

import (
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/disk"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/raft/wal"
	"etcdscope/tui/block"
)

// diskFaults say what is wrong with a disk.
var diskFaults = map[disk.FaultKind]string{
	disk.Slow: "disk-fault.slow", disk.Full: "disk-fault.full", disk.SyncError: "disk-fault.error",
	disk.LostSync: "disk-fault.lies", disk.Torn: "disk-fault.tears", disk.Misdirect: "disk-fault.misdirects",
}

// Disk shows what a power cut would take from the selected member, what the member has promised, and its disk: the
// newest records of the write-ahead log, the faults, the files.
type Disk struct {
	records, files block.Table
	buf            line
}

func init() { add(NewDisk) }

// NewDisk returns the pane of a disk.
func NewDisk() *Disk { return &Disk{buf: make(line, 0, 64)} }

// Name is the pane's name in the pane menu.
func (p *Disk) Name() string { return "disk" }

// Title names the member whose disk it is.
func (p *Disk) Title(s *Input) string { return s.say("disk.title", "who", s.selectedName()) }

// Blocks says what is in danger, what is promised, and what the disk holds.
func (p *Disk) Blocks(l *block.List, s *Input) {
	m, t := s.selected(), s.Theme
	if m == nil {
		return
	}
	l.Fold = 110
	if m.Up {
		l.Say(block.Point, t.Text, danger(s, m))
		l.Fact(block.Proof, t.Text, s.say("disk.promised"), promised(s, m))
	} else {
		l.Say(block.Point, t.Text, atRest(s, m))
	}
	for i := range m.Disk.Faults {
		l.Fact(block.Proof, t.Warn, s.say("disk.fault"), s.fault(&m.Disk.Faults[i]))
	}
	l.Space()
	if p.fillRecords(s, m); p.records.Len() > 0 {
		l.Show(block.Proof, &p.records)
		l.Space()
	}
	if p.fillFiles(s, m); p.files.Len() > 0 {
		l.Show(block.Detail, &p.files)
	}
	if m.Up {
		l.Space()
		l.Say(block.Legend, t.Faint, s.say("disk.kill"))
	}
}

// The rules by which no member relies on an entry, or on a vote, before the disk has it.
var (
	entryRules = []string{"fsync", "wal-sync-entries", "ack-after-fsync", "own-ack-after-fsync"}
	voteRules  = []string{"fsync", "wal-sync-vote", "vote-after-fsync"}
)

// danger says what a power cut can take from a member that runs, and whether others rely on it.
func danger(s *Input, m *state.MemberView) string {
	what, lied := lostEntries(s, m)
	var rules []string
	if len(what) > 0 {
		rules = entryRules
	}
	if vote, lie := lostVote(s, m); vote != "" {
		what, rules, lied = append(what, vote), slices.Concat(rules, voteRules), lied || lie
	}
	if len(what) == 0 {
		if slices.ContainsFunc(m.Disk.Records, func(r wal.RecordInfo) bool { return !stored(&m.Disk, &r) }) {
			return s.say("disk.trace")
		}
		return s.say("disk.safe")
	}
	list := i18n.List(s.lang(), what)
	for _, rule := range rules {
		if s.View.Config != nil && slices.Contains(s.View.Config.Off, rule) {
			return s.say("disk.rule", "what", list, "rule", rule)
		}
	}
	if lied {
		return s.say("disk.lie", "what", list, "who", i18n.Member(m.ID))
	}
	return s.say("disk.risk", "what", list)
}

// lostEntries lists the entries that are not on the disk. lied is whether the member takes one of them for stored.
func lostEntries(s *Input, m *state.MemberView) (what []string, lied bool) {
	v, from := &m.Raft, m.Disk.Durable+1
	for i := range m.Disk.Records {
		if r := &m.Disk.Records[i]; r.Type == wal.EntryType && !stored(&m.Disk, r) {
			from = min(from, r.Index)
		}
	}
	lied, from = from <= m.Disk.Durable, max(from, v.First)
	for i := from; i <= min(v.Last, from+2); i++ {
		if e, ok := v.Entry(i); ok {
			what = append(what, s.value(&e))
		}
	}
	if v.Last > from+2 {
		what = append(what, "+"+i18n.Number(v.Last-from-2))
	}
	return what, lied
}

// lostVote is the vote that is not on the disk, or else the term; empty if both are. lied is as of lostEntries.
func lostVote(s *Input, m *state.MemberView) (what string, lied bool) {
	v := &m.Raft
	term, vote := vow(m, false)
	if v.Term == term && v.Vote == vote {
		return "", false
	}
	said, to := vow(m, true)
	lied = said != term || to != vote
	if v.Vote == raft.None {
		return s.say("disk.term", "term", i18n.Number(v.Term)), lied
	}
	return s.say("disk.vote", "who", i18n.Member(v.Vote)), lied
}

// vow is the newest term and vote on the disk, or, if it is believed, of what the disk says that it has. Every segment
// of the log begins with them, if there are any.
func vow(m *state.MemberView, believed bool) (raft.Term, raft.ID) {
	for i := range slices.Backward(m.Disk.Records) {
		switch r := &m.Disk.Records[i]; {
		case !stored(&m.Disk, r) && (m.Disk.Syncing || !believed):
		case r.Type == wal.StateType:
			return r.Term, r.Vote
		case r.Type == wal.MetadataType:
			return 0, raft.None
		}
	}
	return m.Raft.Term, m.Raft.Vote // they have been there for long
}

// promised is what others may rely on.
func promised(s *Input, m *state.MemberView) string {
	var what []string
	if n := m.Disk.Durable; n > 0 {
		what = append(what, s.say("disk.keeps", "n", i18n.Number(n)))
	}
	if term, vote := vow(m, true); vote != raft.None {
		what = append(what, s.say("disk.vow", "who", i18n.Member(vote), "term", i18n.Number(term)))
	}
	if len(what) == 0 {
		return s.say("disk.nothing")
	}
	return i18n.List(s.lang(), what)
}

// atRest says what the disk of a member holds that is down. One that does not start tells why.
func atRest(s *Input, m *state.MemberView) string {
	if m.DownReason != state.DownCrashed && m.DownReason != state.DownPowerOff {
		return does(s, m)
	}
	cached, says := int64(0), i18n.Text("disk.down")
	for i := range m.Disk.Files {
		cached += m.Disk.Files[i].Written - m.Disk.Files[i].Synced
	}
	if m.Disk.Torn {
		says = i18n.Text("disk.torn")
	} else if cached > 0 {
		says = i18n.Text("disk.cache")
	}
	return s.tell(says, "who", i18n.Member(m.ID), "n", string(line(nil).size(cached)))
}

// fault says what is wrong with a disk.
func (s *Input) fault(f *disk.Fault) string {
	file, n := s.say("disk.any-file"), line(nil)
	if f.File != "" {
		file = s.say("disk.file", "file", f.File)
	}
	switch f.Kind {
	case disk.Slow:
		n = n.ms(clock.Time(f.N)).text(" ms")
	case disk.Full:
		n = n.size(f.N)
	default:
		n = n.int(f.N)
	}
	return s.say(diskFaults[f.Kind], "file", file, "n", string(n))
}

// Key moves the cursor among the records.
func (p *Disk) Key(key string, s *Input) Result {
	m := s.selected()
	if m == nil {
		return none()
	}
	p.fillRecords(s, m)
	return Result{Handled: p.records.Key(key, p.records.Len())}
}

// Hints lists the keys of the pane.
func (p *Disk) Hints(s *Input) []Hint {
	hint := Hint{Key: "j/k", Text: i18n.Text("hint.record")}
	if m := s.selected(); m == nil || len(m.Disk.Records) == 0 {
		hint.Disabled = s.say("off.member-down-nobody")
	}
	return []Hint{hint}
}
