package command

import (
	"math"

	"etcdscope/cluster/api"
	"etcdscope/raft"
)

// maintenanceSpecs are etcdctl's maintenance commands, plus the simulator's clock and flag commands.
var maintenanceSpecs = []*Spec{
	{
		Name: "alarm disarm", Usage: "alarm disarm [flags]", Example: "alarm disarm --by c2",
		parse: flagsOnly[api.AlarmDisarm], Flags: requestFlags,
	},
	{
		Name: "alarm list", Usage: "alarm list [flags]", Example: "alarm list", parse: flagsOnly[api.AlarmList],
		Flags: requestFlags,
	},
	clockSpec,
	{
		Name: "compact", Aliases: []string{"compaction"}, Usage: "compact REVISION|now [flags]",
		Example: "compact 10 --physical", parse: parseCompact, words: typedArgs(compactWords),
		Flags: withCommon(toggle("physical", "wait until the old revisions are removed from the backend",
			func(o *api.Compact) *bool { return &o.Physical })),
	},
	{
		Name: "defrag", Usage: "defrag " + memberList + " [flags]", Example: "defrag n2",
		parse: onEndpoints[api.Defrag](1), slots: []slot{aMemberOf}, Flags: memberFlags,
	},
	{
		Name: "endpoint hashkv", Usage: "endpoint hashkv [MEMBER...] [flags]", Example: "endpoint hashkv n1 n2 --rev 7",
		parse: onEndpoints[api.EndpointHashKV](0), slots: []slot{aMemberOf},
		Flags: append([]Flag{revFlag(func(o *api.EndpointHashKV) *int64 { return &o.Rev })}, memberFlags...),
	},
	{
		Name: "endpoint health", Usage: "endpoint health [MEMBER...] [flags]", Example: "endpoint health",
		parse: onEndpoints[api.EndpointHealth](0), slots: []slot{aMemberOf}, Flags: memberFlags,
	},
	{
		Name: "endpoint status", Usage: "endpoint status [MEMBER...] [flags]", Example: "endpoint status",
		parse: onEndpoints[api.EndpointStatus](0), slots: []slot{aMemberOf}, Flags: memberFlags,
	},
	flagSpec,
}

func parseCompact(p *lineParser) *Call {
	o := &api.Compact{}
	r := p.request(o, 1)
	if r.arity(1, 1); r.err == nil && !(r.words[0].Unquoted && r.words[0].Text == "now") {
		o.Rev = r.numberIn(r.words[0], r.words[0].Text, 1, math.MaxInt64)
	}
	o.AtCurrent = o.Rev == 0
	return r.call()
}

func compactWords(o *api.Compact) []string {
	if o.AtCurrent {
		return []string{"now"}
	}
	return []string{decimal(o.Rev)}
}

// onEndpoints returns a parser for a request that is sent to each listed member, by default to all. least is the
// minimum number of arguments.
func onEndpoints[B any, P bodyOf[B]](least int) func(*lineParser) *Call {
	return func(p *lineParser) *Call {
		r := p.request(P(new(B)), least)
		r.arity(least, p.nodes+1)
		r.command.ClientAction.Endpoints = r.named()
		if len(r.words) == 0 && r.err == nil {
			r.command.ClientAction.Endpoints = allMembers(p.nodes)
		}
		return r.call()
	}
}

// named resolves the positional arguments as members.
func (r *request) named() (ids []raft.ID) {
	for _, w := range r.words {
		ids = appendNew(ids, r.memberList(w)...)
	}
	if len(ids) == 0 && len(r.words) > 0 && r.err == nil { // only commas were given
		r.invalid(r.words[0], r.spec.Usage)
	}
	return ids
}
