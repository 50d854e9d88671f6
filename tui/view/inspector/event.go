package inspector

import (
	"etcdscope/cluster/event"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/view"
)

// event describes an event, the protocol rule that it followed, its causes and the messages that it sent.
func (s *sheet) event(id uint64) bool {
	in, e := s.in, recorded(s.in, id)
	if e == nil {
		return false
	}
	s.title = in.T("inspector.event.title", "id", i18n.Number(id), "at", e.At.String())
	s.text(s.c.Strong, view.ShortenValue(i18n.Event(in.Lang, e), maxValueCells))
	rule, source := e.Reason()
	s.heading(in.T("inspector.event.rule", "rule", rule))
	s.text(s.c.Text, i18n.Rule(in.Lang, rule))
	s.text(s.c.Dim, source)
	if e.Msg != nil {
		s.heading(view.MessageName(e.Msg.Type) + " (" + e.Msg.Type.String() + ")")
		s.field("term", e.Msg.Term, "Term")
		s.arguments(e.Msg)
	}
	if e.Causes != [len(e.Causes)]uint64{} {
		s.heading(in.T("inspector.event.causes"))
	}
	for _, id := range e.Causes {
		if cause := recorded(in, id); cause != nil {
			s.text(s.c.Text, "@"+i18n.Number(id)+" "+view.ShortenValue(i18n.Event(in.Lang, cause), maxValueCells))
		}
	}
	if len(e.Sent) > 0 {
		s.heading(in.T("inspector.event.sent"))
	}
	for _, m := range e.Sent {
		s.text(s.c.Text, "#"+i18n.Number(m.ID)+" "+m.Type.String()+" → "+memberName(m.To))
	}
	return true
}

// recorded returns the event with the given ID, or nil if the history does not contain that event.
func recorded(in *view.Input, id uint64) *event.Event {
	if in.Event == nil || id == 0 {
		return nil
	}
	return in.Event(id)
}
