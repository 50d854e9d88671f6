// Package viewtest provides helpers for testing views against the state of real runs.
package viewtest

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/fuzz"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/theme"
	"etcdscope/tui/view"
)

// Run is a session that is closed when the test ends.
type Run struct {
	*session.Session
	t      testing.TB
	reader explain.Reader
}

// Start creates a cluster and executes a script in it.
func Start(t testing.TB, c config.Config, script string) *Run {
	t.Helper()
	s, err := session.New(c, session.Options{NoCheck: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = s.Close() })
	r := &Run{Session: s, t: t}
	r.Script(script)
	return r
}

// Script executes commands, one per line, and fails the test if one is rejected.
func (r *Run) Script(script string) {
	r.t.Helper()
	for line := range strings.Lines(script) {
		if line = strings.TrimSpace(line); line == "" || line[0] == '#' {
			continue
		}
		if _, err := r.Exec(line); err != nil {
			r.t.Fatalf("%s: %v", line, err)
		}
	}
}

// PutKeys writes n keys with a long common prefix. The cluster must have a leader.
func (r *Run) PutKeys(n int) {
	r.t.Helper()
	const perTxn = 50
	for first := 0; first < n; first += perTxn {
		var puts []string
		for i := first; i < min(n, first+perTxn); i++ {
			puts = append(puts, fmt.Sprintf("put /registry/pods/default/web-%05d v%d", i, i))
		}
		r.Script("txn then " + strings.Join(puts, "; ") + "\nrun 5ms")
	}
	r.Script("run 300ms")
}

var dark, _ = theme.Named("dark")

// Input returns the current position of the run as a view sees it: paused, in English and in the dark theme.
func (r *Run) Input() *view.Input {
	th := dark
	in := &view.Input{
		Instant: explain.Instant{View: r.View(), Now: r.Now(), Pos: r.Pos(), Event: r.Event, Paused: true},
		End:     r.End(), Oldest: r.Oldest(), Theme: &th,
	}
	in.UpdateSituation(&r.reader)
	return in
}

// awkward lists keys that are hard to display, quoted for the command language. In every second run, these keys replace
// the keys that the fuzzer generates. All begin with the fuzzer's prefix "k", so that range requests still match them.
var awkward = []string{
	"k/registry/services/endpoints/kube-system/kube-dns", "k/配置/数据库/主节点", `k\x00\x1b[2J\xff`,
	"k/services/web/1", "'k with spaces'", "k/services/web/2",
}

var (
	fuzzKey   = regexp.MustCompile(`\bk\d\b`)
	fuzzValue = regexp.MustCompile(`\bv\d*7\b`)
)

// RunRandom executes the fuzzer's runs for seeds 1 to runs. The runs have 1 to 9 members, faults of every kind, and
// long, binary and Chinese keys. At many positions, including rewound ones, RunRandom calls check with an input in a
// random language and the view size for a terminal of 80x24 to 200x60 cells. Each run is a subtest named after its
// seed.
func RunRandom(t *testing.T, runs int, check func(t *testing.T, in *view.Input, w, h int)) {
	t.Helper()
	for seed := 1; seed <= runs; seed++ {
		t.Run("seed="+strconv.Itoa(seed), func(t *testing.T) {
			plan := fuzz.Generate(uint64(seed), fuzz.Profile(1+seed/2%2), 1+(seed*4)%config.MaxNodes)
			r := Start(t, plan.Config, "")
			for i, line := range plan.Lines {
				r.play(line, seed%2 == 1)
				r.sample(t, uint64(seed)<<20|uint64(i), check)
			}
		})
	}
}

// play executes a generated command line. As in the fuzzer, commands that are invalid in the current state are ignored.
func (r *Run) play(line string, awkwardKeys bool) {
	if strings.HasPrefix(line, "snapshot") || strings.HasPrefix(line, "export") {
		return // these commands would write files
	}
	if flights := r.View().InFlight; len(flights) > 0 {
		line = strings.ReplaceAll(line, "#?", fmt.Sprint("#", flights[len(flights)-1].ID))
	}
	if awkwardKeys {
		line = fuzzKey.ReplaceAllStringFunc(line, func(k string) string { return awkward[int(k[1]-'0')%len(awkward)] })
		line = fuzzValue.ReplaceAllString(line, "${0}-10.0.0.7:2379,健康")
	}
	_, _ = r.Exec(line)
}

// sample calls check at the current position or, occasionally, at a slightly earlier one.
func (r *Run) sample(t *testing.T, seed uint64, check func(t *testing.T, in *view.Input, w, h int)) {
	bits := (seed + 1) * 0x9e3779b97f4a7c15 >> 16
	pick := func(n int) int {
		v := bits % uint64(n)
		bits /= uint64(n)
		return int(v)
	}
	sizes := [][2]int{{80, 19}, {120, 35}, {200, 55}, {80 + pick(121), 19 + pick(37)}}
	size, lang, back := sizes[pick(len(sizes))], i18n.Lang(pick(2)), uint64(1+pick(40))
	if end := r.Pos(); pick(8) == 0 && end > back && r.Seek(end-back) == nil {
		defer func() { _ = r.Seek(end) }()
	}
	in := r.Input()
	in.Lang = lang
	check(t, in, size[0], size[1])
	if t.Failed() {
		t.Fatalf("at event %d, %dx%d", in.Pos, size[0], size[1])
	}
}
