package whatif_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/explain/whatif"
	"etcdscope/raft"
	"etcdscope/scopetest/effort"
)

// plant is a way to cause a symptom. In its script, L is the leader, F and G are followers, "!" marks the cause, "+"
// marks a fault that it needs in order to take effect, and "?" is a place for decoys.
type plant struct {
	fault   *fault.Type // nil for a fault that does not last
	script  string
	subject func(s *session.Session, f raft.ID) explain.Situation
}

var plants = []plant{
	{fault.Crash, "!crash L; ?; run 90ms", outage},
	{fault.Stop, "!stop F; ?; run 400ms", member},
	{fault.PowerOff, "!poweroff L; ?; run 90ms", outage},
	{fault.Pause, "!pause L; ?; put k v --via L --tag op; run 900ms", request},
	{fault.ClockRate, "!clock L 0; ?; run 140ms", outage},
	{fault.SlowDisk, "!slow-disk F 700ms; ?; put k v --via F --tag op; run 600ms", request},
	{fault.DiskFull, "!disk fill F 0; ?; put k v --val-size 100000 --via L; run 500ms", member},
	{fault.FsyncError, "!disk fsync-error F; ?; put k v --via L; run 300ms", member},
	{
		fault.LostFsync,
		"!disk lose-fsync F; ?; put k v --via L; run 300ms; +poweroff F; run 50ms; restart F; run 300ms", violation,
	},
	{
		fault.TornWrite,
		"!disk tear F wal 1; ?; put k v --val-size 3000 --via L; run until last(F) > stable(F); run 3ms; +poweroff F; " +
			"restart F",
		repairedWAL,
	},
	{
		fault.MisdirectedWrite,
		"!disk misdirect F wal 40; ?; put k v --via L; run 200ms; put k w --via L; run 200ms; +restart F; run 50ms",
		member,
	},
	{nil, "put k v --via L; run 200ms; !disk flip F wal 120; ?; +restart F; run 50ms", member},
	{nil, "+crash F; ?; !wipe F; restart F; run 100ms", member},
	{fault.Cut, "!cut any->L; ?; put k v --via L --tag op; run 100ms", request},
	{fault.Cut, "!isolate F; ?; run 700ms", member},
	{fault.Cut, "put k v --via L; run 200ms; !isolate F; ?; put k w --via L; run 300ms; " +
		"get k --serializable --via F --tag op; run 20ms", staleRead},
	{fault.Delay, "!delay any->any 400ms; run 2s", outage},
	{fault.Delay, "!delay F->L 500ms; put k v --via F --tag op; run 800ms", request},
	{fault.Loss, "!drop any->any 85%; run 2s", outage},
	{fault.Hold, "!hold F->L; ?; get k --via F --tag op; run 2500ms", request},
	{fault.ClientPause, "lease grant 2 --tag l --by c2; run 200ms; lease keep-alive l --by c2; run 200ms; " +
		"!client pause c2; ?; run until not lease(l).alive max 6s", latest},
	{nil, "put k v --via F --tag op; run 5ms; !drop F->L; ?; run 700ms", request},
	{nil, "!rule fsync off; ?; put k v --via L; run 200ms", violation},
}

// decoys are harmless faults. None affects F, which is the victim of many plants. Each of them shifts the timing.
var decoys = []string{
	"delay G->L 3ms", "delay L->G 6ms", "delay G->F 40ms", "slow-disk G 14ms", "slow-disk L 11ms", "clock G 1.05",
	"drop F->G 30%", "cut G->F", "disk tear G", "disk fill G 100000000", "rule watch-resume off",
}

// pastDecoys are harmless faults that are over before the cause is planted.
var pastDecoys = []string{
	"crash G; run 100ms; restart G; run 300ms", "pause G; run 60ms; resume G; run 200ms",
	"isolate G; run 80ms; heal; run 300ms", "drop L->G; run 100ms", "hold G->L; run 50ms; release; run 200ms",
	"crash L; run 700ms; restart L; run 500ms",
}

func outage(s *session.Session, _ raft.ID) explain.Situation {
	return explain.Situation{Kind: explain.NoLeader}
}

func member(s *session.Session, f raft.ID) explain.Situation {
	return explain.MemberSituation(s.View(), f)
}

func request(s *session.Session, _ raft.ID) explain.Situation {
	return explain.Situation{Kind: explain.RequestWaiting, Op: s.View().OpByTag("op").ID}
}

func staleRead(s *session.Session, _ raft.ID) explain.Situation {
	return explain.Situation{Kind: explain.StaleRead, Op: s.View().OpByTag("op").ID}
}

