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

// TestElectability checks predictions in random runs against a clone in which only the member in question campaigns. A
// predicted loser must not win before something else changes; a predicted winner must win if its messages arrive.
func TestElectability(t *testing.T) {
	runs := effort.Pick(30, 1000, 4000)
	if testing.Short() {
		runs /= 10
	}
	seen := map[explain.VoteBlocker]int{}
	for sentence, p := range savedScenarios(t, "testdata/forecast") {
		if err := p.checkForecasts(t.TempDir(), seen); err != nil {
			t.Errorf("%s\n%v", sentence, err)
		}
	}
	for i := 0; i < runs && !t.Failed(); i++ {
		p := forecastScenario(effort.Seed() + uint64(i))
		if err := p.checkForecasts(t.TempDir(), seen); err != nil {
			p.shrink(err, func(p *scenario) error { return p.checkForecasts(t.TempDir(), map[explain.VoteBlocker]int{}) })
			t.Errorf("%v\nadd a description line and save it in testdata/forecast:\n%s", err, p.text())
		}
	}
	for h := explain.NotBlocked; h <= explain.VoterUnreachable; h++ {
		if seen[h] == 0 && !effort.Quick() {
			t.Errorf("blocker %d was never exercised", h)
		}
	}
}

// silencers are command templates that keep members from hearing each other; see troubles.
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

// forecastScenario generates a scenario from a seed.
func forecastScenario(seed uint64) scenario {
	draw := clock.Rand(seed, 702, 0, 0, 0)
	p := scenario{Config: config.Config{Seed: seed, Nodes: int(2 + draw%4), Profile: config.ProfileNames()[draw>>8%2]}}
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

// checkForecasts plays a scenario and checks every prediction.
func (p *scenario) checkForecasts(dir string, seen map[explain.VoteBlocker]int) (err error) {
	c, err := cluster.New(p.Config, dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.Close()) }()
	s := harness{c: c, eye: newOracle(), told: new([explain.NumKinds]int), blind: true}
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

// compare checks each Electability against the behavior of a clone.
func compare(c *cluster.Cluster, seen map[explain.VoteBlocker]int) error {
	v := c.View()
	g := explain.ConnectivityOf(v)
	for _, chance := range g.Electabilities() {
		f := future{chance: chance, start: v, stood: v.Members[chance.Member-1].Raft.Term}
		if err := f.live(c); err != nil {
			return fmt.Errorf("blocker %d: event %d at %v: %w\n%+v", chance.Blocker, v.Event, v.At, err, chance)
		}
		if f.changed == "" {
			seen[chance.Blocker]++
		}
	}
	return nil
}

// future tracks the actual outcome for a member whose election was predicted.
type future struct {
	chance  explain.Electability
	start   *state.View
	won     bool
	over    bool
	stood   raft.Term // term of its latest campaign
	refusal raft.ID   // predicted supporter that rejected its latest campaign
	changed string    // unrelated change that invalidated the prediction
}

// live runs a clone until the member wins, something else changes or the limit is reached.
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
	case f.changed == "" && f.won && f.chance.CanWin && f.refusal != raft.None:
		return fmt.Errorf("n%d wins, but n%d, which was predicted to vote for it, does not", f.chance.Member, f.refusal)
	case f.changed != "" || f.won == f.chance.CanWin:
		return nil
	case f.won:
		return fmt.Errorf("n%d wins at %v, but was predicted to lose", f.chance.Member, w.Now())
	}
	return fmt.Errorf("n%d does not win until %v, but was predicted to win", f.chance.Member, w.Now())
}

// limit returns the deadline: a few election timeouts, plus one for each term that the member lags.
func (f *future) limit() clock.Time {
	tries, t := 4, &f.start.Config.Timing
	for _, m := range f.start.Members {
		tries = max(tries, 4+int(m.Raft.Term)-int(f.start.Members[f.chance.Member-1].Raft.Term))
	}
	return f.start.At + clock.Time(tries)*t.Ticks(t.ElectionMax)
}

// prepare keeps the other members from campaigning and removes random message loss, which predictions ignore.
func (f *future) prepare(w *cluster.Cluster) error {
	var commands []control.Command
	for _, m := range f.start.Members {
		if m.Up && m.ID != f.chance.Member {
			never := &command.Timer{Members: []raft.ID{m.ID}, Ticks: 1 << 20}
			commands = append(commands, control.Command{Kind: opcode.SetTimer, Action: never})
		}
		for _, o := range f.start.Members {
			if loss := f.start.Links.At(m.ID, o.ID).Loss; loss == 0 || loss == 100 || !f.chance.CanWin {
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

// look checks whether an event settles the prediction.
func (f *future) look(e *event.Event) {
	for i := range e.Trace {
		switch x := &e.Trace[i]; {
		case x.Kind == raft.TraceCandidate && e.Member == f.chance.Member:
			f.refusal, f.stood = raft.None, x.Term
			if f.chance.Blocker == explain.VoterAlreadyVoted {
				f.over = true // the prediction was about the previous term
			}
		case x.Kind == raft.TraceVoteRejected && x.Peer == f.chance.Member && f.breaks(e.Member, x):
			f.refusal = e.Member
		case x.Kind == raft.TraceElected && e.Member == f.chance.Member:
			f.won = true
		case x.Kind == raft.TraceElected:
			f.changed = "another wins"
		case x.Kind == raft.TraceQuorumLost && !f.chance.CanWin,
			x.Kind == raft.TraceStepDown && raft.Role(x.Aux) == raft.Leader && x.Peer != f.chance.Member:
			f.changed = "a leader steps down"
		case (x.Kind == raft.TraceCandidate || x.Kind == raft.TracePreCandidate) && e.Member != f.chance.Member:
			f.changed = "another asks"
		case x.Kind == raft.TraceStepDown && raft.Role(x.Aux) == raft.PreCandidate && x.Peer != raft.None && !f.won:
			f.changed = "it hears a leader again"
		case x.Kind == raft.TraceAppended && f.grows(e.Member):
			f.changed = "a log grows"
		case x.Kind == raft.TraceProposed && !f.won && e.Member != f.chance.Member:
			f.changed = "a leader gets something to store"
		case x.Kind == raft.TraceConfig:
			f.changed = "the members change"
		}
	}
	switch {
	case e.Kind == event.FsyncDone && f.start.Members[e.Member-1].Disk.Slow():
		f.changed = "a slow disk is done"
	case e.Kind == event.Lost && e.Note.Code == event.LinkLossy && !f.chance.CanWin:
		f.changed = "a message is lost"
	}
}

// breaks reports whether a predicted supporter rejects the vote for a reason other than a faster rival.
func (f *future) breaks(who raft.ID, x *raft.TraceEvent) bool {
	was := &f.start.Members[who-1].Raft
	faster := x.Rule.ID == "vote-once" && (was.Term < x.Term || was.Vote == raft.None)
	return f.chance.Votes.Has(who) && !x.PreVote && !faster && x.Term == f.stood
}

// grows reports whether a log that matters to the prediction has changed.
func (f *future) grows(who raft.ID) bool {
	return who == f.chance.Member && f.chance.Blocker == explain.LogTooOld ||
		who != f.chance.Member && f.chance.Votes.Has(who)
}
