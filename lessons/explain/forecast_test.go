package explain_test

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"testing"

	"etcdscope/cluster"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
	"etcdscope/scopetest/effort"
)

// TestWhoCanWinDoes asks in random runs which members can win an election. Then a clone of the world goes on, in which
// only the member in question stands for election. One that is said to be unable to win must not win before something
// else changes; one that is said to be able to must win when its messages get through.
func TestWhoCanWinDoes(t *testing.T) {
	runs := effort.Pick(30, 1000, 4000)
	if testing.Short() {
		runs /= 10
	}
	seen := map[explain.VoteBlocker]int{}
	for sentence, p := range keptPlots(t, "testdata/forecast") {
		if err := p.foretell(t.TempDir(), seen); err != nil {
			t.Errorf("%s\n%v", sentence, err)
		}
	}
	for i := 0; i < runs && !t.Failed(); i++ {
		p := foretold(effort.Seed() + uint64(i))
		if err := p.foretell(t.TempDir(), seen); err != nil {
			p.shrink(err, func(p *plot) error { return p.foretell(t.TempDir(), map[explain.VoteBlocker]int{}) })
			t.Errorf("%v\nwrite what is wrong above it, and keep it in testdata/forecast:\n%s", err, p.text())
		}
	}
	for h := explain.NotBlocked; h <= explain.VoterUnreachable; h++ {
		if seen[h] == 0 && !effort.Quick() {
			t.Errorf("hurdle %d never came up, or something else always changed first", h)
		}
	}
}

// silencers are what keeps members from hearing each other: see troubles.
var silencers = strings.Split(strings.TrimSpace(`
slow-disk leader 3s wal
slow-disk %a 700ms
slow-disk %a 0
clock leader 0
clock %a 0
clock %a 0.5
clock all 1
drop leader->any 100%
drop %a->%b 100%
drop %a->any 40%
hold leader->any heartbeat
hold %a->%b
pause leader
pause %a
resume all
cut leader->%a
cut %a->leader
cut %a->%b
isolate leader
partition %a,%b
heal
heal
release
crash leader
crash %a
restart all
put x %v
put y %v --via %a
campaign %a
align
member add --learner
start %n
member promote %n
member remove %a
member set %a,%b
move-leader %a`), "\n")

// foretold makes a run of a seed.
func foretold(seed uint64) plot {
	draw := clock.Rand(seed, 702, 0, 0, 0)
	p := plot{Config: config.Config{Seed: seed, Nodes: int(2 + draw%4), Profile: config.ProfileNames()[draw>>8%2]}}
	if draw>>16%4 == 0 {
		p.Off = paperRules
	}
	p.lines = append(p.lines, "step "+strconv.Itoa(int(100+draw>>24%200)))
	for i := range uint64(5) {
		draw := clock.Rand(seed, 703, 0, 0, i)
		wait := int(1<<(draw>>50%8) + draw>>40%20)
		p.lines = append(p.lines, fill(silencers, draw, uint64(p.Nodes)), "step "+strconv.Itoa(wait))
		if i > 0 {
			p.lines = append(p.lines, "ask")
		}
	}
	return p
}

// foretell plays a run and compares every answer.
func (p *plot) foretell(dir string, seen map[explain.VoteBlocker]int) (err error) {
	c, err := cluster.New(p.Config, dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.Close()) }()
	s := stand{c: c, eye: newWitness(), told: new([explain.NumKinds]int), blind: true}
	for _, line := range p.lines {
		if line != "ask" {
			err = s.line(line)
		} else {
			err = compare(c, seen)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// compare holds every chance against what a clone does.
func compare(c *cluster.Cluster, seen map[explain.VoteBlocker]int) error {
	v := c.View()
	g := explain.Survey(v)
	for _, chance := range g.Chances() {
		f := future{chance: chance, start: v, stood: v.Members[chance.Who-1].Raft.Term}
		if err := f.live(c); err != nil {
			return fmt.Errorf("hurdle %d: event %d at %v: %w\n%+v", chance.Blocker, v.Event, v.At, err, chance)
		}
		if f.changed == "" {
			seen[chance.Blocker]++
		}
	}
	return nil
}

// future is what becomes of a member that is said to win, or not to.
type future struct {
	chance  explain.Electability
	start   *state.View
	won     bool
	over    bool
	stood   raft.Term // the term for which it asked for votes last
	refusal raft.ID   // a member that is said to vote for it, and did not when it last stood
	changed string    // what else changed before
}

// live lets a clone go on until the member wins, something else changes, or it has had its time.
func (f *future) live(c *cluster.Cluster) (err error) {
	w, err := c.Clone()
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, w.Close()) }()
	if err := f.prepare(w); err != nil {
		return err
	}
	for limit := f.limit(); f.changed == "" && !f.won && !f.over && w.Now() < limit; {
		var e event.Event
		if !w.Step(&e) {
			break
		}
		f.look(&e)
	}
	switch {
	case f.changed == "" && f.won && f.chance.Wins && f.refusal != raft.None:
		return fmt.Errorf("n%d wins, but n%d, which is said to vote for it, does not", f.chance.Who, f.refusal)
	case f.changed != "" || f.won == f.chance.Wins:
		return nil
	case f.won:
		return fmt.Errorf("n%d wins at %v, and is said to be unable to", f.chance.Who, w.Now())
	}
	return fmt.Errorf("n%d does not win until %v, and is said to be able to", f.chance.Who, w.Now())
}

