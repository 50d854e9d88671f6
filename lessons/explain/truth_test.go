package explain_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"etcdscope/cluster"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/lessons/explain"
	"etcdscope/scopetest/effort"
)

// scenario is a configuration and a list of commands; "step N" runs N events.
type scenario struct {
	config.Config
	lines []string
}

// text returns the scenario in the format of testdata/truth, without the description line.
func (p *scenario) text() string {
	config, err := json.Marshal(p.Config)
	if err != nil {
		return err.Error()
	}
	return string(config) + "\n" + strings.Join(p.lines, "\n") + "\n"
}

// TestSituationsAreTrue runs random scenarios with faults. After every event, it compares the output of package explain
// with an independent oracle.
func TestSituationsAreTrue(t *testing.T) {
	runs := effort.Pick(20, 500, 2000)
	if testing.Short() {
		runs /= 10
	}
	const workers = 4
	told := make([][explain.NumKinds]int, workers)
	t.Run("runs", func(t *testing.T) {
		for w := range workers {
			t.Run(strconv.Itoa(w), func(t *testing.T) {
				t.Parallel()
				for i := w; i < runs && !t.Failed(); i += workers {
					p := generate(effort.Seed() + uint64(i))
					if err := p.play(t.TempDir(), &told[w]); err != nil {
						p.shrink(err, func(p *scenario) error { return p.play(t.TempDir(), new([explain.NumKinds]int)) })
						t.Fatalf("%v\nadd a description line and save it in testdata/truth:\n%s", err, p.text())
					}
				}
			})
		}
	})
	for _, p := range savedScenarios(t, "testdata/truth") {
		if err := p.play(t.TempDir(), &told[0]); err != nil {
			t.Error(err)
		}
	}
	for kind := explain.Nothing + 1; int(kind) < explain.NumKinds && runs >= 500; kind++ {
		n := 0
		for w := range told {
			n += told[w][kind]
		}
		if _, judged := checks[kind]; judged && n == 0 {
			t.Errorf("no run produced situation kind %d", kind)
		}
	}
}

// savedScenarios returns the scenarios in a directory, keyed by description. They are regressions or cases that random
// runs rarely reach.
func savedScenarios(t *testing.T, dir string) map[string]scenario {
	files, err := filepath.Glob(dir + "/*")
	if err != nil || len(files) == 0 {
		t.Fatal("no runs in", dir, err)
	}
	out := map[string]scenario{}
	for _, name := range files {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		lines := strings.Split(strings.TrimSpace(string(text)), "\n")
		p := scenario{lines: lines[2:]}
		if err := json.Unmarshal([]byte(lines[1]), &p.Config); err != nil {
			t.Fatal(name, err)
		}
		out[lines[0]] = p
	}
	return out
}

// TestSavedScenarios plays the scenarios in testdata/truth.
func TestSavedScenarios(t *testing.T) {
	for sentence, p := range savedScenarios(t, "testdata/truth") {
		t.Run(sentence, func(t *testing.T) {
			if err := p.play(t.TempDir(), new([explain.NumKinds]int)); err != nil {
				t.Error(err)
			}
		})
	}
}

// shrink removes every command that is not needed to reproduce the failure.
func (p *scenario) shrink(why error, play func(*scenario) error) {
	kind := func(err error) string {
		word, _, _ := strings.Cut(fmt.Sprint(err), ":")
		return word
	}
	for i := len(p.lines) - 1; i >= 0; i-- {
		less := scenario{p.Config, slices.Delete(slices.Clone(p.lines), i, i+1)}
		if err := play(&less); err != nil && kind(err) == kind(why) {
			p.lines = less.lines
		}
	}
}

// harness is a run under observation.
type harness struct {
	c      *cluster.Cluster
	events []*event.Event
	reader explain.Reader
	eye    oracle
	told   *[explain.NumKinds]int
	blind  bool // whether to skip checking situations
}

// play runs the scenario and returns the first mismatch.
func (p *scenario) play(dir string, told *[explain.NumKinds]int) (err error) {
	c, err := cluster.New(p.Config, dir)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, c.Close()) }()
	s := harness{c: c, eye: newOracle(), told: told}
	for _, line := range p.lines {
		if err := s.line(line); err != nil {
			return err
		}
	}
	return nil
}

func (s *harness) line(line string) error {
	if count, ok := strings.CutPrefix(line, "step "); ok {
		n, err := strconv.Atoi(count)
		for ; err == nil && n > 0; n-- {
			e := new(event.Event)
			if !s.c.Step(e) {
				break
			}
			err = s.after(e)
		}
		return err
	}
	lead := uint64(0)
	if l := s.c.View().Leader(); l != nil {
		lead = uint64(l.ID)
	}
	call, err := command.Parse(line, len(s.c.View().Members), lead)
	if err != nil || call.Command == nil {
		return nil // a name such as "leader" matches no member at this point
	}
	call.Resolve(s.c.View().Config.Timing.Tick)
	e := new(event.Event)
	if s.c.Do(*call.Command, e) != nil {
		return nil // a command that is invalid at this point has no effect
	}
	return s.after(e)
}

