package command

import (
	"slices"
	"strings"

	"etcdscope/cluster"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/raft"
)

var partitionSpec = &Spec{
	Name: "partition", Usage: "partition A,B / C,D [/ ...]", Example: "partition n1,n2 / n3",
	parse: parsePartition, slots: []slot{aGroup},
}

// Partition splits the network so that only members of the same group can communicate. Members not listed form one
// additional group.
type Partition struct{ Groups [][]raft.ID }

// parsePartition parses groups separated by / or |. The implicit group of unlisted members is not made explicit,
// because a recording is parsed before it is known which members will have joined.
func parsePartition(p *lineParser) *Call {
	if !p.more() {
		p.missing()
	}
	start := p.peek()
	groups := [][]raft.ID{nil}
	var seen []raft.ID
	for p.more() {
		w := p.take()
		col := w.Col
		for _, part := range splitGroups(w.Text) {
			at := shellwords.Word{Text: part, Col: col}
			col += len([]rune(part))
			switch {
			case part == "/" || part == "|":
				groups = append(groups, nil)
			case part != ",":
				id := p.memberOf(at, part)
				if p.err == nil && slices.Contains(seen, id) {
					p.fail(at, &errdefs.CommandError{Reason: errdefs.Duplicate, Member: id})
				}
				seen = append(seen, id)
				last := &groups[len(groups)-1]
				*last = append(*last, id)
			}
		}
	}
	return actionCall(opcode.Partition, &Partition{p.normalizeGroups(groups, len(seen), start)})
}

// splitGroups splits "n1,n2/n3" into "n1" "," "n2" "/" "n3".
func splitGroups(text string) []string {
	var out []string
	for text != "" {
		i := strings.IndexAny(text, "/|,")
		switch i {
		case -1:
			return append(out, text)
		case 0:
			i = 1
		}
		out, text = append(out, text[:i]), text[i:]
	}
	return out
}

// normalizeGroups drops empty groups, sorts the members of each group, and checks that there are at least two groups,
// counting the implicit one.
func (p *lineParser) normalizeGroups(groups [][]raft.ID, named int, start shellwords.Word) [][]raft.ID {
	groups = slices.DeleteFunc(groups, func(g []raft.ID) bool { return len(g) == 0 })
	for _, g := range groups {
		slices.Sort(g)
	}
	if p.err == nil && (len(groups) == 0 || len(groups) == 1 && named == p.nodes) {
		p.invalid(start, p.spec.Usage)
	}
	return groups
}

// Args implements control.ClusterAction.
func (o *Partition) Args() []string {
	out := make([]string, len(o.Groups))
	for i, g := range o.Groups {
		out[i] = strings.Join(memberWords(g), ",")
	}
	return []string{strings.Join(out, " / ")}
}

// Check implements cluster.Action.
func (o *Partition) Check(w *cluster.Cluster) error { return w.CheckGroups(o.Groups) }

// Do implements cluster.Action.
func (o *Partition) Do(w *cluster.Cluster, e *event.Event) { w.Partition(o.Groups, e) }

// Resize implements Resizable. Members that no longer exist are removed, and new members join the largest group.
func (o *Partition) Resize(had, have int) control.ClusterAction {
	var out [][]raft.ID
	largest := 0
	for _, g := range o.Groups {
		g = slices.DeleteFunc(slices.Clone(g), func(id raft.ID) bool { return int(id) > have })
		if len(g) == 0 {
			continue
		}
		out = append(out, g)
		if len(g) > len(out[largest]) {
			largest = len(out) - 1
		}
	}
	if have > had && len(out) > 0 {
		out[largest] = append(out[largest], allMembers(have)[had:]...)
	}
	return &Partition{out}
}
