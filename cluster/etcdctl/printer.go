package etcdctl

import (
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
)

// Printer tracks etcdctl-style commands until all their output has been printed. The zero value is ready to use.
type Printer struct {
	running []running
	last    *event.Event // the event last passed to Track
}

// running is a command that has not received its final response.
type running struct {
	api.OpRange
	command string
	seen    int // number of watch events or lease renewals already printed
}

// Track starts tracking the command in event e if that command asks for etcdctl output. For any other command, Track
// returns the operations that the command started, so that the caller can report them. Passing the same event again has
// no effect.
func (s *Printer) Track(e *event.Event) api.OpRange {
	a := e.StartedOps()
	if e == s.last {
		return api.OpRange{}
	}
	s.last = e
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

// Output is a piece of a command's output and the ID of the event that produced it.
type Output struct {
	Event   uint64
	Command string // the equivalent shell command
	Text    string
}

func typed(command string) string {
	return "etcdctl " + strings.Replace(command, " --write-out simple", "", 1)
}

// Print returns the output produced since the previous call.
func (s *Printer) Print(v *state.View) (out []Output) {
	left := s.running[:0]
	for _, r := range s.running {
		ops, all := v.OpsInRange(r.OpRange)
		if len(ops) == 0 { // the session was rewound to before the command
			continue
		}
		text := r.newOutput(ops, all)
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

// newOutput returns the command's output that has not been printed yet. all reports whether all its operations have
// finished.
func (r *running) newOutput(ops []*api.Op, all bool) string {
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
			p.response(o, Response(o))
			text += p.String() + ErrorLine(o)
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

// Blocking reports whether a command that terminates on its own is still running, in which case a shell would not show
// a prompt.
func (s *Printer) Blocking(v *state.View) bool {
	return slices.ContainsFunc(s.running, func(r running) bool {
		ops, all := v.OpsInRange(r.OpRange)
		return !all && !ops[0].Cancellable()
	})
}