// after compares the situation after an event with the oracle and with the result of a new Reader.
func (s *harness) after(e *event.Event) error {
	if s.blind {
		return nil
	}
	s.events = append(s.events, e)
	v := s.c.View()
	s.eye.see(e, v)
	sc := explain.Instant{View: v, Now: v.At, Pos: e.ID, Paused: e.ID%3 == 0, Event: func(id uint64) *event.Event {
		if id == 0 || id > uint64(len(s.events)) {
			return nil
		}
		return s.events[id-1]
	}}
	m := s.reader.Read(&sc)
	seats := s.reader.Tally(&sc, &m)
	s.told[m.Kind]++
	if why := s.eye.check(&m, &seats); why != "" {
		return fmt.Errorf("situation %d: event %d at %v: %s\n%+v\n%+v", m.Kind, e.ID, e.At, why, m, seats)
	}
	if lost, found := s.reader.LostWrite(&sc); found {
		return fmt.Errorf("lost: event %d at %v: all rules for safety are on, yet a write is lost:\n%+v", e.ID, e.At, lost)
	}
	if e.ID%16 != 0 {
		return nil
	}
	var fresh explain.Reader
	other := fresh.Read(&sc)
	if fresh := fresh.Tally(&sc, &other); other != m || !reflect.DeepEqual(fresh, seats) {
		return fmt.Errorf("fresh: event %d at %v: the reused Reader returns\n%+v %+v\nbut a new Reader returns\n%+v %+v",
			e.ID, e.At, m, seats, other, fresh)
	}
	return nil
}

// paperRules are the rules of etcd that the Raft paper does not have.
var paperRules = []string{"prevote", "checkquorum", "lost-election", "noop", "timer-term", "vote-lease"}

// generate returns the scenario for a seed.
func generate(seed uint64) scenario {
	draw := clock.Rand(seed, 700, 0, 0, 0)
	p := scenario{Config: config.Config{Seed: seed, Nodes: int(3 + draw%7), Profile: config.ProfileNames()[draw>>8%2]}}
	if draw>>16%2 == 0 {
		p.Off = paperRules
	}
	if draw>>20%3 == 0 {
		p.Flags = config.Flags{SnapshotCount: 4, SnapshotCatchUpEntries: 2, WALSegmentBytes: 2000}
	}
	p.lines = append(p.lines, "step "+strconv.Itoa(int(100+draw>>24%600)))
	for i := range uint64(16) {
		draw := clock.Rand(seed, 701, 0, 0, i)
		p.lines = append(
			p.lines,
			fill(troubles, draw, uint64(p.Nodes)),
			"step "+strconv.Itoa(int(1<<(draw>>50%9)+draw>>40%20)),
		)
	}
	return p
}

// troubles are the command templates of random runs: %a and %b are members, %c is a client, %v a value.
var troubles = strings.Split(strings.TrimSpace(`
put x %v --by %c
put x %v --by %c --via %a
put y %v --by %c --via %b
put x %v --by %c
put y %v --via leader
del x --by %c
get x --by %c
get x --by %c --via %a
get x --by %c --via %a --serializable
get x --by %c --rev 2
get x --by %c --prefix --count-only
watch x --by %c --tag w%v
watch x --by %c --rev 1
client pause %c
client resume %c
client resume %c
txn put x %v
crash leader
crash %a
crash %a
poweroff %a
poweroff leader
restart all
restart all
restart %a
pause %a
pause leader
resume %a
resume %a
partition %a,%b
partition leader,%a
partition %a
isolate leader
cut %a->%b
cut leader->%a
cut %a->leader
drop %a->%b 50%
heal
heal
heal
campaign %a
campaign %b
align
move-leader %a
member add
member add --learner
start %n
start %n
member promote %n
member remove %a
member remove leader
compact now
hold %a->%b
release
dup %a
put x %v --lease 77`), "\n")

// fill picks a template and fills in its placeholders.
func fill(lines []string, draw, nodes uint64) string {
	member := func(x uint64) string { return "n" + strconv.Itoa(int(x%nodes+1)) }
	return strings.NewReplacer(
		"%a", member(draw>>8), "%b", member(draw>>8+1+draw>>16%(nodes-1)), "%c", "c"+strconv.Itoa(int(draw>>24%3+1)),
		"%v", strconv.Itoa(int(draw>>28%100)), "%n", "n"+strconv.Itoa(int(nodes+1+draw>>36%2)),
	).Replace(lines[draw%uint64(len(lines))])
}
