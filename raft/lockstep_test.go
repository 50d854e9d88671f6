package raft_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	pb "go.etcd.io/raft/v3/raftpb"
	"google.golang.org/protobuf/proto"

	"etcdscope/raft"
	"etcdscope/scopetest/effort"
)

// lockstep is a cluster in which every member is shadowed by a node of etcd's Raft library. Messages are dropped,
// duplicated and reordered, disks stall, and members crash and restart from disk.
type lockstep struct {
	t          *testing.T
	rand       prng
	members    []*lockMember
	flight     []raft.Message
	history    []string
	confs      bool // whether to propose configuration changes
	reads      uint64
	faults     int  // fault rate in percent
	calm       int  // percentage of steps that stabilize the cluster
	disruption int  // percentage of steps with elections, partitions and bursts of message loss
	hunting    bool // a rule is disabled, so a difference is expected
	found      string
	island     int // bit set of the members on one side of a partition
	seen       map[string]int
}

// lockMember is a member with its shadow.
type lockMember struct {
	member
	shadow *shadow
	marks  []int // for each queued Ready, the number of appends that etcd had emitted by then
	conf   raft.ConfState
	states []raft.SnapshotMeta // state machine position after each entry since the persisted snapshot
	waits  raft.Term           // term whose first commit a read is waiting for
}

func newLockstep(t *testing.T, seed int, off ...func(*raft.Switches) *bool) *lockstep {
	s := &lockstep{t: t, rand: prng(seed)*104729 + 3, seen: map[string]int{}, hunting: len(off) > 0}
	s.faults = []int{0, 2, 5, 20}[s.rand.below(4)]
	s.calm = []int{0, 2, 10, 20}[s.rand.below(4)]
	s.disruption = []int{0, 0, 3, 8}[s.rand.below(4)]
	s.confs = s.rand.below(2) == 0
	cfg := raft.Config{
		ElectionTick: 6, HeartbeatTick: 1, PreVote: s.rand.below(2) == 0, CheckQuorum: s.rand.below(2) == 0,
		MaxInflight: 1 + s.rand.below(5), SingletonReads: true, StepDownOnRemoval: s.rand.below(2) == 0,
		Timeout: func(id raft.ID, term raft.Term) int { return 6 + int(uint64(id)*31+uint64(term)*17)%6 },
	}
	if cfg.CheckQuorum && s.rand.below(4) == 0 {
		cfg.ReadOnly = raft.ReadOnlyLeaseBased
	}
	if s.rand.below(3) == 0 {
		cfg.MaxUncommittedSize = uint64(1 + s.rand.below(60))
	}
	cfg.Rules.ManyPendingChanges = s.rand.below(4) == 0
	for _, rule := range off {
		*rule(&cfg.Rules) = true
	}
	switch {
	case s.rand.below(3) == 0:
		cfg.OneEntryPerMsg = true
	case !s.confs || cfg.Rules.ManyPendingChanges: // a rejected change is two bytes larger in etcd
		cfg.MaxSizePerMsg = uint64(1 + s.rand.below(63))
	}
	if s.rand.below(3) == 0 && !s.confs {
		cfg.MaxCommittedSizePerReady = uint64(1 + s.rand.below(100))
	}
	if s.rand.below(2) == 0 && (cfg.OneEntryPerMsg || cfg.MaxSizePerMsg > 0) {
		cfg.MaxInflightBytes = uint64(64 + s.rand.below(60))
	}
	conf := confOf(1+s.rand.below(5), s.rand.below(2))
	spare := 0
	if s.confs {
		spare = s.rand.below(3)
	}
	for i := range min(7, len(conf.Voters)+len(conf.Learners)+spare) {
		cfg.ID = raft.ID(i + 1)
		m := &lockMember{member: member{cfg: cfg, disk: raft.Persisted{Snapshot: raft.SnapshotMeta{Conf: conf}}}}
		s.members = append(s.members, m)
		s.start(m)
	}
	return s
}

// start boots both implementations from the same disk, with an applied index between the snapshot index and the
// persisted commit index.
func (s *lockstep) start(m *lockMember) {
	m.disk.Applied, m.disk.Conf = m.disk.Snapshot.Index, nil
	m.conf = m.disk.Snapshot.Conf
	kept := 0
	for kept < len(m.states) && m.states[kept].Index <= m.disk.HardState.Commit {
		kept++
	}
	if m.states = m.states[:kept]; kept > 0 && s.rand.below(2) == 0 {
		last := m.states[kept-1]
		m.disk.Applied, m.disk.Conf, m.conf = last.Index, &last.Conf, last.Conf
	} else {
		m.states = nil
	}
	node, err := raft.New(m.cfg, m.disk)
	if err != nil {
		s.t.Fatal(err)
	}
	m.node, m.down, m.queue, m.pending, m.marks, m.waits = node, false, nil, nil, nil, 0
	m.shadow = newShadow(s.t, m.cfg, m.disk)
	s.drain(m)
}

