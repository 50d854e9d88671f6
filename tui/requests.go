package tui

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command"
	"etcdscope/cluster/command/cue"
	"etcdscope/lessons/explain/trace"
	"etcdscope/tui/view"
)

// requests implements the keys and commands that show a client request in the clients view.
type requests struct {
	noHooks
	*runs
	display *display
	exec    *executor
}

// beforeCommand handles the follow command, which shows the critical path of a request. In a twin run it looks the
// request up in the run that has the focus, because the other run may not have that request.
func (r *requests) beforeCommand(_ string, call *command.Call) bool {
	if call.Action != command.Follow {
		return false
	}
	s := r.focused()
	result, err := s.Run(call)
	r.notices.clear()
	if r.notices.report(err); err == nil {
		r.display.jump(cue.Clients, requestSelection(s.View().FindOp(result.Text)))
	}
	return true
}

func (r *requests) showResult(call *command.Call) bool {
	if call.Action == command.Requests {
		r.display.jump(cue.Clients, r.notableRequest())
	}
	return call.Action == command.Requests
}

func requestSelection(op *api.Op) view.Selection {
	if op == nil {
		return view.Selection{}
	}
	return view.Selection{Kind: view.Request, Op: op.ID}
}

// follow shows the critical path of the selected request, or else of the newest write.
func (r *requests) follow() {
	if op := r.display.selectedRequest(); op != nil {
		r.display.jump(cue.Clients, requestSelection(op))
		return
	}
	r.exec.run("follow")
}

// slowWrite reports whether the latest write is still pending, or whether that write or another recent one was slow.
func (r *requests) slowWrite() bool {
	v := r.focused().View()
	op := v.FindWrite("")
	return op != nil && (op.State == api.OpPending || v.IsSlow(op) || v.SlowOutlier(op) != nil)
}

// lastStaleRead returns the newest of the recent reads that returned an old value, or nil.
func (r *requests) lastStaleRead() *api.Op {
	const recent = 16
	v := r.focused().View()
	for _, op := range slices.Backward(v.Ops[max(0, len(v.Ops)-recent):]) {
		if trace.Classify(v, op) >= trace.StaleSerializable {
			return op
		}
	}
	return nil
}

func (r *requests) staleRead() bool { return r.lastStaleRead() != nil }

// notableRequest returns a selection of a recent stale read or, if there is none, of the latest request.
func (r *requests) notableRequest() view.Selection {
	op := r.lastStaleRead()
	if ops := r.focused().View().Ops; op == nil && len(ops) > 0 {
		op = ops[len(ops)-1]
	}
	return requestSelection(op)
}