// limit is when the member has had its time: a few elections, and one more for each term that it is behind.
func (f *future) limit() clock.Time {
	tries, t := 4, &f.start.Config.Timing
	for _, m := range f.start.Members {
		tries = max(tries, 4+int(m.Raft.Term)-int(f.start.Members[f.chance.Who-1].Raft.Term))
	}
	return f.start.At + clock.Time(tries)*t.Ticks(t.ElectionMax)
}

// prepare keeps the others from standing for election. A forecast assumes good links: none loses a message by chance,
// and none that lost some brings a leader's heartbeats.
func (f *future) prepare(w *cluster.Cluster) error {
	var commands []control.Command
	for _, m := range f.start.Members {
		if m.Up && m.ID != f.chance.Who {
			never := &command.Timer{Members: []raft.ID{m.ID}, Ticks: 1 << 20}
			commands = append(commands, control.Command{Kind: opcode.SetTimer, Action: never})
		}
		for _, o := range f.start.Members {
			if loss := f.start.Links.At(m.ID, o.ID).Loss; loss == 0 || loss == 100 || !f.chance.Wins {
				continue
			}
			link := transport.LinkSelector{From: m.ID, To: o.ID, OneWay: true}
			commands = append(commands, control.Command{Kind: opcode.Loss, Action: &command.Loss{LinkSelector: link}})
			if m.IsLeader() {
				beats := transport.MessageSelector{LinkSelector: link, Types: []raft.MessageType{raft.MsgHeartbeat, raft.MsgApp}}
				commands = append(commands, control.Command{Kind: opcode.Hold, Action: &command.Hold{MessageSelector: beats}})
			}
		}
	}
	for _, cmd := range commands {
		if err := w.Do(cmd, new(event.Event)); err != nil {
			return err
		}
	}
	return nil
}

// look sees whether an event decides the matter.
func (f *future) look(e *event.Event) {
	for i := range e.Trace {
		switch x := &e.Trace[i]; {
		case x.Kind == raft.TraceCandidate && e.Member == f.chance.Who:
			f.refusal, f.stood = raft.None, x.Term
			if f.chance.Blocker == explain.VoterAlreadyVoted {
				f.over = true // the votes that were meant are those of the term before
			}
		case x.Kind == raft.TraceVoteRejected && x.Peer == f.chance.Who && f.breaks(e.Member, x):
			f.refusal = e.Member
		case x.Kind == raft.TraceElected && e.Member == f.chance.Who:
			f.won = true
		case x.Kind == raft.TraceElected:
			f.changed = "another wins"
		case x.Kind == raft.TraceQuorumLost && !f.chance.Wins,
			x.Kind == raft.TraceStepDown && raft.Role(x.Old) == raft.Leader && x.Peer != f.chance.Who:
			f.changed = "a leader steps down"
		case (x.Kind == raft.TraceCandidate || x.Kind == raft.TracePreCandidate) && e.Member != f.chance.Who:
			f.changed = "another asks"
		case x.Kind == raft.TraceStepDown && raft.Role(x.Old) == raft.PreCandidate && x.Peer != raft.None && !f.won:
			f.changed = "it hears a leader again"
		case x.Kind == raft.TraceAppended && f.grows(e.Member):
			f.changed = "a log grows"
		case x.Kind == raft.TraceProposed && !f.won && e.Member != f.chance.Who:
			f.changed = "a leader gets something to store"
		case x.Kind == raft.TraceConfig:
			f.changed = "the members change"
		}
	}
	switch {
	case e.Kind == event.FsyncDone && f.start.Members[e.Member-1].Disk.Slow():
		f.changed = "a slow disk is done"
	case e.Kind == event.Lost && e.Note.Code == event.LinkLossy && !f.chance.Wins:
		f.changed = "a message is lost"
	}
}

// breaks says whether a member refuses a vote that it is said to give, and not because a rival has been faster.
func (f *future) breaks(who raft.ID, x *raft.TraceEvent) bool {
	was := &f.start.Members[who-1].Raft
	faster := x.Rule.ID == "vote-once" && (was.Term < x.Term || was.Vote == raft.None)
	return f.chance.Votes.Has(who) && !x.PreVote && !faster && x.Term == f.stood
}

// grows says whether another log than before may decide: the member's own, if that is too old, or a voter's.
func (f *future) grows(who raft.ID) bool {
	return who == f.chance.Who && f.chance.Blocker == explain.LogTooOld || who != f.chance.Who && f.chance.Votes.Has(who)
}
