package raft_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"etcdscope/cluster/config/rule"
	"etcdscope/raft"
)

// switches lists the rules of package raft that can be disabled.
var switches = rule.All[raft.Switches]()

// scenario is a testdata script that violates invariants with some rules disabled, and none with them enabled. Its
// header lists those rules (by default, the file name) and the expected violations. Lines prefixed with "on:" or "off:"
// run only in that mode.
type scenario struct {
	name   string
	off    []string
	breaks []string
	lines  []string
}

func readScenario(t *testing.T, folder, name string) scenario {
	text, err := os.ReadFile(filepath.Join("testdata", folder, name))
	if err != nil {
		t.Fatal(err)
	}
	s := scenario{name: name}
	if folder == "switches" {
		s.off = []string{name}
	}
	for _, line := range strings.Split(string(text), "\n") {
		word, rest, _ := strings.Cut(line, " ")
		switch word {
		case "#", "":
		case "off":
			s.off = strings.Fields(rest)
		case "breaks":
			s.breaks = strings.Fields(rest)
		default:
			s.lines = append(s.lines, line)
		}
	}
	return s
}

// play runs the script with its rules disabled or enabled.
func (s *scenario) play(off bool) *env {
	e, only, never := newEnv(), "on:", "off:"
	if off {
		e.off, only, never = s.off, never, only
	}
	for _, line := range s.lines {
		if strings.HasPrefix(line, never) {
			continue
		}
		for _, command := range strings.Split(strings.TrimPrefix(line, only), ";") {
			if args := strings.Fields(command); len(args) > 0 {
				e.run(args)
			}
		}
	}
	return e
}

// test checks that the script violates the wanted invariants with its rules disabled, and none with them enabled.
func (s *scenario) test(t *testing.T, want []string) {
	if len(want) == 0 {
		t.Fatal("the script lists no expected violation")
	}
	if e := s.play(false); len(e.checker.violations) > 0 {
		t.Errorf("with everything on: %s\n%s", strings.Join(e.checker.violations, "\n"), e.tail())
	}
	e := s.play(true)
	for _, invariant := range want {
		if !slices.Contains(e.checker.violatedNames(), invariant) {
			t.Errorf("with %v disabled, want a violation of %s, got %q\n%s", s.off, invariant, e.checker.violations, e.tail())
		}
	}
}

// TestSwitches runs the script in testdata/switches for every rule that can be disabled.
func TestSwitches(t *testing.T) {
	for _, s := range switches {
		t.Run(s.Name, func(t *testing.T) {
			script := readScenario(t, "switches", s.Name)
			script.test(t, script.breaks)
		})
	}
	files, err := os.ReadDir("testdata/switches")
	if err != nil || len(files) != len(switches) {
		t.Errorf("%d scripts for %d rules, %v", len(files), len(switches), err)
	}
}

// TestSchedules runs the scripts in testdata/schedules, which involve several rules, the configuration or the driver.
func TestSchedules(t *testing.T) {
	files, err := os.ReadDir("testdata/schedules")
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		t.Run(file.Name(), func(t *testing.T) {
			script := readScenario(t, "schedules", file.Name())
			script.test(t, script.breaks)
		})
	}
}

// tail returns the last lines of output.
func (e *env) tail() string {
	lines := strings.Split(e.out.String(), "\n")
	return strings.Join(lines[max(0, len(lines)-12):], "\n")
}

// expect implements the command "expect ID|all FIELD =|<|> VALUE", which asserts progress or cost rather than safety.
func (e *env) expect(args []string) {
	got := ""
	if args[0] == "all" {
		got = strconv.Itoa(e.counts[args[1]])
		if args[1] == "flight" {
			got = strconv.Itoa(len(e.flight))
		}
	} else {
		v := e.member(numbers(args[:1])[0]).node.View()
		got = map[string]string{
			"role": v.Role.String(), "term": fmt.Sprint(v.Term), "vote": fmt.Sprint(v.Vote), "lead": fmt.Sprint(v.Lead),
			"commit": fmt.Sprint(v.Commit), "applied": fmt.Sprint(v.Applied), "last": fmt.Sprint(v.Last),
			"voters": fmt.Sprint(len(v.Conf.Voters)),
		}[args[1]]
	}
	have, _ := strconv.Atoi(got)
	limit, _ := strconv.Atoi(args[3])
	holds := args[2] == "=" && got == args[3] || args[2] == "<" && have < limit || args[2] == ">" && have > limit
	if !holds {
		e.checker.violatef("Expectation", "%s, but it is %s", strings.Join(args, " "), got)
	}
}

// count updates the message statistics that expect can query.
func (e *env) count(m raft.Message) {
	e.counts["messages"]++
	e.counts["entries"] += len(m.Entries)
	e.counts[m.Type.String()]++
}

// ticks ticks every member count times, delivering all messages after each tick.
func (e *env) ticks(count int) {
	for range count {
		for _, m := range e.members {
			if !m.down {
				m.node.Tick()
			}
		}
		e.settle()
		e.stabilize(nil)
	}
}

// keep drops all messages except those on one link.
func (e *env) keep(link string) {
	from, to, _ := parseLink(link)
	e.flight = slices.DeleteFunc(e.flight, func(m raft.Message) bool { return m.From != from || m.To != to })
}
