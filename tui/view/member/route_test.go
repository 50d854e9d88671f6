package member

import (
	"slices"
	"strings"
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
	"etcdscope/tui/view/viewtest"
)

const (
	leaderWrite   = "write replicate fsync commit apply "
	followerWrite = "write fsync ack learn apply "
	fallBehind    = "flag snapshot-count 3\nflag snapshot-catchup-entries 1\ncrash n1\n" +
		"put a 1\nput a 2\nput a 3\nput a 4\nput a 5\nrun 300ms\nrestart n1"
)

// routeCases give the steps that must become active or fail, in this order, while the script takes effect.
var routeCases = []struct {
	name   string
	member raft.ID
	script string
	want   string
}{
	{
		"put at the leader", 2, "put /services/a 1 --via n2",
		"request check propose " + leaderWrite + "index buffer notify deliver respond batch",
	},
	{
		"forwarded put", 1, "put a 1 --via n1",
		"request check forward append " + followerWrite + "index buffer respond batch",
	},
	{
		"forwarded put at the leader", 2, "put a 1 --via n1", "forwarded " + leaderWrite + "index buffer batch",
	},
	{"replicated put", 3, "put a 1 --via n1", "append " + followerWrite + "index buffer batch"},
	{
		"transaction", 2, "txn if create(a) = 0 then put a 1; put b 2 --via n2", "apply compare index buffer respond",
	},
	{"read at the leader", 2, "get /services/web/1 --via n2", "request read-index confirm wait range miss fetch respond"},
	{
		"read at a follower", 1, "get /services/web/1 --via n1",
		"request read-index ask-index wait range miss fetch respond",
	},
	{
		"serializable read", 2, "put a 1 --via n2\nrun until applied(n2) == 7\nget a --via n2 --consistency s",
		"request range hit respond",
	},
	{
		"missing key", 1, "get a --via n1 --consistency s", "request range-empty respond",
	},
	{"watch from the past", 1, "watch /config/mode --rev 2 --via n1", "request register catch-up deliver"},
	{"compacted watch", 1, "compact 5\nrun 300ms\nwatch /config/mode --rev 2 --via n1", "register catch-up compacted"},
	{
		"lease expiry", 2, "lease grant 2 --tag s\nrun 100ms\nput a 1 --lease s\nrun 1800ms",
		"expire propose-revoke " + leaderWrite + "revoke index buffer",
	},
	{"quota", 2, "flag quota-backend-bytes 100\nput a 1 --via n2", "request denied alarm error"},
	{
		"permission", 2, "user add root:r\nuser add bob:b\nrole add root\nrun 300ms\nuser grant-role root root\nrun 300ms\n" +
			"auth enable\nrun 300ms\nput a 1 --user bob:b --via n2", "commit reject error",
	},
	{
		"compaction", 2, "compact 5 --via n2", "apply compact respond delete",
	},
	{"defragmentation", 1, "defrag n1", "request lock copy swap respond"},
	{
		"saved snapshot", 2, "flag snapshot-count 3\nput a 1", "count flush snap-file record",
	},
	{"sent snapshot", 2, fallBehind, "behind attach transfer resume"},
	{
		"installed snapshot", 1, fallBehind, "receive snap-db restore record replace rebuild ack",
	},
	{"replay", 2, "put a 1 --via n2\nrun until applied(n2) == 7\ncrash n2\nrestart n2", "load rebuild replay rejoin"},
	{"vote", 1, "crash n2", "write-vote fsync-vote"},
}

// TestRoutes plays each path event by event, and checks its steps and the picture on the way.
func TestRoutes(t *testing.T) {
	for _, c := range routeCases {
		t.Run(c.name, func(t *testing.T) {
			r, v, want := start(t, c.script), New(), strings.Fields(c.want)
			var seen []string
			r.SetDetail(event.LevelBytes)
			for end := r.Now() + clock.Second; len(want) > 0 && r.Now() < end; forward(t, r) {
				in := inputOf(r, c.member)
				route := v.follow(in, in.Member())
				for _, s := range route.steps {
					if s.status < failed || slices.Contains(seen, route.title+s.name) {
						continue
					}
					if seen = append(seen, route.title+s.name); len(want) > 0 && s.name == want[0] {
						want = want[1:]
						in.Lang = i18n.Lang(len(want) % 2)
						readBack(t, v, in, 120, 35)
					}
				}
			}
			if len(want) > 0 {
				t.Errorf("missed %v; saw %q", want, seen)
			}
		})
	}
}

