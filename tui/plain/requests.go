package plain

import (
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain/trace"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/requesttext"
)

// RequestPath describes the path of the read or write that title identifies, including where it spent its time. It
// returns nil if there is no such request.
func RequestPath(l i18n.Lang, s *session.Session, title string) []string {
	o := s.View().FindOp(title)
	if o == nil {
		return nil
	}
	var lines []string
	if slow := s.View().SlowOutlier(o); slow != nil {
		lines = append(lines, requesttext.SlowRequest(l, s.View(), slow))
	}
	if o.IsGet() {
		return append(lines, requesttext.ReadLines(l, trace.ReadPathOf(recorded(s), o))...)
	}
	return append(lines, requesttext.WriteLines(l, trace.WritePathOf(recorded(s), o), len(s.View().Members))...)
}

// Requests describes all requests and faults in order of their start.
func Requests(l i18n.Lang, s *session.Session) []string {
	var c trace.ChartBuilder
	chart := c.Chart(recorded(s), s.Pos())
	return requesttext.ChartLines(l, &chart)
}

// reportRecent prints the outcomes of the latest write and read in a session that was just opened, and any slow
// response. It reports whether there was such a request.
func (t *repl) reportRecent() bool {
	v := t.s.View()
	write, read := v.FindOp(""), v.FindOp("get")
	var c trace.ChartBuilder
	chart := c.Chart(recorded(t.s), t.s.Pos())
	for i := range chart.Bars {
		if b := &chart.Bars[i]; b.Op == write || b.Op == read {
			t.sentence(i18n.ForScreenReader(requesttext.Verdict(t.lang(), b)))
		}
	}
	if write == nil {
		return read != nil
	}
	slow := v.SlowOutlier(write)
	if v.IsSlow(write) {
		slow = write
	}
	if slow != nil {
		t.sentence(requesttext.SlowRequest(t.lang(), v, slow))
	}
	t.say("plain.requests-follow")
	return true
}

func recorded(s *session.Session) *trace.Run {
	return &trace.Run{View: s.View(), End: s.End(), Event: s.Event}
}
