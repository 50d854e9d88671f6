package command

import (
	"etcdscope/cluster"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
)

var (
	pauseClientSpec = &Spec{
		Name: "client pause", Usage: "client pause cN", Example: "client pause c2", parse: onPause(true),
		slots: []slot{aClient},
	}
	resumeClientSpec = &Spec{
		Name: "client resume", Usage: "client resume cN", Example: "client resume c2", parse: onPause(false),
		slots: []slot{aClient},
	}
)

// PauseClient suspends a client like SIGSTOP, or resumes it.
type PauseClient struct {
	Client int
	pause  bool
}

func onPause(pause bool) func(*lineParser) *Call {
	kind := opcode.ResumeClient
	if pause {
		kind = opcode.PauseClient
	}
	return func(p *lineParser) *Call { return actionCall(kind, &PauseClient{p.client(p.take()), pause}) }
}

// Args implements control.ClusterAction.
func (o *PauseClient) Args() []string { return []string{clientName(o.Client)} }

// Check implements cluster.Action.
func (o *PauseClient) Check(w *cluster.Cluster) error {
	return w.Clients().CheckPause(o.Client, o.pause)
}

// Do implements cluster.Action.
func (o *PauseClient) Do(w *cluster.Cluster, e *event.Event) {
	if o.pause {
		w.Clients().Pause(o.Client, e)
		return
	}
	w.Clients().Resume(o.Client, e)
}
