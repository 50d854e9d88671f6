package scopetest

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
)

// judge says which promises were broken, and tells the run of a test that has failed.
func judge(t testing.TB, s *session.Session) {
	told := map[string]bool{}
	for _, v := range s.Violations() {
		if !told[v.Name] {
			t.Errorf("scopetest: at event %d, %s", v.Event, i18n.ViolationWithInvariant(i18n.English, &v))
		}
		told[v.Name] = true
	}
	if t.Failed() {
		t.Logf("scopetest: what happened, by the cluster's clock:\n%s\n%s", story(s), replay(s))
	}
}

// mostTold is how many lines of a story are told: the last ones.
const mostTold = 40

// story is what the test did to the cluster, who led, and what became of leases.
func story(s *session.Session) string {
	type line struct {
		at   clock.Time
		text string
	}
	var all []line
	for _, e := range s.CommandEvents() {
		if !e.Command().External() {
			all = append(all, line{e.At, e.CommandLine()})
		}
	}
	for _, m := range s.Marks() {
		if e := s.Event(m.Event); m.Kind == "election" && e != nil {
			all = append(all, line{m.At, i18n.Member(e.Member) + " is elected, and gives every lease its whole time again"})
		}
	}
	for _, x := range s.Expiries() {
		all = append(all, line{x.At, fmt.Sprintf("a lease of %d s runs out, and its keys are deleted: %q", x.TTL, x.Keys)})
	}
	slices.SortStableFunc(all, func(a, b line) int { return cmp.Compare(a.at, b.at) })
	if leader := s.View().Leader(); leader != nil {
		for _, l := range leader.LeaseList(s.Now()) {
			all = append(all, line{s.Now(), fmt.Sprintf("a lease of %d s has %d s left: %q", l.TTL, l.Remaining, l.Keys)})
		}
	}
	var b strings.Builder
	for _, l := range append(all[max(0, len(all)-mostTold):], line{s.Now(), "the test ends"}) {
		fmt.Fprintf(&b, "%10.1f s  %.200s\n", float64(l.at)/float64(clock.Second), l.text)
	}
	return b.String()
}

// longestLogged is the longest share code that is logged, in bytes. A longer run goes into a file.
const longestLogged = 2000

// replay says how to see the run on the screen.
func replay(s *session.Session) string {
	const how = "To see it, type this in the checkout of etcdscope; N goes back, v looks inside, V chooses a pane:\n" +
		"go run ./cmd/etcdscope "
	if code, err := s.ShareCode(); err == nil && len(code) <= longestLogged {
		return how + "open " + code
	}
	file, err := os.CreateTemp("", "scopetest-*.json")
	if err != nil {
		return "The run could not be kept: " + explain(err)
	}
	if err = errors.Join(s.Save(file), file.Close()); err != nil {
		return "The run could not be kept: " + explain(errors.Join(err, os.Remove(file.Name())))
	}
	return how + "play " + file.Name()
}
