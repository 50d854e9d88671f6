package sequence

import (
	"fmt"
	"strings"
	"unicode"

	"etcdscope/cluster/api"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/theme"
	"etcdscope/tui/view"
)

// Mermaid returns the history up to at.Pos as a Mermaid sequence diagram, with heartbeats folded. Events up to oldest
// have been discarded. Keys, values and commands are escaped, so that they cannot add statements or markup.
func Mermaid(at explain.Instant, oldest uint64, lang i18n.Lang) string {
	in := &view.Input{Instant: at, End: at.Pos, Oldest: oldest, Lang: lang, Theme: &theme.Theme{}}
	var d diagram
	d.sync(in)
	return d.mermaid(in, d.upTo(in.Pos, len(d.rows)))
}

// mermaid exports the rows with the given indexes.
func (d *diagram) mermaid(in *view.Input, rows []int) string {
	var b strings.Builder
	last := raft.ID(max(len(in.View.Members), d.members))
	fmt.Fprintf(&b, "sequenceDiagram\n    participant c as %s\n", escape(lifelineName(in, clients)))
	for id := raft.ID(1); id <= last; id++ {
		fmt.Fprintf(&b, "    participant %s\n", participant(id))
	}
	note := func(over, text string) { fmt.Fprintf(&b, "    Note over %s: %s\n", over, escape(text)) }
	for _, i := range rows {
		c := d.caption(in, &d.rows[i])
		text := strings.TrimSpace(c.label + " " + c.payload)
		if c.note != "" {
			text += " (" + c.note + ")"
		}
		for _, a := range c.arrows {
			fmt.Fprintf(&b, "    %s%s%s: %s\n", participant(c.from), c.mermaidArrow(a), participant(a.to), escape(text))
		}
		switch {
		case len(c.arrows) > 0:
		case c.kind == roleRow:
			for _, id := range c.changedMembers() {
				label, _ := c.roleLabel(in, id)
				note(participant(id), label+text)
			}
		case c.kind == idleRow || c.kind == commandRow:
			note("c,"+participant(last), text)
		default:
			note(participant(c.from), text)
		}
	}
	return b.String()
}

func participant(id raft.ID) string {
	if id == clients {
		return "c"
	}
	return api.MemberName(id)
}

// mermaidArrow returns a solid line for a request and a dotted one for a response. It ends in a cross if the message
// was lost, and in an open head if it is in flight.
func (c *caption) mermaidArrow(a arrow) string {
	line := "-"
	if c.kind == responseRow || a.message != nil && isResponse(a.message) {
		line = "--"
	}
	return line + [...]string{delivered: ">>", inFlight: ")", lost: "x"}[a.delivery]
}

// escape replaces every character that might mean something to Mermaid, HTML or Markdown with an entity code.
func escape(text string) string {
	var b strings.Builder
	for _, r := range text {
		if unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune(" ()+,-./=?–…→，（）：", r) {
			b.WriteRune(r)
		} else {
			fmt.Fprintf(&b, "#%d;", r)
		}
	}
	return b.String()
}