func forward(t *testing.T, r *viewtest.Run) {
	t.Helper()
	if err := r.Forward(1); err != nil {
		t.Fatal(err)
	}
}

// TestBeats checks that every step has its turn while time runs, also where one event performs several.
func TestBeats(t *testing.T) {
	r, v := start(t, "put /services/a 1 --via n2"), New()
	var order []string
	for range 400 {
		in := r.Input()
		in.Paused = false
		if s := v.follow(in, in.Member()).current(); s != nil {
			order = append(order, s.name)
		}
		r.Script("run 0.5ms")
	}
	want := "request check propose write fsync replicate commit apply index buffer notify deliver respond batch"
	if got := strings.Join(slices.Compact(order), " "); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

func TestCompactedRowsAreShown(t *testing.T) {
	r := start(t, "put a 1\nput a 2\nput a 3\nput a 4\nrun 300ms\ncompact 5 --via n2\nrun until applied(n2) == 11")
	in := r.Input()
	readBack(t, New(), in, 120, 35)
	if text := viewtest.Draw(t, New(), in, 120, 35).Trimmed(); !strings.Contains(text, "✗rev 2") {
		t.Errorf("the row that the compaction is about to delete is missing:\n%s", text)
	}
}

// TestTornWrite checks that the view of a member without power predicts what its restart finds.
func TestTornWrite(t *testing.T) {
	r := start(t, "disk tear n2 wal\nput a "+strings.Repeat("x", 1500)+" --via n2\nrun 8ms\npoweroff n2")
	v := New()
	readBack(t, v, inputOf(r, 2), 120, 35)
	text := viewtest.Draw(t, v, inputOf(r, 2), 120, 35).Trimmed()
	r.Script("restart n2")
	if !strings.Contains(text, "only some sectors") || !strings.Contains(text, "WAL to entry 6") {
		t.Errorf("the torn write is not shown:\n%s", text)
	}
	m := r.View().Member(2)
	if steps := v.follow(inputOf(r, 2), m).steps; m.Raft.Last != 6 || steps[1].name != "repair" {
		t.Errorf("the log ends at %d, and the restart has the steps %v", m.Raft.Last, steps)
	}
}

func TestTour(t *testing.T) {
	r := start(t, "put a 1 --via n2\nrun 8ms")
	v, in := New(), r.Input()
	for _, want := range []string{"request", "check", "propose"} {
		if v.Key("a", in); v.follow(in, in.Member()).current().name != want {
			t.Errorf("the tour is not at %s", want)
		}
	}
	r.Script("run 1ms")
	if in = r.Input(); v.follow(in, in.Member()).current().name != "fsync" {
		t.Error("the tour did not end when time moved")
	}
}

// TestStepTexts checks that every step has texts that fit: its name in the list, its sentence in one row of 120 cells.
func TestStepTexts(t *testing.T) {
	in := viewtest.Start(t, config.Config{Nodes: 1}, "").Input()
	for key := range i18n.Texts("view.member.about.*") {
		s := step{name: key, number: 100}
		for _, in.Lang = range i18n.Langs() {
			name, text := stepName(in, &s), explanation(in, &route{index: 100, revision: 100, peer: 1}, &s)
			if w := frame.Width(name); w == 0 || w > 14 || text == "" || frame.Width(text) > 117 {
				t.Errorf("%s: %q, %q", key, name, text)
			}
		}
	}
}

// A request that has ended must not be shown as waiting, whatever has happened to the leader since.
func TestEndedRequestHasNoActiveStep(t *testing.T) {
	for _, script := range []string{
		"member add n4 --learner --via n1\nrun 300ms\ncrash n2,n3\nrun 1s",
		"crash n2,n3\nrun 1s\nput a 1 --via n1\nrun 10s",
	} {
		in := inputOf(start(t, script), 1)
		op := in.View.Ops[len(in.View.Ops)-1]
		in.Selection = view.Selection{Kind: view.Request, Member: 1, Op: op.ID}
		route := New().follow(in, in.Member())
		if route.op != op || op.State == api.OpPending {
			t.Fatalf("%q: the route is about %q, and the request is in state %d", script, route.title, op.State)
		}
		for _, s := range route.steps {
			if s.status == active {
				t.Errorf("%q: step %s is active", script, s.name)
			}
		}
	}
}
