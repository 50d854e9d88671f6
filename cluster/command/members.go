package command

import (
	"slices"
	"strings"

	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/predicate"
	"etcdscope/raft"
)

// memberOf resolves a member name or "leader" to an ID. The parameter also lists other words that the caller accepts in
// this position; they are used only in the error message.
func (p *lineParser) memberOf(w shellwords.Word, text string, also ...string) raft.ID {
	if text == "leader" {
		if p.leader == 0 {
			p.fail(w, &errdefs.CommandError{Reason: errdefs.LeaderUnknown})
		}
		return p.leader
	}
	if i := slices.Index(predicate.MemberNames(min(p.nodes+p.spare, config.MaxNodes)), text); i >= 0 {
		return raft.ID(i + 1)
	}
	valid := predicate.MemberNames(p.nodes)
	if i := slices.Index(valid, "n"+text); i >= 0 && p.program != "" { // etcdctl identifies members by ID
		return raft.ID(i + 1)
	}
	r := errdefs.UnknownName(errdefs.Member, text, append(append(valid, "leader"), also...))
	switch number := strings.TrimPrefix(text, "n"); {
	case slices.Contains(valid, "n"+text):
		r.Suggestion = "n" + text
	case predicate.IsDigits(number): // do not suggest another member for an unknown member number
		r.Suggestion = ""
	}
	p.fail(w, r)
	return 0
}

// someMembers parses one or more members.
func (p *lineParser) someMembers() []raft.ID {
	ids := p.members()
	if len(ids) == 0 {
		p.missing()
	}
	return ids
}

// members parses the remaining words as members ("n1 n2", "n1,n2", "leader" or "all") and removes duplicates.
func (p *lineParser) members() []raft.ID {
	var ids []raft.ID
	for p.more() {
		ids = appendNew(ids, p.memberList(p.take())...)
	}
	return ids
}

// memberList parses the members in a single word, such as "n1", "n1,n2" or "all".
func (p *lineParser) memberList(w shellwords.Word) []raft.ID {
	var ids []raft.ID
	col := w.Col
	for _, text := range strings.Split(w.Text, ",") {
		at := shellwords.Word{Text: text, Col: col}
		col += len([]rune(text)) + 1
		switch {
		case text == "all":
			ids = appendNew(ids, allMembers(p.nodes)...)
		case text != "" || w.Text == "":
			ids = appendNew(ids, p.memberOf(at, text, "all"))
		}
	}
	return ids
}

func allMembers(nodes int) []raft.ID {
	ids := make([]raft.ID, nodes)
	for i := range ids {
		ids[i] = raft.ID(i + 1)
	}
	return ids
}

func appendNew(ids []raft.ID, more ...raft.ID) []raft.ID {
	for _, id := range more {
		if !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids
}

// onMembers returns a parser for a command that takes one or more members.
func onMembers(kind opcode.Code) func(*lineParser) *Call {
	return func(p *lineParser) *Call { return commandCall(MemberCommand(kind, p.someMembers()...)) }
}

// onTimers returns the parser for align or spread. An empty member list means all members.
func onTimers(kind opcode.Code) func(*lineParser) *Call {
	return func(p *lineParser) *Call {
		ids := p.members()
		if len(ids) == p.nodes {
			ids = nil
		}
		return commandCall(MemberCommand(kind, ids...))
	}
}