func (s *lockstep) note(format string, args ...any) {
	if len(s.history) > 200 {
		s.history = slices.Clone(s.history[100:])
	}
	s.history = append(s.history, fmt.Sprintf(format, args...))
	word, _, _ := strings.Cut(s.history[len(s.history)-1], " ")
	s.seen[word]++
}

func (s *lockstep) step() {
	m := s.members[s.rand.below(len(s.members))]
	if m.down {
		if s.rand.below(8) == 0 {
			s.note("restart n%d", m.cfg.ID)
			s.start(m)
		}
		return
	}
	switch dice := s.rand.below(100); {
	case dice < s.calm:
		s.settle()
	case dice < s.calm+s.disruption:
		s.disturb(m)
	case dice < 44:
		for range min(2+3*len(s.members), len(s.flight)) {
			s.deliver()
		}
	case dice < 56:
		s.note("tick n%d", m.cfg.ID)
		m.node.Tick()
		m.shadow.node.Tick()
	case dice < 76:
		s.durable(m, len(m.queue)-s.rand.below(len(m.queue)+1)*s.rand.below(2))
	case dice < 86:
		s.apply(m)
	case dice < 95:
		data := make([]byte, s.rand.below(40))
		s.note("propose n%d %d bytes", m.cfg.ID, len(data))
		s.sameError(m, m.node.Propose(data), m.shadow.node.Propose(data))
	default:
		s.rare(m)
	}
	s.drain(m)
}

// settle delivers all messages for a few rounds. Without such periods, nothing would be committed.
func (s *lockstep) settle() {
	for range 4 {
		for range len(s.flight) {
			s.deliver()
		}
		for _, m := range s.members {
			if !m.down {
				s.durable(m, len(m.queue))
				s.drain(m)
				s.apply(m)
				s.drain(m)
			}
		}
	}
}

// deliver delivers one message, usually the oldest. It sometimes drops or duplicates it.
func (s *lockstep) deliver() {
	if len(s.flight) == 0 {
		return
	}
	i := 0
	if s.rand.below(4) == 0 {
		i = s.rand.below(len(s.flight))
	}
	msg := s.flight[i]
	if s.rand.below(100) >= s.faults {
		s.flight = slices.Delete(s.flight, i, i+1)
	}
	m := s.members[msg.To-1]
	cut := s.island>>(msg.From-1)&1 != s.island>>(msg.To-1)&1
	if m.down || cut || s.rand.below(100) < s.faults || msg.Type == raft.MsgReadIndex && !s.mayRead(m) {
		return
	}
	s.note("deliver %v", msg)
	if m.node.View().Lead == raft.None && (msg.Type == raft.MsgTransferLeader || msg.Type == raft.MsgReadIndex) {
		return
	}
	if msg.Type == raft.MsgTransferLeader && m.node.View().Role != raft.Leader {
		return // etcd panics when it forwards this a second time
	}
	_ = m.node.Step(msg)
	_ = m.shadow.node.Step(asShadowMessage(msg))
	s.drain(m)
}

// durable syncs the oldest count Readys one at a time, sending the resulting messages after each.
func (s *lockstep) durable(m *lockMember, count int) {
	for range count {
		rd := m.queue[0]
		s.note("durable n%d %d of %d", m.cfg.ID, rd.Seq, len(m.queue))
		if rd.Snapshot != nil {
			m.states, m.conf = nil, rd.Snapshot.Meta.Conf
			if n := len(m.shadow.pending); n > 0 { // superseded by the snapshot
				m.shadow.applied(m.shadow.pending[n-1].GetIndex())
			}
			m.pending = nil
		}
		persist(&m.disk, rd)
		var sent []string
		for _, msg := range rd.AfterSync {
			s.flight = append(s.flight, msg)
			sent = append(sent, sentText(asShadowMessage(msg)))
		}
		m.node.Durable(rd.Seq)
		theirs := m.shadow.durable(m.marks[0])
		m.queue, m.marks = m.queue[1:], m.marks[1:]
		if diff := sameLines(sent, theirs) + s.diskDiffers(m); diff != "" {
			s.fail(m, diff)
		}
	}
}

