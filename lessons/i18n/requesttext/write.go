package requesttext

import (
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/lessons/explain/trace"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// For each stage of a write, its name and a text that describes its completion.
var (
	stageNames   = i18n.EnumTexts("stage.*", trace.NumStages)
	stageResults = i18n.EnumTexts("stage.*.did", trace.NumStages)
)

// Stage returns the name of a stage.
func Stage(l i18n.Lang, s trace.Stage) string { return stageNames[s][l] }

// absences explains why a member took no part in a write.
var (
	absences = [trace.NumDelays]i18n.String{
		trace.Down:   i18n.Text("write-path.down-meanwhile"),
		trace.Paused: i18n.Text("write-path.stood-still-meanwhile"),
	}
)

// errorLine quotes the error that etcd returned, or returns "" if there was none.
func errorLine(l i18n.Lang, w *trace.WritePath) string {
	if w.Err == "" {
		return ""
	}
	return i18n.Text("write-path.err").In(l, "text", w.Err)
}

// WriteLines describes the path of a write: its bottleneck, its critical path, and then the stages on each member.
func WriteLines(l i18n.Lang, w *trace.WritePath, members int) []string {
	out := []string{Bottleneck(l, w)}
	for _, more := range []string{DiskWait(l, w), Outcome(l, w), errorLine(l, w)} {
		if more != "" {
			out = append(out, more)
		}
	}
	out = append(out, i18n.Text("write-path.begins").In(l,
		"title", w.Title, "who", i18n.Member(w.Endpoint), "value", writeLabel(l, w)))
	for i := range w.Path {
		if leg := &w.Path[i]; leg.Unfinished || leg.Duration() >= clock.Millisecond/10 {
			out = append(out, legLine(l, w, leg))
		}
	}
	for id := raft.ID(1); int(id) <= members; id++ {
		if held := w.Unavailable[id-1]; held != trace.Processing {
			out = append(out, absences[held].In(l, "who", i18n.Member(id)))
		}
		if line := stagesOf(l, w, id); line != "" {
			out = append(out, i18n.Text("write-path.all").In(l, "who", i18n.Member(id), "stages", line))
		}
	}
	return out
}

func legLine(l i18n.Lang, w *trace.WritePath, leg *trace.Leg) string {
	message, at := i18n.Text("write-path.leg"), w.Span(leg.StageMember, leg.Stage)
	switch {
	case leg.Unfinished:
		message = i18n.Text("write-path.waits")
	case leg.Election:
		message = i18n.Text("write-path.elected")
	case at.Done() && leg.To < at.To: // the message was queued at its sender
		message = i18n.Text("write-path.leaves")
	}
	return message.In(l,
		"took", Millis(leg.Duration()), "to", Millis(leg.To-w.Begin), "from", Millis(leg.From-w.Begin),
		"event", i18n.Number(int64(at.Event)), "step", stageResults[leg.Stage].In(l, "who", i18n.Member(leg.StageMember)),
		"name", i18n.Member(leg.StageMember)+" "+Stage(l, leg.Stage))
}

// stagesOf lists the times at which a member completed its stages.
func stagesOf(l i18n.Lang, w *trace.WritePath, id raft.ID) string {
	var parts []string
	for s := range trace.NumStages {
		if x := w.Span(id, s); x.Done() && s != trace.Revision {
			parts = append(parts, Stage(l, s)+" "+Millis(x.To-w.Begin))
		}
	}
	return strings.Join(parts, i18n.Text("word.comma")[l])
}
