package cluster_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"etcdscope/cluster"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/logentry"
	"etcdscope/lessons/i18n"
)

func init() {
	cluster.ToMembers = command.MemberCommand
	cluster.Line = func(line string) control.Command {
		call, err := command.Parse(line, config.MaxNodes, 0)
		if err != nil {
			panic(err)
		}
		return *call.Command
	}
}

// TestScenarios runs the files in testdata/scenarios, which hold command lines and the events that they produce. Run it
// with -rewrite to update them, and review the diff. The directives are:
//
//	new nodes=3 seed=1 off=prevote      start a cluster
//	story | protocol | bytes            run the lines and print the events of that level and above
//	stops                               run the lines and print the milestones
//	state                               print one line per member
//	files                               print each member's files
//	stage                               print votes, messages in flight and dropped entries
func TestScenarios(t *testing.T) {
	datadriven.Walk(t, "testdata/scenarios", func(t *testing.T, path string) {
		w := runner{t: t}
		datadriven.RunTest(t, path, w.directive)
	})
}

var levels = map[string]event.Level{
	"story": event.LevelSummary, "protocol": event.LevelProtocol, "bytes": event.LevelBytes,
}

type runner struct {
	t     *testing.T
	c     *cluster.Cluster
	out   strings.Builder
	level event.Level
	lost  []string // entries dropped since they were last printed
	stops bool     // whether to print only milestones
}

func (w *runner) directive(t *testing.T, d *datadriven.TestData) string {
	w.out.Reset()
	switch d.Cmd {
	case "new":
		w.begin(d)
	case "story", "protocol", "bytes", "stops":
		w.level, w.stops = levels[d.Cmd], d.Cmd == "stops"
		w.play(strings.Split(d.Input, "\n")...)
	case "state":
		w.state()
	case "files":
		w.files()
	case "stage":
		w.inFlight()
	default:
		d.Fatalf(t, "unknown directive %q: want new, story, protocol, bytes, stops, state, files or stage", d.Cmd)
	}
	return w.out.String()
}

func (w *runner) begin(d *datadriven.TestData) {
	cfg := config.Config{Nodes: 3, Seed: 1}
	d.MaybeScanArgs(w.t, "nodes", &cfg.Nodes)
	var seed int
	if d.MaybeScanArgs(w.t, "seed", &seed) {
		cfg.Seed = uint64(seed)
	}
	d.MaybeScanArgs(w.t, "snapshot-count", &cfg.Flags.SnapshotCount)
	d.MaybeScanArgs(w.t, "profile", &cfg.Profile)
	d.MaybeScanArgs(w.t, "segment", &cfg.Flags.WALSegmentBytes)
	d.MaybeScanArgs(w.t, "catch-up", &cfg.Flags.SnapshotCatchUpEntries)
	d.MaybeScanArgs(w.t, "reads", &cfg.Flags.ReadOnlyOption)
	var off string
	if d.MaybeScanArgs(w.t, "off", &off) {
		cfg.Off = strings.Split(off, ",")
	}
	w.start(cfg)
}

func (w *runner) start(cfg config.Config) {
	c, err := cluster.New(cfg, w.t.TempDir())
	if err != nil {
		w.t.Fatal(err)
	}
	w.c = c
	w.t.Cleanup(func() {
		if err := c.Close(); err != nil {
			w.t.Error(err)
		}
	})
}

func (w *runner) play(lines ...string) {
	for _, line := range lines {
		w.line(line)
	}
}

// line executes one line: a cluster command, "run DURATION" or "until EVENT".
func (w *runner) line(line string) {
	if name, ok := strings.CutPrefix(line, "until "); ok {
		w.until(name)
		return
	}
	lead := uint64(0)
	if l := w.c.View().Leader(); l != nil {
		lead = uint64(l.ID)
	}
	call, err := command.Parse(line, len(w.c.View().Members), lead)
	if err != nil {
		fmt.Fprintln(&w.out, "error:", i18n.Error(i18n.English, err))
		return
	}
	call.Resolve(w.c.View().Config.Timing.Tick)
	switch {
	case call.Command != nil:
		var e event.Event
		if err := w.c.Do(*call.Command, &e); err != nil {
			fmt.Fprintln(&w.out, "error:", i18n.Error(i18n.English, err))
			return
		}
		w.print(&e)
	case call.Action == command.RunFor:
		w.run(call.Duration)
	default:
		fmt.Fprintln(&w.out, "error: only cluster commands, run and until are supported")
	}
}

