package trace_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apitext"
	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain/trace"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/requesttext"
	"etcdscope/raft"
)

var stages = [trace.NumStages]string{
	"ask", "gate", "forward", "append", "write", "sync", "ack", "commit", "apply", "revision", "batch", "watch", "answer",
}

var whys = [trace.NumDelays]string{
	"work", "client", "disk", "link", "unreached", "too-few", "leaderless", "paused", "down", "ousted",
}

var verdicts = [trace.NumVerdicts]string{"", "tied", "fresh", "overlaps", "lone", "leased", "broken"}

// TestRuns plays the files of testdata.
//
//	new [nodes=3] [seed=7] [off=(RULE,…)]   starts a cluster that has a leader
//	do                                      runs commands and prints their errors
//	flood                                   5200 writes through n3, which are not listed
//	follow [tag=w]                          traces the latest write, or the request with the tag
//	chart                                   all requests with the faults
func TestRuns(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		var s *session.Session
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			var out strings.Builder
			switch d.Cmd {
			case "new":
				s = begin(t, d)
			case "do":
				do(s, d.Input, &out)
			case "flood":
				for range 52 {
					do(s, strings.Repeat("put x 1 --via n3\n", 100)+"run 50ms", &out)
				}
			case "follow":
				tag := ""
				d.MaybeScanArgs(t, "tag", &tag)
				if o := choose(s.View(), tag); o.IsGet() {
					for _, l := range []i18n.Lang{i18n.English, i18n.Chinese} {
						fmt.Fprintln(&out, strings.Join(requesttext.ReadLines(l, trace.ReadPathOf(run(s), o)), "\n"))
					}
				} else {
					writeWay(&out, len(s.View().Members), trace.WritePathOf(run(s), o))
				}
			case "chart":
				var c trace.ChartBuilder
				writeChart(&out, c.Chart(run(s), s.Pos()))
			default:
				t.Fatalf("%s: unknown command %q", d.Pos, d.Cmd)
			}
			return out.String()
		})
	})
}

func begin(t *testing.T, d *datadriven.TestData) *session.Session {
	cfg := config.Config{Nodes: 3, Seed: 7}
	d.MaybeScanArgs(t, "nodes", &cfg.Nodes)
	d.MaybeScanArgs(t, "seed", &cfg.Seed)
	for _, arg := range d.CmdArgs {
		if arg.Key == "off" {
			cfg.Off = arg.Vals
		}
	}
	s, err := session.New(cfg, session.Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	var out strings.Builder
	if do(s, "run until size(leaders()) == 1\nrun 100ms", &out); out.Len() > 0 {
		t.Fatal(out.String())
	}
	return s
}

func do(s *session.Session, lines string, out *strings.Builder) {
	for line := range strings.Lines(lines) {
		if _, err := s.Exec(strings.TrimSpace(line)); err != nil {
			fmt.Fprintln(out, err)
		}
	}
}

func run(s *session.Session) *trace.Run {
	return &trace.Run{View: s.View(), End: s.End(), Event: s.Event}
}

func choose(v *state.View, tag string) *api.Op {
	if tag != "" {
		return v.OpByTag(tag)
	}
	return v.FindWrite("")
}

func writeWay(out *strings.Builder, members int, w *trace.WritePath) {
	fmt.Fprintf(out, "c%d asks n%d, state %d after %v %s\n", w.Client, w.Endpoint, w.State, w.Total(), w.Err)
	for _, l := range []i18n.Lang{i18n.English, i18n.Chinese} {
		fmt.Fprintln(out, strings.TrimSpace(requesttext.Bottleneck(l, w)+" "+requesttext.DiskWait(l,
			w)+requesttext.Outcome(l, w)))
	}
	if w.RejectedBy != 0 || w.TruncatedBy != 0 || !w.Committed {
		fmt.Fprintf(out, "refused by n%d, dropped by n%d, committed %v\n", w.RejectedBy, w.TruncatedBy, w.Committed)
	}
	slow := &w.Bottleneck
	fmt.Fprintf(out, "slow: %s n%d n%d took %v, seen at n%d %s, usual %v, open %v\n",
		whys[slow.Reason], slow.Member, slow.Peer, slow.Duration, slow.StageMember, stages[slow.Stage],
		slow.Normal, slow.Unfinished)
	at := w.Begin
	for i := range w.Path {
		l := &w.Path[i]
		if l.From != at {
			fmt.Fprintf(out, "  GAP %v\n", l.From-at)
		}
		at = l.To
		fmt.Fprintf(out, "  %7v +%-8v n%d %-8s %s n%d n%d\n",
			l.From-w.Begin, l.Duration(), l.StageMember, stages[l.Stage], whys[l.Reason], l.Member, l.Peer)
	}
	for i := range members {
		id := raft.ID(i + 1)
		fmt.Fprintf(out, "n%d", id)
		for stage := range trace.NumStages {
			if x := w.Span(id, stage); x.Done() {
				fmt.Fprintf(out, " | %s %v+%v %s", stages[stage], x.To-w.Begin, x.Duration(), x.Rule)
			}
		}
		fmt.Fprintln(out)
	}
}

func writeChart(out *strings.Builder, c trace.Chart) {
	for i := range c.Bars {
		b := &c.Bars[i]
		o := b.Op
		fmt.Fprintf(out, "%v to %v c%d %v %s %s: state %d %s %s", o.CallTime, o.ReturnTime, o.Client(), o.Kind(), o.Key(),
			written(o), o.State, apitext.Summary(o), verdicts[b.Verdict])
		if b.Newer != nil {
			fmt.Fprintf(out, " %v %s of %v", b.Newer.Kind(), written(b.Newer), b.Newer.CallTime)
		}
		fmt.Fprintln(out)
		fmt.Fprintln(out, "   ", requesttext.Verdict(i18n.English, b), requesttext.Verdict(i18n.Chinese, b))
		if b.Verdict == trace.ConcurrentWrite {
			fmt.Fprintln(out, "   ", requesttext.VerdictReason(i18n.English, b), requesttext.VerdictReason(i18n.Chinese, b))
		}
	}
	for _, f := range c.Faults {
		fmt.Fprintf(out, "%v @%d %s\n", f.At, f.Event, f.Text)
	}
}

// written returns the value that an operation puts.
func written(o *api.Op) []byte {
	if put := o.KVOp().Put; put != nil {
		return put.Value
	}
	return nil
}
