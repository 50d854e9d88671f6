package plain

import (
	"strings"
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/lessons"
)

// TestUnusualFaultsAreDescribedTruly checks the answer to the last commands, after "|", of sequences that once got an
// untrue or misleading one. Each starts with five members, of which n3 leads.
func TestUnusualFaultsAreDescribedTruly(t *testing.T) {
	const (
		slow  = "slow-disk n1 n2 n4 5s; put a 2; "
		held  = "hold n3->n1; hold n3->n2; drop n3->n4 100%; put a 2; "
		cut   = "cut n1->n3; cut n2->n3; cut n4->n3; put a 2; run 3s"
		clock = "clock n1 n2 n4 n5 0; "
		quota = "flag quota-backend-bytes 1; put a 2"
	)
	for _, c := range []struct{ lines, want, never string }{
		{slow + "run 2s | why not", "To recover: repair slow-disk n1", "force-new-cluster"},
		{slow + "run 2s; repair slow-disk n1; repair slow-disk n2; repair slow-disk n4 | why not", "Left alone", "force-new"},
		{"slow-disk n1 n2 n4 50s; put a 2; run 2s | why not", "then restart n1 n2 n4.", "force-new-cluster"},
		{slow + "run 6s | why not", "No member can get 3 votes now.", "random timeouts"},
		{"disk fsync-error n3; pause n1 n2; put a 2; run 2s | why", "Persisted on n4 and n5.", "Unreachable"},
		{held + "run 100ms | why", "Persisted on n3 and n5.", "No replicas"},
		{held + "run 2s | why", "will never take effect", "may or may not"},
		{cut + " | why not", "could not reach each other", "took too long"},
		{cut + " | follow", "a new leader is elected", "n3 learns"},
		{"crash n1 n2 n3; wipe n1 n2; run 2s | why not", "n1 and n2 still cannot start", "force-new-cluster"},
		{"pause n3; crash n2; run 1s | mend", "n2", "network has healed"},
		{quota + "; run 500ms | mend", "No link is faulty", "network has healed"},
		{quota + " | run 500ms", "flag quota-backend-bytes 2147483648, then alarm disarm", "compact"},
		{clock + "| crash n3", "the clocks have stopped", "timers are running"},
		{clock + "crash n3; run 3s | why", `It takes "clock`, "expires in"},
		{clock + "crash n3; run 3s; put a 2; run 500ms | why", "proposal was lost", "root cause"},
		{"crash n1; member remove n1; run 1s | status", "Leader: n3.", "Down"},
		{"isolate n5; crash n1; run 100ms | status", "Connected: n2, n3 and n4.", "Connected: n1"},
		{"clock n3 0; partition n3,n1 / n2,n4,n5; run 2s | status", "Leader of term 1: n3.", "Leader: "},
		{"| cut n1->n3", "n1", "Type cut"},
	} {
		t.Run(c.lines, func(t *testing.T) {
			_, question, _ := strings.Cut(c.lines, "| ")
			split := strings.NewReplacer("; | ", "\n", " | ", "\n", "; ", "\n")
			input := split.Replace("play; run 1s; put a 1; run 200ms; " + c.lines)
			all := transcript(t, Options{Config: config.Config{Seed: 1, Nodes: 5}}, input)
			answer := all[strings.LastIndex(all, "> "+question+"\n")+len("> "+question):]
			if !strings.Contains(answer, c.want) || strings.Contains(answer, c.never) {
				t.Errorf("want %q and no %q in the answer:%s", c.want, c.never, answer)
			}
		})
	}
}

// TestUnlockInALesson plays a lesson with a command that starts an operation but is not a request.
func TestUnlockInALesson(t *testing.T) {
	l, _ := lessons.Find("lock-queue")
	if out := converse(t, Options{Lesson: l}, typed(l)...); !strings.Contains(out, "unlock") {
		t.Errorf("the lesson does not get to unlock:\n%s", out)
	}
}
