package command

import (
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/config"
	"etcdscope/raft"
)

// memberSpecs are etcdctl's member commands, plus "member set" and "member leave-joint" for joint consensus.
var memberSpecs = []*Spec{
	{
		Name: "member add", Usage: "member add [MEMBER] [flags]", Example: "member add n4 --learner",
		parse: parseMemberAdd, words: aboutMembers, slots: []slot{anything},
		Flags: withCommon(
			toggle("learner", "add as a learner (non-voting member)",
				func(m *api.MemberAdd) *bool { return &m.Learner }),
			urlFlag("peer URL of the new member (default: its own address)",
				func(m *api.MemberAdd) *string { return &m.Addr }),
		),
	},
	{
		Name: api.LeaveJoint, Usage: "member leave-joint [flags]", Example: "member leave-joint",
		parse: flagsOnly[api.MemberSet], Flags: requestFlags,
	},
	{
		Name: "member list", Usage: "member list [flags]", Example: "member list", parse: flagsOnly[api.MemberList],
		Flags: append(readFlags(func(m *api.MemberList) *bool { return &m.Serializable }), requestFlags...),
	},
	{
		Name: "member promote", Usage: "member promote MEMBER [flags]", Example: "member promote n4",
		parse: func(p *lineParser) *Call { o := &api.MemberPromote{}; return p.onMember(o, &o.ID).call() },
		words: aboutMembers, slots: []slot{aMemberOf}, Flags: requestFlags,
	},
	{
		Name: "member remove", Usage: "member remove MEMBER [flags]", Example: "member remove n3",
		parse: func(p *lineParser) *Call { o := &api.MemberRemove{}; return p.onMember(o, &o.ID).call() },
		words: aboutMembers, slots: []slot{aMemberOf}, Flags: requestFlags,
	},
	{
		Name: "member set", Usage: "member set MEMBER,MEMBER... [flags]", Example: "member set n1,n2,n4",
		parse: parseMemberSet, words: aboutMembers, slots: []slot{anything},
		Flags: withCommon(choice("transition", "HOW",
			"auto (joint if several change), implicit (always joint), explicit (until member leave-joint)",
			[]string{"auto", "implicit", "explicit"}, // indexed by raftpb.ConfChangeTransition
			func(m *api.MemberSet) *raft.ConfChangeTransition { return &m.Transition })),
	},
	{
		Name: "member update", Usage: "member update MEMBER --peer-urls URL [flags]",
		Example: "member update n4 --peer-urls http://10.0.0.4:2380",
		parse:   parseMemberUpdate, words: aboutMembers, slots: []slot{aMemberOf},
		Flags: withCommon(urlFlag("new peer URL of the member",
			func(m *api.MemberUpdate) *string { return &m.Addr })),
	},
}

// urlFlag returns the --peer-urls flag.
func urlFlag[T any](help string, at func(*T) *string) Flag {
	return field("peer-urls", "URL", help, at,
		func(r *request, v shellwords.Word) string { return string(r.bytes(v)) }, shellwords.Quote, nil)
}

// onMember parses a request whose only argument is an existing member, and stores that member in id.
func (p *lineParser) onMember(o api.Body, id *raft.ID) *request {
	r := p.request(o, 0)
	if r.arity(1, 1); r.err == nil {
		*id = r.memberOf(r.words[0], r.words[0].Text)
	}
	return r
}

// parseMemberAdd parses the optional name of the new member.
func parseMemberAdd(p *lineParser) *Call {
	o := &api.MemberAdd{}
	r := p.request(o, 0)
	if r.arity(0, 1); r.err == nil && len(r.words) > 0 {
		o.ID = r.anyMember(r.words[0], r.words[0].Text)
	}
	return r.call()
}

func parseMemberUpdate(p *lineParser) *Call {
	o := &api.MemberUpdate{}
	r := p.onMember(o, &o.ID)
	if r.err == nil && o.Addr == "" {
		r.missing()
	}
	return r.call()
}

// anyMember is like memberOf but also accepts members that do not exist yet, up to config.MaxNodes.
func (p *lineParser) anyMember(w shellwords.Word, text string) raft.ID {
	nodes := p.nodes
	p.nodes = max(nodes, config.MaxNodes)
	id := p.memberOf(w, text)
	p.nodes = nodes
	return id
}

// parseMemberSet parses the new set of voters.
func parseMemberSet(p *lineParser) *Call {
	o := &api.MemberSet{}
	r := p.request(o, 0)
	r.arity(1, config.MaxNodes)
	for _, w := range r.words {
		for _, text := range strings.Split(w.Text, ",") {
			if r.err == nil && text != "" {
				o.Voters = appendNew(o.Voters, r.anyMember(w, text))
			}
		}
	}
	if r.err == nil && len(o.Voters) == 0 { // only commas were given
		r.invalid(r.words[0], r.spec.Usage)
	}
	return r.call()
}

// aboutMembers formats the members that a membership change affects. It returns nil for a "member add" that leaves the
// choice of ID to the simulator.
func aboutMembers(b api.Body) []string {
	members := api.TraitsOf(b).Members
	if members[0] == raft.None {
		return nil
	}
	return []string{strings.Join(memberWords(members), ",")}
}
