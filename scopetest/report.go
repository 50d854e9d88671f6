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

// report fails the test if an invariant was violated, and logs the run if the test has failed.
func report(t testing.TB, s *session.Session) {
	reported := map[string]bool{}
	for _, v := range s.Violations() {
		if !reported[v.Name] {
			t.Errorf("scopetest: at event %d, %s", v.Event, i18n.ViolationWithInvariant(i18n.English, &v))
		}
		reported[v.Name] = true
	}
	if t.Failed() {
		t.Logf("scopetest: what happened, by the cluster's clock:\n%s\n%s", timeline(s), replay(s))
	}
}

// maxTimelineLines limits the timeline to its last lines.
const maxTimelineLines = 40

// timeline lists the test's commands, the elections and the lease expiries.
func timeline(s *session.Session) string {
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
	for _, l := range append(all[max(0, len(all)-maxTimelineLines):], line{s.Now(), "the test ends"}) {
		fmt.Fprintf(&b, "%10.1f s  %.200s\n", float64(l.at)/float64(clock.Second), l.text)
	}
	return b.String()
}

// maxLoggedCode is the length in bytes of the longest share code that is logged. Longer runs are saved to a file.
const maxLoggedCode = 2000

// replay returns instructions for viewing the run in etcdscope.
func replay(s *session.Session) string {
	how := "To replay it, run this in the etcdscope checkout (N goes back, v opens a member, V lists the views):\n" +
		"go run ./cmd/etcdscope "
	if s.HasExternalValues() {
		how = "The recording contains the keys and values that the test wrote, but no passwords or tokens.\n" + how
	}
	if code, err := s.ShareCode(); err == nil && len(code) <= maxLoggedCode {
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