func (w *runner) run(d clock.Time) {
	for end := w.c.Now() + d; ; {
		var e event.Event
		if next, ok := w.c.Next(); !ok || next > end || !w.c.Step(&e) {
			return
		}
		w.print(&e)
	}
}

// until steps until an event has the given name, for at most ten seconds of virtual time.
func (w *runner) until(name string) {
	for end := w.c.Now() + 10*clock.Second; w.c.Now() < end; {
		var e event.Event
		if !w.c.Step(&e) {
			break
		}
		w.print(&e)
		for _, n := range e.Names(nil) {
			if n == name {
				return
			}
		}
	}
	fmt.Fprintf(&w.out, "no %s in ten seconds\n", name)
}

func (w *runner) print(e *event.Event) {
	for i := range e.DroppedEntries {
		x := logentry.Decode(&e.DroppedEntries[i])
		w.lost = append(
			w.lost,
			fmt.Sprintf("n%d dropped entry %d: %s=%s", e.Member, e.DroppedEntries[i].Index, x.Key, x.Value),
		)
	}
	if e.Level >= w.level && (e.Milestone || !w.stops) {
		fmt.Fprintf(&w.out, "%8v %s\n", e.At, i18n.Event(i18n.English, e))
	}
}

func (w *runner) inFlight() {
	v := w.c.View()
	for _, m := range v.Members {
		for _, vote := range m.Raft.Votes {
			fmt.Fprintf(
				&w.out,
				"n%d %v: n%d answered as number %d, %v\n",
				m.ID,
				m.Raft.Role,
				vote.ID,
				vote.Order,
				vote.Granted,
			)
		}
	}
	for _, call := range v.ClientMessages {
		fmt.Fprintf(&w.out, "op %d: c%d with n%d, answer %v, %v to %v\n",
			call.Op, call.Client, call.Member, call.IsResponse, call.SentAt, call.ArriveAt)
	}
	for _, f := range v.InFlight {
		if f.Lost {
			fmt.Fprintf(&w.out, "%v of n%d will not reach n%d\n", f.Type, f.From, f.To)
		}
	}
	fmt.Fprint(&w.out, strings.Join(append(w.lost, ""), "\n"))
	w.lost = nil
}

func (w *runner) files() {
	for _, m := range w.c.View().Members {
		fmt.Fprintf(&w.out, "n%d saved %d\n", m.ID, m.SnapshotIndex)
		for _, f := range m.Disk.Files {
			fmt.Fprintf(&w.out, "   %s %d of %d synced\n", f.Name, f.Synced, f.Written)
		}
	}
}

func (w *runner) state() {
	for _, m := range w.c.View().Members {
		if !m.Up {
			fmt.Fprintf(&w.out, "n%d down (%s)\n", m.ID, m.DownReason)
			continue
		}
		r := &m.Raft
		fmt.Fprintf(&w.out, "n%d %v term %d vote %d lead %d log %d..%d durable %d commit %d applied %d ",
			m.ID, r.Role, r.Term, r.Vote, r.Lead, r.First, r.Last, r.DurableIndex, r.Commit, r.Applied)
		fmt.Fprintf(&w.out, "rev %d inbox %d waiting %d\n", m.Store.Revision, len(m.Inbox), m.PendingRequests)
		for _, kv := range m.Store.Keys(10) {
			v, ok := m.Store.Get(kv.Key, 0)
			fmt.Fprintf(&w.out, "   %s = %q (%v)\n", kv.Key, v.Value, ok)
		}
	}
	for _, o := range w.c.View().Ops {
		fmt.Fprintf(&w.out, "op %d %v %s via n%d: state %d rev %d %s seen %d\n",
			o.ID, o.Kind(), o.Key(), o.Via, o.State, o.Rev, o.Err, len(o.Received))
	}
}
