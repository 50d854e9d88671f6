package requesttext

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

// Texts that describe a delay, in three variants: after the response, while the client is still waiting, and after the
// client has given up.
var (
	delays          = i18n.EnumTexts("slow.*", trace.NumDelays)
	ongoingDelays   = i18n.EnumTexts("slow.*.waits", trace.NumDelays)
	abandonedDelays = i18n.EnumTexts("slow.*.unanswered", trace.NumDelays)
)

// leaderChanges explains why the leader that accepted a write was replaced before it could commit it.
var leaderChanges = i18n.EnumTexts("slow.*.ousted", trace.NumDelays)

// rejections explains why a member rejected a write, by the rule that it applied.
var rejections = map[string]i18n.String{
	config.RuleQuotaAlarm:   i18n.Text("write-path.no-space-left"),
	config.RuleBackpressure: i18n.Text("write-path.too-much-do"),
	config.RuleAuthAtApply:  i18n.Text("write-path.no-right"),
}

// Millis formats t in milliseconds, with one decimal below 10 ms.
func Millis(t clock.Time) string {
	if t >= 10*clock.Millisecond {
		return strconv.FormatInt(int64((t+clock.Millisecond/2)/clock.Millisecond), 10)
	}
	tenths := int64(t) / 100
	return strconv.FormatInt(tenths/10, 10) + "." + strconv.FormatInt(tenths%10, 10)
}

// Bottleneck states in one sentence what the response to a write waited for the longest.
func Bottleneck(l i18n.Lang, w *trace.WritePath) string {
	s := &w.Bottleneck
	who, message := s.Member, i18n.Text("write-path.usual")
	switch {
	case w.RejectedBy != raft.None:
		return rejection(l, w)
	case w.State == api.OpUnknown && w.Err == apierr.ErrConnReset:
		message = i18n.Text("write-path.died")
	case w.Successor != raft.None:
		if message = leaderChanges[s.Reason]; message == (i18n.String{}) {
			message = ongoingDelays[trace.LeadershipLost]
		}
		who, s = w.Leader, &trace.Bottleneck{Peer: w.Successor}
	case s.Normal && w.State == api.OpPending:
		message = i18n.Text("write-path.starts")
	case w.MaskedSlowDisk != raft.None:
		who, message = w.MaskedSlowDisk, i18n.Text("write-path.spared")
	case s.Normal && s.Reason == trace.Link:
		message = i18n.Text("write-path.links")
		s = &trace.Bottleneck{Duration: networkTime(w)}
	case s.Normal:
	case s.Unfinished && w.State == api.OpUnknown:
		message = abandonedDelays[s.Reason]
	case s.Unfinished:
		message = ongoingDelays[s.Reason]
	default:
		message = delays[s.Reason]
	}
	return formatDelay(l, message, w, who, s)
}

// SlowRequest states that a request was slow, and which command of plain mode explains why.
func SlowRequest(l i18n.Lang, v *state.View, o *api.Op) string {
	hint := i18n.Text("write-path.type").In(l, "title", o.Label())
	value, message := "get "+i18n.KeyOf(o), i18n.Text("write-path.long")
	if o.State == api.OpPending || o.State == api.OpUnknown {
		message = i18n.Text("write-path.silent")
	}
	if !o.IsGet() {
		value = cmp.Or(i18n.Value(l, explain.ValueOf(o)), o.Label())
	}
	return message.In(l, "value", value, "all", Millis(v.Latency(o))) + hint
}

// DiskWait explains why a response waited for a disk after the write was committed. It returns "" if it did not.
func DiskWait(l i18n.Lang, w *trace.WritePath) string {
	if !w.DiskDelayedAfterCommit() || w.RejectedBy != raft.None {
		return ""
	}
	message := i18n.Text("write-path.own")
	if w.Bottleneck.Member != w.Endpoint {
		message = i18n.Text("write-path.tells")
	}
	return message.In(l, "value", writeLabel(l, w), "who", i18n.Member(w.Bottleneck.Member), "at",
		Millis(w.CommittedAt-w.Begin))
}

// rejection states which member rejected a write, and why.
func rejection(l i18n.Lang, w *trace.WritePath) string {
	at := w.Span(w.RejectedBy, trace.Admission)
	if w.Index > 0 {
		at = w.Span(w.RejectedBy, trace.Apply)
	}
	why := rejections[at.Rule].In(l, "client", i18n.Client(l, w.Client))
	return i18n.Text("write-path.refused").In(l, "who", i18n.Member(w.RejectedBy), "value", writeLabel(l, w), "why", why)
}

// networkTime returns how long the response waited for messages between members.
func networkTime(w *trace.WritePath) (sum clock.Time) {
	for i := range w.Path {
		if w.Path[i].Reason == trace.Link {
			sum += w.Path[i].Duration()
		}
	}
	return sum
}

// Outcome describes what happened to a write whose client never learned the result. It returns "" if the client did
// learn the result, or if the write is still in progress.
func Outcome(l i18n.Lang, w *trace.WritePath) string {
	message := i18n.Text("write-path.open")
	switch {
	case w.State == api.OpDone || w.State == api.OpFailed:
		return ""
	case w.Replaced && w.TruncatedBy != raft.None:
		message = i18n.Text("write-path.dropped")
	case w.Replaced:
		message = i18n.Text("write-path.lost")
	case w.State == api.OpPending:
		return ""
	case w.Committed:
		message = i18n.Text("write-path.stays")
	}
	return formatDelay(l, message, w, w.TruncatedBy, &w.Bottleneck)
}

func formatDelay(l i18n.Lang, message i18n.String, w *trace.WritePath, who raft.ID, s *trace.Bottleneck) string {
	return message.In(l,
		"who", i18n.Member(who), "other", i18n.Member(s.Peer), "client", i18n.Client(l, w.Client), "value", writeLabel(l, w),
		"took", Millis(s.Duration), "all", Millis(w.Total()))
}

// writeLabel returns the key and value of a write, or the label of the request if it has no key.
func writeLabel(l i18n.Lang, w *trace.WritePath) string {
	if w.Value.IsZero() {
		return w.Title
	}
	return i18n.Value(l, w.Value)
}
