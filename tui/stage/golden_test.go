package stage

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	_ "github.com/cockroachdb/datadriven" // its flag -rewrite is shared by all test packages

	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// shot is a moment of a run that is kept as a picture: what is done, and what the run is about then.
type shot struct {
	name  string
	lines string // separated by semicolons
	kind  explain.Kind
	more  string // "run 20ms" and the like, behind the moment
	cue   *Cue
	reads bool // a lesson is read beside it
}

// reel is a run with its pictures.
type reel struct {
	seed  uint64
	off   string
	shots []shot
}

// reels are the first minute, and what a lesson shows later.
var reels = []reel{
	{14, "prevote checkquorum noop vote-lease", []shot{
		{name: "race", lines: "run 120ms", kind: explain.NoLeader},
		{name: "leads", kind: explain.Leading, more: "run 60ms"},
		{name: "down", lines: "crash leader", kind: explain.Crashed},
		{name: "next", kind: explain.NoLeader, more: "run 60ms"},
		{name: "votes", kind: explain.Campaign, more: "run 25ms"},
		{name: "won", kind: explain.Elected},
		{name: "why", kind: explain.Leading, cue: &Cue{Rights: true}},
		{name: "cut", lines: "restart n5; run 100ms; partition n4,n5", kind: explain.Partitioned},
		{name: "flying", lines: "run 20ms; put a 1 --via n4", kind: explain.CommitBlocked, more: "run 8ms"},
		{name: "stuck", lines: "run 30ms", kind: explain.CommitBlocked},
		{name: "others", kind: explain.Elected},
		{name: "second", lines: "run 100ms; put a 2 --via n3 --by c2", kind: explain.Replicating, more: "run 20ms"},
		{name: "safe", kind: explain.Committed},
		{name: "both", kind: explain.TwoLeaders},
		{name: "mend", lines: "heal", kind: explain.SteppedDown},
		{name: "stays", kind: explain.EntryReplaced},
		{name: "end", kind: explain.Leading, more: "run 60ms"},
	}},
	{8, "prevote checkquorum noop vote-lease", []shot{{name: "split", kind: explain.SplitVote}}},
	{14, "prevote checkquorum noop vote-lease", []shot{
		{name: "oldterm", kind: explain.PriorTermEntry, lines: "campaign n1; run 200ms; partition n1,n2; put x 1 --via n1; " +
			"run 60ms; crash n1; heal; campaign n2"},
	}},
	{14, "log-check-on-vote prevote checkquorum vote-lease", []shot{
		{name: "lost", kind: explain.LostWrite, lines: "campaign n1; run 200ms; partition n1,n2,n3; put x 1 --via n1; " +
			"run 200ms; crash n1; heal; campaign n4; run 200ms; restart n1; run 300ms"},
	}},
	{14, "", []shot{
		{name: "slowdisk", kind: explain.Replicating, lines: "campaign n1; run 200ms; slow-disk n1,n3 90ms; put x 1 --via n1"},
	}},
	{14, "", []shot{
		{name: "sees", kind: explain.WatchEvent, lines: "campaign n1; run 200ms; put seat free; run 100ms; " +
			"watch seat --by c3 --via n3 --tag door; run 50ms; put seat ana"},
		{name: "past", kind: explain.HistoricalRead, lines: "run 500ms; put seat ben; run 100ms; get seat --rev 3 --by c2"},
		{name: "late", kind: explain.WatchCompacted, lines: "run 500ms; compact 4; run 100ms; watch seat --rev 3 --by c4 --via n4"},
		{name: "still", kind: explain.Leading, lines: "run 500ms; unwatch door; watch seat --by c3 --tag again --via n2; " +
			"run 100ms"},
	}},
	{14, "", []shot{
		{name: "twohold", kind: explain.TwoLockHolders, lines: "campaign n1; run 200ms; lock desk --ttl 1; run 100ms; " +
			"lock desk --ttl 1 --by c2 --via n3; run 100ms; client pause c1"},
	}},
	{14, "", []shot{
		{name: "deadlock", kind: explain.Deadlock, lines: "campaign n1; run 200ms; lock desk; lock till --by c2; " +
			"run 100ms; lock till; lock desk --by c2"},
	}},
	{14, "", []shot{ // client 1 writes with a lock that it has lost: no member shows seat=ana
		{name: "fenced", reads: true, kind: explain.Leading, lines: "campaign n1; run 200ms; lock desk --ttl 1 --tag a; " +
			"run 100ms; client pause c1; run 3s; put seat ben --by c2; run 100ms; client resume c1; " +
			"put seat ana --lock a; run 1s"},
	}},
	{14, "", []shot{ // as above, but outside of a lesson: the logs show an entry that changed nothing
		{name: "refused", kind: explain.Leading, lines: "campaign n1; run 200ms; put seat ben; run 100ms; " +
			"txn if value(seat) = free then put seat ana; run 1s"},
		{name: "held", kind: explain.Leading, lines: "hold n1->n3 append; put seat eve; run 1s"},
	}},
	{14, "", []shot{ // whether it changes anything is not known yet
		{name: "condition", reads: true, kind: explain.Replicating, lines: "campaign n1; run 200ms; put seat ana; run 300ms; " +
			"txn if value(seat) = free then put seat ben --by c2 --via n2"},
		{name: "nomatch", reads: true, kind: explain.CompareFailed},
	}},
	{14, "", []shot{ // the key is gone from all members; of the clients at n2 not all have room
		{name: "ended", reads: true, kind: explain.LeaseExpired, lines: "campaign n1; run 200ms; watch taxi --by c2 --via n2; " +
			"lease grant 3 --tag l; run 100ms; put taxi tom --lease l --by c4; run 500ms"},
		{name: "gone", reads: true, kind: explain.WatchEvent, lines: "watch taxi --by c3 --via n2; client pause c3; " +
			"watch taxi --by c4 --via n2; watch taxi --by c5 --via n2; watch taxi --by c6 --via n2; " +
			"watch taxi --by c7 --via n2; watch taxi --by c8 --via n2"},
	}},
	{14, "", []shot{
		{
			name: "removed", kind: explain.MemberRemoved, more: "run 50ms; restart n3; run 5ms",
			lines: "campaign n1; run 200ms; crash n3; run 10ms; member remove n3",
		},
	}},
	{14, "", []shot{
		{
			name: "wiped", kind: explain.AlreadyBootstrapped,
			lines: "campaign n1; run 200ms; put seat ana; run 100ms; crash n3; wipe n3; run 100ms; restart n3",
		},
	}},
	{14, "", []shot{
		{name: "stranger", kind: explain.ClusterIDMismatch, lines: "campaign n1; run 200ms; put seat ana; run 100ms; crash n3; " +
			"wipe n3; run 100ms; restart n3 --token other; run 400ms"},
	}},
	{14, "", []shot{
		{name: "memory", kind: explain.InvariantViolated, more: "run 15ms", lines: "campaign n1; run 200ms; rule fsync off; " +
			"put x 1 --via n1"},
	}},
}

