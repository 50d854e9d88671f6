package panes

import (
	"cmp"
	"strconv"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/explain/trace"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// slow says what an answer waited for: when that is over, while it lasts, and where the client stopped waiting for it.
var (
	slow       = i18n.Each("slow.*", trace.NumDelays)
	slowSoFar  = i18n.Each("slow.*.waits", trace.NumDelays)
	slowInVain = i18n.Each("slow.*.unanswered", trace.NumDelays)
)

// ousted says why the leader that took a write could not commit it: another one leads now. Where that has no known
// reason, slow says it.
var ousted = i18n.Each("slow.*.ousted", trace.NumDelays)

// wayDenials say why a member refuses a write, by the rule that it follows.
var wayDenials = map[string]i18n.String{
	config.RuleQuotaByAlarm: i18n.Text("write-path.no-space-left"),
	config.RuleBackpressure: i18n.Text("write-path.too-much-do"),
	config.RuleAuthAtApply:  i18n.Text("write-path.no-right"),
}

// Millis writes a time in milliseconds, short ones with a digit behind the point.
func Millis(t clock.Time) string {
	if t >= 10*clock.Millisecond {
		return strconv.FormatInt(int64((t+clock.Millisecond/2)/clock.Millisecond), 10)
	}
	tenths := int64(t) / 100
	return strconv.FormatInt(tenths/10, 10) + "." + strconv.FormatInt(tenths%10, 10)
}

// Slow says in one sentence what the answer to a write waited for.
func Slow(l i18n.Lang, w *trace.WritePath) string {
	s := &w.Slow
	who, words := s.Who, i18n.Text("write-path.usual")
	switch {
	case w.RejectedBy != raft.None:
		return deniedBy(l, w)
	case w.State == api.OpUnknown && w.Err == apierr.ErrConnReset:
		words = i18n.Text("write-path.died")
	case w.Successor != raft.None:
		if words = ousted[s.Why]; words == (i18n.String{}) {
			words = slowSoFar[trace.LeadershipLost]
		}
		who, s = w.Leader, &trace.Bottleneck{Other: w.Successor}
	case s.Usual && w.State == api.OpPending:
		words = i18n.Text("write-path.starts")
	case w.Spared != raft.None:
		who, words = w.Spared, i18n.Text("write-path.spared")
	case s.Usual && s.Why == trace.Link:
		words = i18n.Text("write-path.links")
		s = &trace.Bottleneck{Took: messages(w)}
	case s.Usual:
	case s.Open && w.State == api.OpUnknown:
		words = slowInVain[s.Why]
	case s.Open:
		words = slowSoFar[s.Why]
	default:
		words = slow[s.Why]
	}
	return aboutWay(l, words, w, who, s)
}

// SlowAloud says that a request was slow, and what to type to hear why.
func SlowAloud(l i18n.Lang, v *state.View, o *api.Op) string {
	hint := i18n.Text("write-path.type").In(l, "title", o.Label())
	value, words := "get "+i18n.KeyOf(o), i18n.Text("write-path.long")
	if o.State == api.OpPending || o.State == api.OpUnknown {
		words = i18n.Text("write-path.silent")
	}
	if !o.IsGet() {
		value = cmp.Or(i18n.Value(l, explain.ValueOf(o)), o.Label())
	}
	return words.In(l, "value", value, "all", Millis(v.Latency(o))) + hint
}

// SlowBecause says why an answer waited for a disk though enough others had stored the write; empty where it did not.
func SlowBecause(l i18n.Lang, w *trace.WritePath) string {
	if !w.Own() || w.RejectedBy != raft.None {
		return ""
	}
	words := i18n.Text("write-path.own")
	if w.Slow.Who != w.Via {
		words = i18n.Text("write-path.tells")
	}
	return words.In(l, "value", WrittenBy(l, w), "who", i18n.Member(w.Slow.Who), "at", Millis(w.CommittedAt-w.Begin))
}

// deniedBy says which member refused a write, and why.
func deniedBy(l i18n.Lang, w *trace.WritePath) string {
	at := w.Span(w.RejectedBy, trace.Admission)
	if w.Index > 0 {
		at = w.Span(w.RejectedBy, trace.Apply)
	}
	why := wayDenials[at.Rule].In(l, "client", i18n.Client(l, w.Client))
	return i18n.Text("write-path.refused").In(l, "who", i18n.Member(w.RejectedBy), "value", WrittenBy(l, w), "why", why)
}

// messages is how long the answer waited for messages between members.
func messages(w *trace.WritePath) (sum clock.Time) {
	for i := range w.Path {
		if w.Path[i].Why == trace.Link {
			sum += w.Path[i].Took()
		}
	}
	return sum
}

// Outcome says what became of a write whose client does not know it; empty if the client does, or if it is still open.
func Outcome(l i18n.Lang, w *trace.WritePath) string {
	words := i18n.Text("write-path.open")
	switch {
	case w.State == api.OpDone || w.State == api.OpFailed:
		return ""
	case w.Replaced && w.TruncatedBy != raft.None:
		words = i18n.Text("write-path.dropped")
	case w.Replaced:
		words = i18n.Text("write-path.lost")
	case w.State == api.OpPending:
		return ""
	case w.Committed:
		words = i18n.Text("write-path.stays")
	}
	return aboutWay(l, words, w, w.TruncatedBy, &w.Slow)
}

func aboutWay(l i18n.Lang, words i18n.String, w *trace.WritePath, who raft.ID, s *trace.Bottleneck) string {
	return words.In(l,
		"who", i18n.Member(who), "other", i18n.Member(s.Other), "client", i18n.Client(l, w.Client), "value", WrittenBy(l, w),
		"took", Millis(s.Took), "all", Millis(w.Total()))
}

// WrittenBy is what a write asks for; one without a key is called by its name.
func WrittenBy(l i18n.Lang, w *trace.WritePath) string {
	if w.Value.IsZero() {
		return w.Title
	}
	return i18n.Value(l, w.Value)
}