// diskDiffers compares the persisted state of both implementations.
func (s *lockstep) diskDiffers(m *lockMember) string {
	if len(m.marks) > 0 && m.marks[0] <= m.shadow.emitted-len(m.shadow.appends) {
		return "" // etcd has batched what we write in several steps
	}
	hard, _, err := m.shadow.storage.MemoryStorage.InitialState()
	m.shadow.check(err)
	last, err := m.shadow.storage.LastIndex()
	m.shadow.check(err)
	ours := m.disk.HardState
	if uint64(ours.Term) != hard.GetTerm() || uint64(ours.Vote) != hard.GetVote() || uint64(m.lastOnDisk()) != last {
		return fmt.Sprintf("disk: ours %v up to %d, etcd %v up to %d", ours, m.lastOnDisk(), hard, last)
	}
	return ""
}

// apply applies the entries that both implementations have returned.
func (s *lockstep) apply(m *lockMember) {
	if len(m.pending) == 0 || len(m.shadow.pending) == 0 {
		return
	}
	index := min(m.pending[s.rand.below(len(m.pending))].Index,
		raft.Index(m.shadow.pending[len(m.shadow.pending)-1].GetIndex()))
	s.note("apply n%d up to %d", m.cfg.ID, index)
	for len(m.pending) > 0 && m.pending[0].Index <= index {
		e := m.pending[0]
		m.pending = m.pending[1:]
		if e.Type != raft.EntryNormal {
			s.applyConf(m, e)
		}
		m.states = append(m.states, raft.SnapshotMeta{Index: e.Index, Term: e.Term, Conf: m.conf})
	}
	m.node.Applied(index)
	m.shadow.applied(uint64(index))
}

// applyConf applies a configuration change, except where etcd would panic.
func (s *lockstep) applyConf(m *lockMember, e raft.Entry) {
	c, err := raft.DecodeConfChange(e.Type, e.Data)
	if err != nil {
		s.fail(m, err.Error())
	}
	if v := m.node.View(); v.Snapshot != 0 { // etcd would modify the snapshot's configuration
		_, err = m.node.ApplyConfChange(c)
		m.shadow.check(err)
		return
	}
	want, wrong := m.conf.Change(c)
	conf, err := m.node.ApplyConfChange(c)
	if (err == nil) != (wrong == nil) {
		s.fail(m, fmt.Sprintf("ApplyConfChange returns %v, Change returns %v", err, wrong))
	}
	if err != nil {
		s.note("conf-impossible n%d %v: %v", m.cfg.ID, c, err)
		return
	}
	s.note("conf-applied n%d %v", m.cfg.ID, conf)
	m.conf = conf
	if !conf.Equal(want) {
		s.fail(m, fmt.Sprintf("ApplyConfChange gives %v, Change gives %v", conf, want))
	}
	var change pb.ConfChangeI
	if e.Type == raft.EntryConfChange {
		v1 := &pb.ConfChange{}
		m.shadow.check(proto.Unmarshal(e.Data, v1))
		change = v1
	} else {
		v2 := &pb.ConfChangeV2{}
		m.shadow.check(proto.Unmarshal(e.Data, v2))
		change = v2
	}
	if got := m.shadow.node.ApplyConfChange(change); !proto.Equal(sortedConf(got), asConfState(conf)) {
		s.fail(m, fmt.Sprintf("configuration: ours %v, etcd %v", conf, got))
	}
}

func sortedConf(c *pb.ConfState) *pb.ConfState {
	for _, ids := range [][]uint64{c.Voters, c.Learners, c.VotersOutgoing, c.LearnersNext} {
		slices.Sort(ids)
	}
	return c
}

// drain processes the Readys of both implementations and compares all observable state.
func (s *lockstep) drain(m *lockMember) {
	var sent, reads []string
	event := len(m.queue)
	for rd, ok := m.node.Ready(); ok; rd, ok = m.node.Ready() {
		m.queue = append(m.queue, rd)
		m.pending = append(m.pending, rd.Committed...)
		for _, msg := range rd.Msgs {
			s.flight = append(s.flight, msg)
			sent = append(sent, sentText(asShadowMessage(msg)))
		}
		for _, r := range rd.Reads {
			reads = append(reads, fmt.Sprintf("read %d at %d", r.Context, r.Index))
			s.seen["read-answered"]++
		}
	}
	for _, f := range m.node.TakeTrace() {
		s.seen["rule:"+f.Rule.ID]++
		if f.Kind == raft.TraceViolation {
			s.fail(m, f.String())
		}
	}
	theirs, theirReads := m.shadow.drain()
	for range len(m.queue) - event {
		m.marks = append(m.marks, m.shadow.emitted)
	}
	diff := sameLines(sent, theirs) + sameLines(reads, theirReads)
	v := m.node.View()
	m.shadow.set("randomizedElectionTimeout", v.Timeout)
	if v.Role != raft.Leader {
		m.shadow.loseWaitingReads()
	}
	diff += strings.Join(m.shadow.differences(&v), "\n")
	// After a term change, etcd counts entries as durable slightly later, so a size limit can split batches differently.
	unlimited := m.cfg.MaxCommittedSizePerReady == 0
	if unlimited && len(m.queue) == 0 && len(m.pending) != len(m.shadow.pending) {
		diff += fmt.Sprintf("to apply: ours %d entries, etcd %d", len(m.pending), len(m.shadow.pending))
	}
	if diff != "" {
		s.fail(m, diff)
	}
}

