package sequence

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	_ "github.com/cockroachdb/datadriven" // defines -rewrite

	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
	"etcdscope/scopetest/effort"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
	"etcdscope/tui/view/viewtest"
)

const partition = `run 1s
rule checkquorum off
partition n1 / n2,n3
put /app/color red --via n1
run 600ms
put /app/color blue --via n3 --by c2
run 200ms
heal
run 400ms`

// ledByN1 starts a cluster whose first leader is n1.
func ledByN1(t testing.TB, members int, script string) *viewtest.Run {
	t.Helper()
	return viewtest.Start(t, config.Config{Nodes: members, Seed: 7}, "campaign n1\n"+script)
}

func TestGolden(t *testing.T) {
	viewtest.Golden(t, "partition", viewtest.Draw(t, New(), ledByN1(t, 3, partition).Input(), 120, 55))
}

func TestBeforeTheFirstEvent(t *testing.T) {
	text := viewtest.Draw(t, New(), viewtest.Start(t, config.Config{Nodes: 3}, "").Input(), 120, 35).Plain()
	if !strings.Contains(text, "n3 follower") || !strings.Contains(text, "Press space") {
		t.Errorf("got:\n%s", text)
	}
}

func TestPictureMatchesHistory(t *testing.T) {
	folded, all := New(), New() // shared by the runs, so that each one replaces the history
	all.diagram.all = true
	viewtest.RunRandom(t, effort.Pick(3, 12, 100), func(t *testing.T, in *view.Input, w, h int) {
		v := folded
		if in.Pos%3 == 0 {
			v = all
		}
		viewtest.Draw(t, v, in, 38+w%11, 1+h%26)
		f := viewtest.Draw(t, v, in, w, h)
		cols := newColumns(f.Bounds(), max(len(in.View.Members), v.diagram.members), in)
		checkWindow(t, f, v, in)
		for _, target := range in.Targets {
			if target.Kind == view.Message {
				checkMessage(t, f, &cols, in, target)
			} else if target.Kind == view.Member && (!target.Rect.Contains(cols.x(target.Member), 0) ||
				!strings.Contains(f.PlainText(target.Rect), "n"+num(target.Member))) {
				t.Errorf("the name of n%d is not above its lifeline:\n%s", target.Member, f.Trimmed())
			}
		}
		if now := v.diagram.currentRow(in.Pos); now >= 0 {
			for _, m := range in.View.Members {
				if got := v.diagram.rows[now].roles.Of(m.ID); got != roleOf(m) {
					t.Errorf("the lifeline of n%d has role %d, want %d", m.ID, got, roleOf(m))
				}
			}
			checkWalls(t, in, &v.diagram.rows[now])
		}
	})
}

// checkWalls checks that every link that crosses a drawn partition is cut.
func checkWalls(t *testing.T, in *view.Input, r *row) {
	t.Helper()
	n := raft.ID(r.roles.Len())
	for gap := raft.ID(1); gap < n; gap++ {
		for left := raft.ID(1); left <= gap && r.walls>>gap&1 == 1; left++ {
			for right := gap + 1; right <= n; right++ {
				if !in.View.Links.At(left, right).Cut || !in.View.Links.At(right, left).Cut {
					t.Errorf("there is a wall after n%d, but n%d and n%d are connected", gap, left, right)
				}
			}
		}
	}
}

func roleOf(m *state.MemberView) event.MemberRole {
	switch {
	case m.DownReason == state.DownNotStarted:
		return event.RoleNone
	case !m.Up:
		return event.RoleDown
	case m.Paused:
		return event.RolePaused
	case m.Raft.Role == raft.Follower && slices.Contains(m.Raft.Conf.Learners, m.ID):
		return event.RoleLearner
	}
	return map[raft.Role]event.MemberRole{
		raft.Follower: event.RoleFollower, raft.PreCandidate: event.RolePreCandidate,
		raft.Candidate: event.RoleCandidate, raft.Leader: event.RoleLeader,
	}[m.Raft.Role]
}

