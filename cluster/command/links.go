package command

import (
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/predicate"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// This file parses and formats the link and message selectors that the network commands share.

// atArrow reports whether the next words have the form "A->B", "A ->B", "A-> B" or "A -> B".
func (p *lineParser) atArrow() bool {
	if !p.more() {
		return false
	}
	return strings.Contains(p.words[p.pos].Text, "->") ||
		p.pos+1 < len(p.words) && strings.HasPrefix(p.words[p.pos+1].Text, "->")
}

// links parses "A->B" or, unless arrow is set, the bidirectional "A B". A bidirectional link is normalized so that the
// lower ID comes first and "any" last.
func (p *lineParser) links(arrow bool) transport.LinkSelector {
	first := p.peek()
	if !p.atArrow() && arrow {
		if p.more() {
			p.invalid(first, p.spec.Usage)
		}
		p.missing()
		return transport.LinkSelector{}
	}
	l := transport.LinkSelector{OneWay: p.atArrow()}
	if l.OneWay {
		l.From, l.To = p.arrow()
	} else {
		l.From, l.To = p.end(p.take()), p.end(p.take())
		if l.From > l.To && l.To != 0 || l.From == 0 {
			l.From, l.To = l.To, l.From
		}
	}
	if p.err == nil && l.From == l.To && l.From != 0 {
		p.fail(first, &errdefs.CommandError{Reason: errdefs.Duplicate, Member: l.From})
	}
	return l
}

// arrow parses the endpoints of "A->B", which may span up to three words.
func (p *lineParser) arrow() (from, to raft.ID) {
	w := p.take()
	left, right, found := strings.Cut(w.Text, "->")
	at := shellwords.Word{Text: right, Col: w.Col + len([]rune(left)) + 2}
	if !found {
		next := p.take()
		right = strings.TrimPrefix(next.Text, "->")
		at = shellwords.Word{Text: right, Col: next.Col + 2}
	}
	if right == "" {
		at = p.take()
	}
	w.Text = left
	return p.end(w), p.end(at)
}

// end resolves a link endpoint. "any" yields raft.None.
func (p *lineParser) end(w shellwords.Word) raft.ID {
	if w.Text == "any" {
		return raft.None
	}
	return p.memberOf(w, w.Text, "any")
}

// messageID parses an optional message ID of the form "#ID".
func (p *lineParser) messageID() (id uint64, ok bool) {
	if !p.more() || !strings.HasPrefix(p.peek().Text, "#") {
		return 0, false
	}
	w := p.take()
	return uint64(p.numberIn(w, w.Text[1:], 1, maxEvent)), p.err == nil
}

// kinds parses the remaining words as message types and returns them sorted and deduplicated.
func (p *lineParser) kinds() []raft.MessageType {
	var out []raft.MessageType
	for p.more() {
		w := p.take()
		kind, ok := predicate.KindOf(w.Text)
		if !ok {
			p.unknown(w, errdefs.MessageKind, predicate.KindNames())
			return nil
		}
		if !slices.Contains(out, kind) {
			out = append(out, kind)
		}
	}
	slices.Sort(out)
	return out
}

func linkWords(l transport.LinkSelector) string {
	from, to := endName(l.From), endName(l.To)
	if l.OneWay {
		return from + "->" + to
	}
	return from + " " + to
}

func endName(id raft.ID) string {
	if id == raft.None {
		return "any"
	}
	return predicate.MemberName(id)
}

// messageWords formats a message ID, or a link direction followed by message types.
func messageWords(which transport.MessageSelector) []string {
	if which.MsgID != 0 {
		return []string{"#" + strconv.FormatUint(which.MsgID, 10)}
	}
	words := []string{endName(which.From) + "->" + endName(which.To)}
	for _, t := range which.Types {
		words = append(words, predicate.KindName(t))
	}
	return words
}
