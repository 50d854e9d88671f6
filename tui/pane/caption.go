package pane

import (
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
)

// How many events are looked at to find the last and the next one of the level of detail. A quiet cluster may have
// been quiet for minutes; the last event is looked for so far back once only.
const (
	captionBack  = 1 << 17
	captionAhead = 2048
)

// caption keeps the two sentences under the lanes: what happened last, and what happens next.
type caption struct {
	view   *state.View
	pos    uint64
	end    uint64
	detail event.Level
	lang   i18n.Lang

	last, next         *event.Event
	lastText, nextText string
}

// sync finds the two sentences anew when the moment is another one. A sentence is only made again for
// another event.
func (c *caption) sync(s *Input) {
	if c.view == s.View && c.pos == s.Pos && c.end == s.End && c.detail == s.Detail && c.lang == s.Lang {
		return
	}
	if c.lang != s.Lang {
		c.last, c.next = nil, nil // their words are those of the other language
	}
	from := c.pos
	if c.detail != s.Detail || s.Pos < from || c.last == nil || s.event(c.last.ID) != c.last {
		from = 0
	}
	c.view, c.pos, c.end, c.detail, c.lang = s.View, s.Pos, s.End, s.Detail, s.Lang
	if e := findEvent(s, s.Pos, from, -1, captionBack); e != nil && e != c.last {
		c.last, c.lastText = e, i18n.Event(s.lang(), e)
	} else if e == nil && from == 0 {
		c.last, c.lastText = nil, ""
	}
	e := findEvent(s, s.Pos+1, s.End+1, 1, captionAhead)
	if e == nil {
		c.fromFlights(s)
	} else if e != c.next {
		c.nextText = i18n.Event(s.lang(), e)
	}
	c.next = e
}

// findEvent returns the first event of the scene's level of detail from id on, upwards or downwards, before the
// event until. A stretch of more than most events without any is given up.
func findEvent(s *Input, id, until uint64, dir, most int) *event.Event {
	for range most {
		if id == until {
			return nil
		}
		e := s.event(id)
		if e == nil || e.Level >= s.Detail {
			return e
		}
		id += uint64(dir)
	}
	return nil
}

// fromFlights says which message arrives next, where the future is not recorded. Other things may happen before.
func (c *caption) fromFlights(s *Input) {
	best := -1
	for i := range s.View.InFlight {
		fl := &s.View.InFlight[i]
		if !fl.Held && (best < 0 || fl.DeliverAt < s.View.InFlight[best].DeliverAt) {
			best = i
		}
	}
	c.nextText = ""
	if best < 0 {
		return
	}
	fl, words := &s.View.InFlight[best], i18n.Text("message.arrives")
	if doomed(s, fl) {
		words = i18n.Text("message.lost")
	}
	c.nextText = s.tell(words, "message", i18n.Message(s.lang(), fl.Message), "who", i18n.Member(fl.To))
}
