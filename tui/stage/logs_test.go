package stage

import (
	"strings"
	"testing"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
)

// TestAnEmptyDiskHoldsNothing: a member that is down keeps its newest write on its disk, until the disk is exchanged.
func TestAnEmptyDiskHoldsNothing(t *testing.T) {
	s := begin(t, 14, 3)
	for _, line := range []string{"campaign n1", "run 200ms", "put seat ana", "run 200ms", "crash n2 n3", "wipe n2"} {
		if _, err := s.Exec(line); err != nil {
			t.Fatal(line, err)
		}
	}
	p, sc := &Stage{}, scene(s, theme.Names()[0], false, i18n.English)
	for i, want := range []bool{true, false, true} {
		if _, got := p.newest(sc, sc.View.Members[i]); got != want {
			t.Errorf("n%d holds a write: %v, want %v", i+1, got, want)
		}
	}
}

// TestLogsNameTheLeadersTerm: to see which entries are old, a viewer needs the leader's term, also where the logs are
// long, and a sign that there are older entries. Members that are down cannot help to commit.
func TestLogsNameTheLeadersTerm(t *testing.T) {
	s := begin(t, 14, 5)
	do(t, s, "campaign n1; run 200ms; put seat ana; run 200ms; crash n3; partition n1,n2,n3,n4 / n5; run 50ms")
	for _, want := range []string{"3 of 5 can commit", "n1 ~ seat=ana"} {
		f, sc := frame.New(80, 24), scene(s, "dark", true, i18n.English)
		sc.Picture = Logs
		new(Stage).Draw(f, f.Bounds(), sc)
		if text := f.Trimmed(); !strings.Contains(text, "leads term 1") || !strings.Contains(text, want) {
			t.Errorf("it does not say %q and the leader's term:\n%s", want, text)
		}
		for range 12 {
			do(t, s, "put seat ana; run 100ms")
		}
	}
}

// TestHistoryHasAHeadlineOfItsOwn: the changes do not show the members that other headlines speak of.
func TestHistoryHasAHeadlineOfItsOwn(t *testing.T) {
	s := begin(t, 14, 3)
	do(t, s, "campaign n1; run 200ms; put seat ana; run 2000ms")
	sc := scene(s, "dark", false, i18n.English)
	sc.Picture = History
	for _, want := range []i18n.Narration{
		{Name: "seat=ana", Headline: "IS SET", Text: "That is the newest change, revision 2."},
		{Name: "seat", Headline: "IS DELETED", Text: "That is the newest change, revision 3."},
	} {
		f, p := frame.New(80, 24), &Stage{}
		p.Draw(f, f.Bounds(), sc)
		if got := p.Says(sc); got != want {
			t.Errorf("the headline is %v, want %v", got, want)
		}
		do(t, s, "del seat; run 2000ms")
		sc = scene(s, "dark", false, i18n.English)
		sc.Picture = History
	}
}

// TestEveryLogHasItsRow: in the picture of logs each member has a row that the mouse finds, with its newest write, for
// one to nine members in every size; and what is left out is announced.
func TestEveryLogHasItsRow(t *testing.T) {
	for n := 1; n <= 9; n++ {
		s := begin(t, 14, n)
		do(t, s, "campaign n1; run 500ms")
		for _, value := range []string{"ana", "ben", "eva", "ida", "kim", "leo", "mia", "tom"} {
			do(t, s, "put seat "+value+"; run 200ms")
		}
		for _, size := range [][2]int{{60, 20}, {80, 24}, {120, 40}, {200, 60}} {
			for _, ascii := range []bool{false, true} {
				f, sc := frame.New(size[0], size[1]), scene(s, "dark", ascii, i18n.English)
				sc.Picture = Logs
				new(Stage).Draw(f, f.Bounds(), sc)
				rows := map[int]bool{}
				for y := range size[1] {
					if hit, ok := f.HitAt(5, y); ok && hit.ID == RegionMember {
						rows[hit.N] = true
					}
				}
				text := f.Trimmed()
				all := strings.Contains(text, "seat=ana") || strings.Contains(text, "~")
				if len(rows) != n || ascii && (strings.Count(text, "seat=tom") < n || !all) {
					t.Errorf("%d of %d logs have a row in %v (ASCII: %v):\n%s", len(rows), n, size, ascii, text)
				}
			}
		}
	}
}