// checkWindow checks that the present is visible and that the other rows are counted.
func checkWindow(t *testing.T, f *frame.Frame, v *View, in *view.Input) {
	t.Helper()
	if now := v.diagram.currentRow(in.Pos); now >= 0 && !slices.Contains(v.shown, now) {
		t.Errorf("row %d is not among %v", now, v.shown)
	}
	total := len(v.shown)
	for _, count := range regexp.MustCompile(`[↑↓] (\d+)`).FindAllStringSubmatch(f.Plain(), -1) {
		var n int
		_, _ = fmt.Sscan(count[1], &n)
		total += n
	}
	if total != len(v.diagram.rows) {
		t.Errorf("%d of %d rows are shown or counted:\n%s", total, len(v.diagram.rows), f.Trimmed())
	}
}

// findMessage searches the history for a message and for the event in which it arrived or was lost.
func findMessage(in *view.Input, s view.Selection) (m *transport.Message, end *event.Event) {
	for id := s.Event; id <= in.End && end == nil; id++ {
		e := in.Event(id)
		if i := slices.IndexFunc(e.Sent, func(m *transport.Message) bool { return m.ID == s.Message }); i >= 0 {
			m = e.Sent[i]
		}
		if e.Msg != nil && e.Msg.ID == s.Message {
			m, end = e.Msg, e
		}
	}
	return m, end
}

var labelNumber = regexp.MustCompile(`(?:Vote|Entries|heartbeat|granted|rejected|同意|拒绝) t(\d+)|(?:ok,|成功) index (\d+)`)

// checkMessage compares the cells of a row with the message that it selects.
func checkMessage(t *testing.T, f *frame.Frame, cols *columns, in *view.Input, target view.Target) {
	t.Helper()
	m, end := findMessage(in, target.Selection)
	y := target.Rect.Bottom() - 1
	text := ""
	for row := target.Rect.Y; row <= y; row++ {
		text += f.PlainText(frame.Rect{X: cols.lanes.X, Y: row, W: cols.lanes.W, H: 1})
	}
	if n := labelNumber.FindStringSubmatch(text); n != nil && n[1] != num(m.Term) && n[2] != num(m.Index) {
		t.Errorf("%q is the label of %+v", n[0], m.Message)
	}
	if r := f.Cell(cols.x(m.From), y).R; r != '●' && r != '◆' {
		t.Errorf("message %d from n%d starts with %q:\n%s", m.ID, m.From, r, f.Trimmed())
	}
	head, want := cols.x(m.To)-1, '▶'
	if m.To < m.From {
		head, want = head+2, '◀'
	}
	arrived := end != nil && end.Kind != event.Lost
	if got := f.Cell(head, y).R; (got == want) != arrived && (end == nil || end.ID <= in.Pos) {
		t.Errorf("message %d to n%d ends with %q, but arrived is %v:\n%s", m.ID, m.To, got, arrived, f.Trimmed())
	}
}

func TestSamePictureOnEveryPath(t *testing.T) {
	r, v := ledByN1(t, 3, "run 12s\n"+partition), New()
	for _, script := range []string{
		"", "goto @5000", "crash n1\nrun 3s", "undo", "put a 1\nrun 2s", "goto @40\nisolate n2\nrun 9s",
	} {
		r.Script(script)
		fresh := New()
		got, want := v.Describe(r.Input()), fresh.Describe(r.Input())
		if !slices.Equal(got, want) || len(v.diagram.rows) != len(fresh.diagram.rows) {
			t.Errorf("after %q:\n%s\nwant:\n%s", script, strings.Join(got, "\n"), strings.Join(want, "\n"))
		}
	}
	in := r.Input()
	in.Oldest = 1100
	viewtest.Draw(t, v, in, 120, 35)
	if first := v.diagram.rows[0].id; first <= in.Oldest {
		t.Errorf("event %d is discarded but has a row", first)
	}
}

