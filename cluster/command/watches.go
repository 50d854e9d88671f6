package command

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/client"
	"etcdscope/cluster/opcode"
)

var watchSpec = &Spec{
	Name: "watch", Usage: "watch KEY [RANGE_END] [flags]", Example: "watch job/ --prefix --tag jobs", parse: parseWatch,
	words: rangeWords,
	Flags: withCommon(
		prefixFlag, fromKeyFlag, hexFlag,
		number("rev", "N", "start revision (0: only new events)", func(w *api.Watch) *int64 { return &w.Rev }),
		prevFlag(func(w *api.Watch) *bool { return &w.PrevKV }),
		toggle("progress-notify", "request progress notifications (every ten minutes by default)",
			func(w *api.Watch) *bool { return &w.ProgressNotify }),
		toggle("require-leader", "cancel the watch if the member has no leader for three election timeouts",
			func(w *api.Watch) *bool { return &w.RequireLeader }),
	),
}

func parseWatch(p *lineParser) *Call {
	o := &api.Watch{}
	r := p.request(o, 1)
	o.Key, o.End = r.keyRange()
	return r.call()
}

// Commands that control an existing watch. unwatch also cancels other streaming operations, such as a lease keep-alive.
var (
	fastSpec = &Spec{
		Name: "fast", Usage: "fast TAG | fast", Example: "fast jobs", parse: paced(Faster, onTag(fast)),
		slots: []slot{aTag},
	}
	progressSpec = &Spec{
		Name: "progress", Usage: "progress TAG", Example: "progress jobs", parse: onTag(progress),
		slots: []slot{aTag},
	}
	slowSpec = &Spec{
		Name: "slow", Usage: "slow TAG | slow", Example: "slow jobs", parse: paced(Slower, parseSlow), slots: []slot{aTag},
	}
	unwatchSpec = &Spec{
		Name: "unwatch", Usage: "unwatch TAG", Example: "unwatch jobs", parse: onTag(unwatch),
		slots: []slot{aTag},
	}
)

// The tagOps that implement the commands for controlling a watch.
var (
	fast     = &tagOp{opcode.FastWatch, (*client.Clients).CheckWatch, (*client.Clients).ResumeReading}
	progress = &tagOp{opcode.WatchProgress, (*client.Clients).CheckWatch, (*client.Clients).RequestProgress}
	slow     = &tagOp{opcode.SlowWatch, (*client.Clients).CheckWatch, (*client.Clients).StopReading}
	unwatch  = &tagOp{opcode.Unwatch, (*client.Clients).CheckStream, (*client.Clients).Cancel}
)