// looks are the sizes, languages and themes in which a shot is kept.
var looks = []struct {
	name, theme string
	w, h        int
	lang        i18n.Lang
	ascii       bool
	only        string // shots, "" is all
}{
	{name: "80x24", theme: "dark", w: 80, h: 24},
	{name: "120x40", theme: "dark", w: 120, h: 40},
	{
		name: "zh", theme: "dark", w: 120, h: 40, lang: i18n.Chinese,
		only: "leads votes cut stuck stays sees twohold late slowdisk",
	},
	{name: "ascii", theme: "dark", w: 80, h: 24, ascii: true, only: "leads won cut stuck both stays memory"},
	{name: "mono", theme: "mono", w: 80, h: 24, only: "leads won cut stuck both stays"},
}

// TestPictures keeps the decisive moments as text, made by real runs. Renew them with go test ./tui/stage -rewrite,
// and read the difference.
func TestPictures(t *testing.T) {
	for _, r := range reels {
		s := begin(t, r.seed, 5, strings.Fields(r.off)...)
		for i := range r.shots {
			x := &r.shots[i]
			x.lead(t, s)
			for _, l := range looks {
				if l.only != "" && !strings.Contains(" "+l.only+" ", " "+x.name+" ") {
					continue
				}
				sc := scene(s, l.theme, l.ascii, l.lang)
				sc.Cue, sc.Reads = x.cue, x.reads
				f, p := frame.New(l.w, l.h), &Stage{}
				p.Draw(f, f.Bounds(), sc)
				keep(t, x.name+"_"+l.name, f.Trimmed())
			}
		}
	}
}

// lead brings the run to the moment.
func (x *shot) lead(t *testing.T, s *session.Session) {
	t.Helper()
	do(t, s, x.lines)
	s.SetDetail(event.LevelBytes)
	var p Stage
	for range 20_000 {
		sc := scene(s, "dark", false, i18n.English)
		if p.Look(sc).Kind == x.kind {
			do(t, s, x.more)
			return
		}
		if err := s.Forward(1); err != nil {
			t.Fatal(err)
		}
	}
	t.Fatalf("the run never comes to %s", x.name)
}

func do(t *testing.T, s *session.Session, lines string) {
	t.Helper()
	for line := range strings.SplitSeq(lines, ";") {
		if _, err := s.Exec(strings.TrimSpace(line)); err != nil {
			t.Fatal(fmt.Errorf("%s: %w", line, err))
		}
	}
}

// keep compares a picture with testdata.
func keep(t *testing.T, name, got string) {
	t.Helper()
	path := filepath.Join("testdata", name+".txt")
	if flag.Lookup("rewrite").Value.String() == "true" {
		if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if string(want) != got {
		t.Errorf("%s differs; look at it, then rerun with -rewrite.\nwant:\n%s\ngot:\n%s", path, want, got)
	}
}