func repairedWAL(s *session.Session, f raft.ID) explain.Situation {
	return explain.Situation{Kind: explain.WALRepaired, Member: f, Event: s.Pos()}
}

func latest(s *session.Session, _ raft.ID) explain.Situation {
	return explain.SituationAfterEvent(now(s))
}

func violation(s *session.Session, _ raft.ID) explain.Situation {
	all := s.Violations()
	if len(all) == 0 {
		return explain.Situation{}
	}
	return explain.Situation{Kind: explain.InvariantViolated, Violation: all[0], Event: all[0].Event}
}

func TestEveryFaultIsPlanted(t *testing.T) {
	for _, typ := range fault.Types() {
		if !slices.ContainsFunc(plants, func(p plant) bool { return p.fault == typ }) {
			t.Errorf("no plant has the fault %s", typ.Name)
		}
	}
}

// scenario plays one plant with decoys.
type scenario struct {
	t      *testing.T
	s      *session.Session
	seed   uint64
	draws  uint64
	f      raft.ID
	names  *strings.Replacer
	cause  uint64
	needed []uint64
}

// intN returns a random number below n.
func (c *scenario) intN(n int) int {
	c.draws++
	return int(clock.Rand(c.seed, 0, 0, 0, c.draws) % uint64(n))
}

// cast assigns the letters of the scripts to the members, according to their current roles.
func (c *scenario) cast() {
	exec(c.t, c.s, "run until size(leaders()) == 1 and commit(all) >= 1", "run 200ms")
	v := c.s.View()
	lead := v.Leader().ID
	others := slices.DeleteFunc(slices.Clone(v.Voters()), func(id raft.ID) bool { return id == lead })
	for i := range others {
		j := c.intN(i + 1)
		others[i], others[j] = others[j], others[i]
	}
	c.f = others[0]
	c.names = strings.NewReplacer("L", api.MemberName(lead), "F", api.MemberName(c.f), "G", api.MemberName(others[1]))
}

func (c *scenario) play(script string) {
	for line := range strings.SplitSeq(script, "; ") {
		switch line[0] {
		case '?':
			c.addDecoys(c.intN(2))
			continue
		case '!':
			c.cause, line = c.s.Pos()+1, line[1:]
		case '+':
			c.needed, line = append(c.needed, c.s.Pos()+1), line[1:]
		}
		exec(c.t, c.s, c.names.Replace(line))
	}
}

func (c *scenario) addDecoys(n int) {
	for range n {
		c.play(decoys[c.intN(len(decoys))])
	}
}

// TestPlantedCause checks that a search names a planted cause in at least 95% of the runs, and never a decoy.
func TestPlantedCause(t *testing.T) {
	const stride = 5 // coprime to the number of plants, so that a short run samples all of the list
	runs, named, played := effort.Pick(6, 3*len(plants), 1000), 0, 0
	for i := range runs {
		seed, p := effort.Seed()+uint64(i), plants[i*stride%len(plants)]
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			c := &scenario{t: t, seed: seed}
			c.s = start(t, config.Config{Nodes: 3 + 2*c.intN(2), Seed: seed + 1})
			for range c.intN(3) {
				c.cast()
				c.play(pastDecoys[c.intN(len(pastDecoys))])
			}
			c.cast()
			c.addDecoys(1 + c.intN(2))
			c.play(fmt.Sprintf("run %dms; %s", 20+c.intN(200), p.script))
			if played++; c.search(p) {
				named++
			}
		})
	}
	if t.Logf("named the cause in %d of %d runs", named, played); named*100 < played*95 {
		t.Errorf("named the cause in only %d of %d runs", named, played)
	}
}

// search reports whether the search names the cause. It fails the test if the search names a decoy.
func (c *scenario) search(p plant) (named bool) {
	m := p.subject(c.s, c.f)
	search := whatif.NewSearch(c.s, now(c.s), &m)
	if search == nil {
		c.t.Logf("%s: %v is not a symptom", p.script, m.Kind)
		return false
	}
	for done, err := false, error(nil); !done; {
		if done, err = search.Step(5000); err != nil {
			c.t.Fatal(err)
		}
	}
	for _, f := range search.Finding().Faults {
		if named = named || f.Event == c.cause; f.Event != c.cause && !slices.Contains(c.needed, f.Event) {
			c.t.Errorf("%s: named the decoy %q in %+v", p.script, f.Text, search.Finding())
		}
	}
	if !named {
		c.t.Logf("%s: missed the cause: %+v", p.script, search.Finding())
	}
	return named
}
