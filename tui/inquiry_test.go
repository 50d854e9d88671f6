package tui

import (
	"strings"
	"testing"

	"etcdscope/lessons/explain/whatif"
)

// delayed returns a user whose cluster has had no leader since its links became slow.
func delayed(t *testing.T) *user {
	s := sandbox(t, 140, 40)
	for _, line := range []string{"run 600ms", "slow-disk n1 12ms", "delay any->any 400ms", "run 2s"} {
		s.m.exec.run(line)
	}
	s.m.clock.endPlayback()
	return s
}

func TestWhyProvesItsCause(t *testing.T) {
	s := delayed(t).press("w")
	if text := s.text(); !strings.Contains(text, "Replaying the run without each fault") {
		t.Fatalf("no progress is shown:\n%s", text)
	}
	s.m.background.finish()
	finding := s.m.explanation().inquiry.Finding()
	if len(finding.Faults) != 1 || finding.Faults[0].Text != "delay any->any 400ms" {
		t.Fatalf("got the finding %+v", finding)
	}
	s.m.dirty = true
	if text := s.text(); !strings.Contains(text, "The cause is") || !strings.Contains(text, "To recover: heal.") {
		t.Errorf("the cause or the remedy is not shown:\n%s", text)
	}
	s.press("t")
	if !s.m.hasTwin() || s.m.twinRun.Right().View().LeaderID() != uint64(finding.Outcome.Member) {
		t.Errorf("the twin does not show the outcome %+v:\n%s", finding.Outcome, s.text())
	}
}

func TestEscCutsTheSearchShort(t *testing.T) {
	s := delayed(t).press("w")
	s.m.background.step()
	e := s.press("esc").m.explanation()
	if e == nil || s.m.background.busy() || e.inquiry.Finding().Verdict != whatif.Unknown ||
		!strings.Contains(s.text(), "The search was cut short") {
		t.Fatalf("esc did not stop the search and say so:\n%s", s.text())
	}
	if s.press("esc").m.explanation() != nil {
		t.Error("a second esc did not close the explanation")
	}
	if s.press("w", "space").m.background.busy() {
		t.Error("the search goes on after the explanation was closed")
	}
}

func TestBannerAdviceIsTried(t *testing.T) {
	s := sandbox(t, 140, 40)
	for _, step := range []struct {
		lines []string
		want  string
	}{
		{[]string{"run 600ms", "crash n2 n3 n4", "run 2s"}, "to recover."},
		{[]string{"wipe n2 n3 n4", "restart n2 n3 n4", "run 2s"}, "--force-new-cluster"},
	} {
		for _, line := range step.lines {
			s.m.exec.run(line)
		}
		s.m.clock.endPlayback()
		if s.m.dirty = true; !strings.Contains(s.text(), step.want) {
			t.Errorf("after %q, the banner lacks %q:\n%s", step.lines, step.want, s.text())
		}
	}
}

func TestPastViolationIsDated(t *testing.T) {
	s := sandbox(t, 140, 40)
	for _, line := range []string{"run 600ms", "rule fsync off", "put a 1", "run 1s"} {
		s.m.exec.run(line)
	}
	if text := s.press("!").text(); !strings.Contains(text, "At 6") {
		t.Errorf("the violation is not dated:\n%s", text)
	}
}
