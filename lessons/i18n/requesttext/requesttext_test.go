package requesttext

import (
	"strings"
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/explain/trace"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/i18ntest"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// checkSentence checks the punctuation and spacing of a message in English and Chinese.
func checkSentence(t *testing.T, say func(i18n.Lang) string) {
	t.Helper()
	i18ntest.CheckSentence(t, say(i18n.English), say(i18n.Chinese))
}

func TestEveryDelayHasText(t *testing.T) {
	for why := range trace.NumDelays {
		for bits := range 1 << 5 {
			is := func(n int) bool { return bits>>n&1 == 1 }
			w := &trace.WritePath{
				ID: 3, Title: "c1#3", Client: 1, Value: explain.Value{Key: "a", Value: "1"},
				Endpoint: 2, End: 120 * clock.Millisecond,
				State: api.OpState(bits & 3), Committed: is(2),
				Bottleneck: trace.Bottleneck{Reason: why, Member: 3, Peer: 2, Normal: is(3), Unfinished: is(4)},
			}
			w.Bottleneck.Duration = 80 * clock.Millisecond
			w.Path = []trace.Leg{{Reason: trace.Link, To: w.Bottleneck.Duration}}
			checkSentence(t, func(l i18n.Lang) string { return Bottleneck(l, w) })
			if w.Bottleneck.Member, w.CommittedAt = 2+raft.ID(bits&1), 20*clock.Millisecond; why == trace.Disk &&
				!w.Bottleneck.Normal {
				w.Path[0] = trace.Leg{
					Reason: trace.Disk, Member: w.Bottleneck.Member, From: w.CommittedAt, To: w.Bottleneck.Duration,
				}
				checkSentence(t, func(l i18n.Lang) string { return DiskWait(l, w) })
			}
			if w.State == api.OpUnknown {
				checkSentence(t, func(l i18n.Lang) string { return Outcome(l, w) })
				w.Err = apierr.ErrConnReset
				checkSentence(t, func(l i18n.Lang) string { return Bottleneck(l, w) })
			}
			w.Successor, w.Err = 4, ""
			checkSentence(t, func(l i18n.Lang) string { return Bottleneck(l, w) })
			if w.Replaced = true; w.State == api.OpUnknown {
				checkSentence(t, func(l i18n.Lang) string { return Outcome(l, w) })
				w.TruncatedBy = 3
				checkSentence(t, func(l i18n.Lang) string { return Outcome(l, w) })
			}
			w.RejectedBy, w.TruncatedBy = 2, 3
			checkSentence(t, func(l i18n.Lang) string { return Bottleneck(l, w) })
		}
	}
}

func TestEveryVerdictHasText(t *testing.T) {
	key := []byte("a")
	put := &api.Put{PutOp: mvcc.PutOp{Key: key, Value: []byte("2")}}
	for _, body := range []api.Body{
		put, &api.Get{RangeOp: mvcc.RangeOp{Key: key}}, &api.Delete{DeleteOp: mvcc.DeleteOp{Key: key}}, &api.Txn{},
	} {
		for state := api.OpPending; state <= api.OpUnknown; state++ {
			for v := range trace.NumVerdicts {
				o := &api.Op{Request: api.Request{ID: 4, Caller: &api.Caller{}, Body: body}, Via: 3, State: state}
				if v > trace.Fresh {
					o.KVs = []mvcc.KeyValue{{Key: []byte("a"), Value: []byte("1")}}
				}
				b := &trace.Bar{Op: o, Verdict: v, Newer: &api.Op{Request: api.Request{Caller: &api.Caller{}, Body: put}}}
				checkSentence(t, func(l i18n.Lang) string { return Verdict(l, b) })
				if v > trace.Fresh {
					checkSentence(t, func(l i18n.Lang) string { return VerdictReason(l, b) })
				}
			}
		}
	}
}

func TestMillis(t *testing.T) {
	for at, want := range map[clock.Time]string{0: "0.0", 250: "0.2", 9_940: "9.9", 10_400: "10", 119_600: "120"} {
		if got := Millis(at); got != want {
			t.Errorf("%d µs are written as %s, want %s", at, got, want)
		}
	}
}

func TestEveryReadStepHasText(t *testing.T) {
	o := &api.Op{Request: api.Request{ID: 3, Caller: &api.Caller{}, Body: &api.Get{}}}
	for step := range trace.NumSteps {
		for _, end := range []uint64{0, 7} {
			r := &trace.ReadPath{Op: o, Hops: []trace.Hop{{Step: step, Member: 2, Peer: 1, Event: end, Index: 3}}}
			checkSentence(t, func(l i18n.Lang) string { return ReadLines(l, r)[0] })
			if end == 0 && pendingSteps[step] == (i18n.String{}) {
				continue
			}
			checkSentence(t, func(l i18n.Lang) string {
				_, text, _ := strings.Cut(ReadLines(l, r)[1], "ms  ")
				return text + i18n.String{".", "。"}.In(l)
			})
		}
	}
}
