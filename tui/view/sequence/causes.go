package sequence

import (
	"slices"

	"etcdscope/cluster/event"
	"etcdscope/cluster/transport"
	"etcdscope/tui/view"
)

// causeRows returns the indexes of the rows that show the causal chain in.Causes, ascending.
func (d *diagram) causeRows(in *view.Input) []int {
	var rows []int
	for n, id := range in.Causes {
		e := eventAt(in, id)
		if e == nil {
			continue
		}
		for i := d.search(id); i < len(d.rows) && d.rows[i].id == id; i++ {
			// A row that sends messages belongs to the causal chain only if the arrival of one of those messages does.
			// That case is handled below.
			if kind := d.rows[i].kind; kind != idleRow && (kind != sendRow || n == len(in.Causes)-1) {
				rows = append(rows, i)
			}
		}
		if e.Msg != nil {
			if i, ok := d.messageRow(e.Msg.ID, e.Msg.SendEvent); ok {
				rows = append(rows, i)
			}
		}
		if e.Kind == event.ClientRequest && d.command(in, e.Op) != nil {
			rows = append(rows, d.search(d.command(in, e.Op).ID))
		}
	}
	slices.Sort(rows)
	return slices.Compact(rows)
}

// messageSearch is the maximum number of rows that messageRow searches.
const messageSearch = 256

// messageRow returns the index of the row that shows the message with the given ID, which was sent in event sentBy.
func (d *diagram) messageRow(id, sentBy uint64) (int, bool) {
	first := d.search(sentBy)
	for i := first; i < min(len(d.rows), first+messageSearch); i++ {
		r := &d.rows[i]
		if r.kind == receiveRow && r.received.ID == id ||
			slices.ContainsFunc(r.messages, func(m *transport.Message) bool { return m.ID == id }) {
			return i, true
		}
	}
	return 0, false
}
