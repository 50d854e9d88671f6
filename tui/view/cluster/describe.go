package cluster

import (
	"slices"
	"strings"

	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/tui/view"
)

// describedWidth is the width to which Describe shortens a request, an entry or a value.
const describedWidth = 48

// Describe implements [view.View]. It lists the members and their layers, the faults, the clients, the messages, and
// finally the current request or election.
func (v *View) Describe(in *view.Input) (lines []string) {
	if isEmpty(in) {
		return nil
	}
	p := v.painter(nil, in)
	for _, m := range in.View.Members {
		lines = append(lines, p.describeMember(m)...)
	}
	for side := range p.partition.sides {
		if len(p.partition.sides) > 1 {
			lines = append(lines, p.sideStatus(side).text)
		}
	}
	for _, f := range p.faults() {
		lines = append(lines, in.T("view.cluster.describe.fault", "fault", f.String()))
	}
	for _, o := range p.shownRequests() {
		_, outcome := p.outcome(o, describedWidth)
		request := view.RequestLabel(&o.Request, describedWidth)
		line := in.ClientName(o.Client()) + " " + request + ": " + outcome.text + " " + p.overwriteNote(o)
		lines = append(lines, strings.TrimSpace(line))
	}
	return slices.Concat(lines, in.DescribePrograms(), p.describeMessages(), p.describePanel())
}

func (p *painter) describeMember(m *state.MemberView) []string {
	c := p.describeRole(m)
	term := p.in.T("view.cluster.term", "term", number(m.Raft.Term))
	parts := []string{c.role, term, c.detail.text, p.badge(m, nil).text}
	if left, runs := m.ElectionTimer(); runs && !p.in.HideTimers {
		timeout := view.FormatDuration(p.in.View.Config.Timing.Ticks(left))
		parts = append(parts, p.in.T("view.cluster.election.timeout")+" "+timeout)
	}
	parts = slices.DeleteFunc(parts, func(s string) bool { return s == "" })
	lines := []string{name(m.ID) + ": " + strings.Join(parts, ", ")}
	add := func(layer view.Layers, text string) {
		if p.in.Shows(layer) {
			lines = append(lines, "  "+text)
		}
	}
	add(view.Log, p.in.T("view.cluster.log.title")+": "+p.describeLog(m))
	add(view.WAL, "WAL: "+p.in.T("view.cluster.wal.head")+" "+index(p.durable(m)))
	if m.Store != nil {
		values := []string{"revision " + number(m.Store.Revision)}
		for _, key := range slices.Sorted(slices.Values(p.keys)) {
			if kv, ok := m.Store.Get(key, 0); ok {
				values = append(values, view.KeyValue(kv.Key, kv.Value, describedWidth))
			}
		}
		if more := m.Store.Len() - len(p.keys); more > 0 {
			values = append(values, "+"+number(more))
		}
		add(view.MVCC, "MVCC: "+strings.Join(values, ", "))
	}
	for _, o := range p.watches[m.ID-1] {
		add(view.Watch, "Watch: "+p.in.ClientName(o.Client())+" "+p.lastSeen(o, describedWidth).text+
			" ("+p.watcherDetail(m, o, describedWidth).text+")")
	}
	return lines
}

func (p *painter) describeLog(m *state.MemberView) string {
	const shown = 4
	if !hasLog(m) || m.Raft.Last == 0 {
		return p.in.T("view.cluster.log.empty")
	}
	first := max(m.Raft.First, max(m.Raft.Last, shown)-shown+1)
	var parts []string
	if first > 1 {
		parts = append(parts, "+"+number(first-1))
	}
	for i := first; i <= m.Raft.Last; i++ {
		e, _ := m.Raft.Entry(i)
		parts = append(parts, index(i)+" "+shortTerm(e.Term)+" "+view.EntryLabel(&e, describedWidth)+
			" ("+p.stateWord(p.stateOf(m, i))+")")
	}
	return strings.Join(parts, ", ")
}

func (p *painter) describeMessages() (lines []string) {
	flights := slices.DeleteFunc(slices.Clone(p.in.View.InFlight), func(f transport.InFlight) bool {
		return p.chipOf(f.Message).rank == idle && !f.Held
	})
	for _, f := range flights[:min(len(flights), maxChips)] {
		text := name(f.From) + " → " + name(f.To) + ": " + p.chipOf(f.Message).long
		if f.Held {
			text += " (" + p.in.T("view.cluster.link.held") + ")"
		} else if f.Lost {
			text += " (" + p.in.T("view.cluster.describe.lost") + ")"
		}
		lines = append(lines, text)
	}
	if more := len(flights) - maxChips; more > 0 {
		lines = append(lines, p.in.T("view.cluster.omitted", "n", number(more)))
	}
	return lines
}

func (p *painter) describePanel() []string {
	title, _ := p.panelTitle(describedWidth)
	lines := []string{title}
	if p.subject.request != nil {
		for _, s := range p.path() {
			lines = append(lines, "  "+bullets[s.state]+" "+s.label+": "+s.text)
		}
	}
	for i := range p.subject.campaigns {
		c := &p.subject.campaigns[i]
		for _, row := range c.votes.Rows[:c.votes.NumRows] {
			count := number(row.Granted.Len()) + "/" + number(row.Voters)
			lines = append(lines, "  "+p.campaignText(c)+": "+names(row.Granted.All())+", "+count+", "+p.quorumText(&row))
		}
	}
	return lines
}
