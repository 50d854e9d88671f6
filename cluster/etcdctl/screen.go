package etcdctl

import (
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
)

// Screen remembers the commands that were typed as for etcdctl until all their output is printed. The zero value is
// empty.
type Screen struct {
	running []running
	noted   *event.Event // the last command, or what was looked at in its place
}

// running is one command without its last answer.
type running struct {
	api.OpRange
	command string
	seen    int // events of a watch, renewals of a lease that were printed
}

// Note takes note of a command, once. It returns what that asks for whose answer etcdctl does not print.
func (s *Screen) Note(e *event.Event) api.OpRange {
	a := e.StartedOps()
	if e == s.noted {
		return api.OpRange{}
	}
	s.noted = e
	if a == (api.OpRange{}) {
		return a
	}
	c := e.Command()
	if c.ClientAction == nil || c.ClientAction.WriteOut == "" {
		return a
	}
	s.running = append(s.running, running{OpRange: a, command: typed(c.Text)})
	return api.OpRange{}
}

// Output is what a command prints, and the event that brought it.
type Output struct {
	Event   uint64
	Command string // as it can be typed in a shell
	Text    string
}

func typed(command string) string {
	return "etcdctl " + strings.Replace(command, " --write-out simple", "", 1)
}

// Print returns what has come since its last call.
func (s *Screen) Print(v *state.View) (out []Output) {
	left := s.running[:0]
	for _, r := range s.running {
		ops, all := v.OpsInRange(r.OpRange)
		if len(ops) == 0 { // the user went back to before it
			continue
		}
		text := r.news(ops, all)
		if !all {
			left = append(left, r)
		}
		if text != "" {
			by := uint64(0)
			for _, o := range ops {
				by = max(by, o.ReturnEvent)
			}
			if !all {
				by = v.Event
			}
			out = append(out, Output{by, r.command, strings.ReplaceAll(text, "\n\t", "\n        ")})
		}
	}
	s.running = left
	return out
}

// news is what a command prints now.
func (r *running) news(ops []*api.Op, all bool) string {
	o := ops[0]
	switch {
	case o.Mode() == api.Streaming:
		fresh := *o
		fresh.Received = o.Received[min(r.seen, len(o.Received)):]
		r.seen = len(o.Received)
		text := ""
		if len(fresh.Received) > 0 {
			fresh.State = api.OpPending
			text = Text([]*api.Op{&fresh})
		}
		if o.State == api.OpFailed {
			p := &page{}
			p.linef("watch was canceled (%s)", o.Err)
			p.answer(o, Response(o))
			text += p.String() + Complaint(o)
		}
		return text
	case o.IsStreaming():
		if r.seen == o.Batches && o.State != api.OpFailed {
			return ""
		}
		r.seen = o.Batches
		return Text(ops)
	case all:
		return Text(ops)
	}
	return ""
}

// Waits says whether a command still runs that will end by itself: until then a shell shows no prompt.
func (s *Screen) Waits(v *state.View) bool {
	return slices.ContainsFunc(s.running, func(r running) bool {
		ops, all := v.OpsInRange(r.OpRange)
		return !all && !ops[0].Cancellable()
	})
}
