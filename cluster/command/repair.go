package command

import (
	"slices"
	"strings"

	"etcdscope/cluster"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/opcode"
	"etcdscope/raft"
)

var repairSpec = &Spec{
	Name: "repair", Usage: "repair FAULT " + memberList + " [FILE] | repair FAULT A->B... | repair FAULT A<->B...",
	Example: "repair delay n1->n3", parse: parseRepair, slots: []slot{oneOf(repairNames()...), aMemberOf},
	names: repairNames,
}

// repairNames returns the names of the faults that the repair command removes. The others have commands of their own,
// such as restart.
func repairNames() (names []string) {
	for _, t := range fault.Types() {
		if strings.HasPrefix(t.Repair, "repair ") {
			names = append(names, t.Name)
		}
	}
	slices.Sort(names)
	return names
}

// repair is the action that removes faults of one type.
type repair struct {
	targets fault.List // never empty
	args    []string
}

func parseRepair(p *lineParser) *Call {
	name := p.take()
	if !slices.Contains(repairNames(), name.Text) {
		p.unknown(name, errdefs.Fault, repairNames())
		return nil
	}
	t := fault.Types()[slices.IndexFunc(fault.Types(), func(t *fault.Type) bool { return t.Name == name.Text })]
	o := &repair{args: []string{t.Name}}
	if t.Target == fault.OnLink {
		for more := true; more; more = p.more() {
			o.addLinks(p, t)
		}
		return actionCall(opcode.Repair, o)
	}
	members, file := p.firstMembers(), ""
	if o.args = append(o.args, memberWords(members)...); t.Part == fault.Disk {
		file = p.diskFile()
	}
	if file != "" {
		o.args = append(o.args, shellwords.Quote(file))
	}
	for _, id := range members {
		o.targets = append(o.targets, fault.Active{Type: t, Member: id, File: file})
	}
	return actionCall(opcode.Repair, o)
}

// addLinks parses one word such as "n1->n2" or "n1<->n2,n3".
func (o *repair) addLinks(p *lineParser, t *fault.Type) {
	w, arrow := p.take(), "->"
	if strings.Contains(w.Text, "<->") {
		arrow = "<->"
	}
	left, right, found := strings.Cut(w.Text, arrow)
	if !found {
		p.invalid(w, "repair "+t.Name+" n1->n2")
		return
	}
	end := func(text string, col int) []raft.ID {
		if text == "any" {
			text = "all"
		}
		return p.memberList(shellwords.Word{Text: text, Col: col})
	}
	from, to := end(left, w.Col), end(right, w.Col+len([]rune(left))+len(arrow))
	if len(from) == 0 || len(to) == 0 {
		p.invalid(w, "repair "+t.Name+" n1->n2")
	}
	o.args = append(o.args, strings.Join(memberWords(from), ",")+arrow+strings.Join(memberWords(to), ","))
	add := func(from, to raft.ID) {
		if a := (fault.Active{Type: t, Member: from, Peer: to}); o.targets.Find(&a) == nil {
			o.targets = append(o.targets, a)
		}
	}
	for _, a := range from {
		for _, b := range to {
			if add(a, b); arrow == "<->" {
				add(b, a)
			}
		}
	}
}

// Args implements control.ClusterAction.
func (o *repair) Args() []string { return o.args }

// Check implements cluster.Action.
func (o *repair) Check(c *cluster.Cluster) error { return c.CheckRepair(o.targets) }

// Do implements cluster.Action.
func (o *repair) Do(c *cluster.Cluster, e *event.Event) { c.Repair(o.targets, e) }
