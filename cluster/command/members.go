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

// memberOf resolves one name: n1…, leader, and the words in also (which the caller handles).
func (p *lineParser) memberOf(w shellwords.Word, text string, also ...string) raft.ID {
	if text == "leader" {
		if p.leader == 0 {
			p.refuse(w, &errdefs.CommandError{Reason: errdefs.LeaderUnknown})
		}
		return p.leader
	}
	if i := slices.Index(predicate.MemberNames(min(p.nodes+p.spare, config.MaxNodes)), text); i >= 0 {
		return raft.ID(i + 1)
	}
	valid := predicate.MemberNames(p.nodes)
	if i := slices.Index(valid, "n"+text); i >= 0 && p.program != "" { // its ID, as member list has it
		return raft.ID(i + 1)
	}
	r := errdefs.NoSuch(errdefs.Member, text, append(append(valid, "leader"), also...))
	switch number := strings.TrimPrefix(text, "n"); {
	case slices.Contains(valid, "n"+text):
		r.Suggestion = "n" + text
	case predicate.IsDigits(number): // it is not there, whatever looks like it
		r.Suggestion = ""
	}
	p.refuse(w, r)
	return 0
}

// someMembers reads at least one member.
func (p *lineParser) someMembers() []raft.ID {
	ids := p.members()
	if len(ids) == 0 {
		p.missing()
	}
	return ids
}

// members reads all members that follow: "n1 n2", "n1,n2", "leader", "all". A member named twice counts once.
func (p *lineParser) members() []raft.ID {
	var ids []raft.ID
	for p.more() {
		ids = appendNew(ids, p.memberList(p.take())...)
	}
	return ids
}

// memberList reads the members in one word: "n1", "n1,n2", "all".
func (p *lineParser) memberList(w shellwords.Word) []raft.ID {
	var ids []raft.ID
	col := w.Col
	for _, text := range strings.Split(w.Text, ",") {
		at := shellwords.Word{Text: text, Col: col}
		col += len([]rune(text)) + 1
		switch {
		case text == "all":
			ids = appendNew(ids, everyone(p.nodes)...)
		case text != "" || w.Text == "":
			ids = appendNew(ids, p.memberOf(at, text, "all"))
		}
	}
	return ids
}

func everyone(nodes int) []raft.ID {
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

// onMembers reads a command that names at least one member.
func onMembers(kind opcode.Code) func(*lineParser) *Call {
	return func(p *lineParser) *Call { return world(ToMembers(kind, p.someMembers()...)) }
}

// onTimers reads align and spread: no member means all of them.
func onTimers(kind opcode.Code) func(*lineParser) *Call {
	return func(p *lineParser) *Call {
		ids := p.members()
		if len(ids) == p.nodes {
			ids = nil
		}
		return world(ToMembers(kind, ids...))
	}
}
