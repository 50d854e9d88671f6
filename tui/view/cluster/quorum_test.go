package cluster_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"etcdscope/cluster/state"
	"etcdscope/raft"
	"etcdscope/tui/bigtext"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
	"etcdscope/tui/view/cluster"
	"etcdscope/tui/view/viewtest"
)

// acked returns how many of the voters have acknowledged the leader's last entry.
func acked(leader *state.MemberView, voters []raft.ID) (n int) {
	for _, p := range leader.Raft.Progress {
		if p.Match >= leader.Raft.Last && slices.Contains(voters, p.ID) {
			n++
		}
	}
	return n
}

func TestJointTallies(t *testing.T) {
	r := start(t, steady+"member set n1,n2,n3 --via n2\nrun 5ms\nrun until applied(n2) == 4\nrun 1ms\nput a 1 --via n2")
	pattern, seen := regexp.MustCompile(`C-(new|old) .* (\d/\d)`), map[string]bool{}
	for range 40 {
		r.Script("run 1ms")
		in := r.Input()
		leader, text := in.View.Leader(), viewtest.Draw(t, cluster.New(), in, 120, 35).Trimmed()
		for _, row := range pattern.FindAllStringSubmatch(text, -1) {
			voters := leader.Raft.Conf.Voters
			if row[1] == "old" {
				voters = leader.Raft.Conf.VotersOutgoing
			}
			if want := fmt.Sprint(acked(leader, voters), "/", len(voters)); row[2] != want {
				t.Fatalf("C-%s counts %s, want %s:\n%s", row[1], row[2], want, text)
			}
			seen[row[1]+row[2]] = true
		}
	}
	if len(seen) < 4 {
		t.Errorf("only these tallies were drawn: %v", seen)
	}
}

// largeDigits holds the rows of the large digits of a count.
var largeDigits = map[string]int{
	"▄█ \n █ \n▀▀▀": 1, "▀▀█\n█▀▀\n▀▀▀": 2, "▀▀█\n ▀█\n▀▀▀": 3, "█ █\n▀▀█\n  ▀": 4, "█▀▀\n▀▀█\n▀▀▀": 5,
}

func TestProjectorDigits(t *testing.T) {
	r, seen := start(t, steady+"put a 1 --via n2\nrun until stable(n2) == 4"), map[int]bool{}
	for range 40 {
		r.Script("run 1ms")
		in := r.Input()
		in.Projector = true
		p := picture{T: t, f: viewtest.Draw(t, cluster.New(), in, 80, 17), in: in}
		leader := in.View.Leader()
		digit := func(x int) int { return largeDigits[p.text(frame.Rect{X: x, Y: 2, W: 3, H: 3})] }
		if got, want := digit(47), acked(leader, leader.Raft.Conf.Voters); got != want || digit(55) != 5 {
			t.Fatalf("the count is not %d/5:\n%s", want, p.f.Trimmed())
		}
		seen[digit(47)] = true
		for _, target := range in.Targets {
			switch m := in.View.Member(uint64(target.Member)); target.Kind {
			case view.Member:
				p.checkLargeCard(target.Rect, m)
			case view.Entry:
				if e, _ := m.Raft.Entry(target.Index); numbers(p.text(target.Rect))[0] != uint64(e.Term) ||
					strings.Contains(p.text(target.Rect), "✓") != (e.Index <= m.Raft.Commit && in.Connectivity.OnDisk(m, e.Index)) {
					t.Errorf("%+v is drawn as %q", target, p.text(target.Rect))
				}
			}
		}
	}
	if len(seen) < 3 {
		t.Errorf("only these counts were drawn: %v", seen)
	}
}

func (p *picture) checkLargeCard(r frame.Rect, m *state.MemberView) {
	want := picture{f: frame.New(r.W, r.H)}
	name := frame.Rect{W: bigtext.Large.Draw(want.f, 1, 0, frame.Style{}, fmt.Sprint("n", uint64(m.ID))), H: 3}
	got := p.text(frame.Rect{X: r.X, Y: r.Y, W: name.W, H: name.H})
	if got != want.text(name) || !slices.Equal(numbers(p.text(r.Row(1))), []uint64{uint64(m.Raft.Term)}) {
		p.Errorf("the card of n%d in term %d is\n%s", m.ID, m.Raft.Term, p.text(r))
	}
}