func TestKeysVisitEveryRow(t *testing.T) {
	r, v := ledByN1(t, 3, partition), New()
	var selection view.Selection
	press := func(key string) int {
		in := r.Input()
		in.Selection = selection
		a := v.Key(key, in)
		if err := r.Seek(a.Seek); err != nil {
			t.Fatal(err)
		}
		in = r.Input()
		selection, in.Selection = *a.Select, *a.Select
		viewtest.Draw(t, v, in, 80, 19)
		return v.cursor(in)
	}
	first, last := press("home"), press("end")
	for _, walk := range []struct {
		key        string
		from, step int
	}{{"up", last, -1}, {"down", first, 1}} {
		for at := walk.from; at != first+last-walk.from; {
			next := press(walk.key)
			if (next-at)*walk.step < 1 || next != at+walk.step && v.diagram.rows[next-walk.step].kind == sendRow {
				t.Fatalf("%s moves from row %d to %d", walk.key, at, next)
			}
			at = next
		}
	}
	if r.Pos() != r.End() {
		t.Errorf("the last row is at event %d, want %d", r.Pos(), r.End())
	}
}

func TestCausesAreMarked(t *testing.T) {
	r := ledByN1(t, 5, "run 1s\nput a 1\nrun until applied(n1) == 2\nrun 2ms")
	in := r.Input()
	in.Causes = []uint64{r.View().Ops[0].ReturnEvent}
	for _, e := range r.CausalChain(in.Causes[0], 12) {
		in.Causes = append(in.Causes, e.ID)
	}
	slices.Sort(in.Causes)
	r.Script("put b 2\nput c 3\nrun 1s")
	in.End = r.End()
	if seek := New().Key("up", in).Seek; seek != in.Causes[len(in.Causes)-2] {
		t.Errorf("up goes to event %d; the chain is %v", seek, in.Causes)
	}
	for _, h := range []int{35, 12} {
		var marked []string
		for line := range strings.Lines(viewtest.Draw(t, New(), in, 120, h).Plain()) {
			if strings.HasPrefix(line, "»") {
				marked = append(marked, line)
			}
		}
		text := strings.Join(marked, "")
		if strings.Count(text, "ok, index 2") != 1 || !strings.Contains(text, "a=1") ||
			!strings.Contains(text, "index 2 committed") || !strings.Contains(text, "OK rev 2") {
			t.Errorf("marked at height %d:\n%s", h, text)
		}
	}
}

func TestMermaid(t *testing.T) {
	r := ledByN1(t, 3, "run 1s\nisolate n3\n"+`put "a;\n%%{init}%%" "<b>#1"`+"\nrun 100ms")
	text := Mermaid(r.Input().Instant, 0, 0)
	for _, want := range []string{
		"c->>n1: c1 put a#59;#92;", "=#60;b#62;#35;1", "n1-xn3: AppendEntries t1", "n2-->>n1: ok, index 2",
		"Note over n1: LEADER t1", "Note over c,n3: isolate n3",
	} {
		if !strings.Contains(text, want) {
			t.Errorf("no %q in:\n%s", want, text)
		}
	}
	statement := regexp.MustCompile(`^(sequenceDiagram|    participant \w+( as \w+)?|` +
		`    (Note over [\w,]+|\w+--?(>>|x|\))\w+): ([^#;:%<>{}]|#\d+;)+)\n$`)
	for line := range strings.Lines(text) {
		if !statement.MatchString(line) {
			t.Errorf("unexpected statement %q", line)
		}
	}
	if got := New().Key("e", r.Input()).Copy; !strings.Contains(got, "n1-xn3") {
		t.Errorf("e copies:\n%s", got)
	}
}

func BenchmarkDraw(b *testing.B) {
	for _, events := range []uint64{2_000, 250_000} {
		r := ledByN1(b, 5, "run 1s")
		for r.End() < events {
			r.Script("put /services/web/1 10.0.0.7:80\nrun 200ms")
		}
		v, in, f := New(), r.Input(), frame.New(120, 35)
		b.Run(fmt.Sprint("first/", events), func(b *testing.B) {
			for b.Loop() {
				v = New()
				v.diagram.sync(in)
			}
		})
		b.Run(fmt.Sprint("frame/", events), func(b *testing.B) {
			for b.Loop() {
				f.Reset(120, 35)
				in.Targets = in.Targets[:0]
				v.Draw(f, f.Bounds(), in)
			}
		})
	}
}