func (s *lockstep) fail(m *lockMember, diff string) {
	s.t.Helper()
	if s.hunting {
		s.found = diff
		return
	}
	s.t.Fatalf("n%d differs from etcd after\n  %s\n%s", m.cfg.ID,
		strings.Join(s.history[max(0, len(s.history)-25):], "\n  "), diff)
}

// TestLockstepWithEtcd gives this package and go.etcd.io/raft the same inputs, and expects the same state, messages and
// Readys after each one. Each seed runs for 500 steps.
func TestLockstepWithEtcd(t *testing.T) {
	first, seeds := int(effort.Seed()), effort.Pick(25, 500, 2000)
	total, seen := 0, map[string]int{}
	for seed := first; seed < first+seeds; seed++ {
		s := newLockstep(t, seed)
		s.note("seed %d", seed)
		for range 500 {
			s.step()
		}
		for _, m := range s.members {
			total += int(m.node.View().Commit)
		}
		for word, n := range s.seen {
			seen[word] += n
		}
	}
	t.Logf("commit indexes add up to %d; %v", total, seen)
	for _, r := range raft.AllRules() {
		if seen["rule:"+r.ID] == 0 {
			t.Logf("no schedule follows the rule %s", r.ID)
		}
	}
	if total < 30*seeds {
		t.Errorf("commit indexes add up to only %d in %d runs: they compare nothing", total, seeds)
	}
}

// hunt reports whether the lock-step run of one seed detects a disabled rule, either as a difference or as a panic in
// etcd.
func hunt(t *testing.T, seed int, off func(*raft.Switches) *bool) (found bool) {
	defer func() {
		if recover() != nil {
			found = true
		}
	}()
	s := newLockstep(t, seed, off)
	for range 500 {
		if s.step(); s.found != "" {
			return true
		}
	}
	return false
}

// noticed lists the rules whose absence the lock-step run must detect within a few seeds. It omits rules that are also
// disabled in etcd, affect only the shared disk, have no counterpart in etcd, or need rarer schedules.
// testdata/switches covers those.
const noticed = "prevote checkquorum vote-lease majority vote-once log-check-on-vote step-down " +
	"ignore-lower-term vote-after-fsync campaign-needs-applied-config noop commit-current-term-only " +
	"ack-after-fsync own-ack-after-fsync persist-vote persist-term truncate-only-on-conflict truncate-conflicts " +
	"commit-within-append heartbeat-commit-within-match leader-append-only backtrack reject-hint probe-after-reject " +
	"inflight-limit forward-proposals read-index one-at-a-time conf-needs-own-term-commit config-on-apply " +
	"learners-do-not-count transfer-caught-up no-proposals-in-transfer votes-of-own-term learners-vote"

// noticedLate maps the rules that need rarer schedules to a seed close to the first one that detects them.
var noticedLate = map[string]int{
	"last-term-first": 240, "prev-check": 240, "snapshot-keeps-suffix": 440, "ignore-old-snapshot": 560,
}

// TestLockstepDetectsDisabledRules checks that the comparison with etcd fails when a rule is disabled.
func TestLockstepDetectsDisabledRules(t *testing.T) {
	names, noticed := strings.Fields(noticed), map[string]bool{}
	for _, s := range switches {
		first, late := noticedLate[s.Name]
		if at := slices.Index(names, s.Name); at >= 0 {
			names = slices.Delete(names, at, at+1)
		} else if !late {
			continue
		}
		noticed[s.Name] = true
		if effort.Quick() && len(noticed)%8 != 0 {
			continue
		}
		seed := first
		for seed < first+60 && !hunt(t, seed, s.Off) {
			seed++
		}
		if seed == first+60 {
			t.Errorf("nothing differs without the rule %s", s.Name)
		}
	}
	if len(names) > 0 {
		t.Errorf("no rules are called %v", names)
	}
	missed := 0
	for _, m := range mutations[:29] { // in the last one, a single-member cluster responds early in etcd too
		if !noticed[m.script] {
			t.Logf("left to its script: %s", m.what)
			missed++
		}
	}
	if missed > 2 {
		t.Errorf("the comparison with etcd misses %d of 29 mutations", missed)
	}
}
