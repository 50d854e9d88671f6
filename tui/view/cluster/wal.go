package cluster

import (
	"slices"

	"etcdscope/cluster/state"
	"etcdscope/raft"
	"etcdscope/raft/wal"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// walTail describes how much of a member's log is on disk and, if the member is down, which unsynced entries survived.
type walTail struct {
	durable  raft.Index // last synced entry; below Raft's stable index if fsync is disabled
	survived raft.Index // first unsynced entry that reached the disk before a power loss, or 0
	lost     raft.Index // first entry that will be missing after a restart, or 0
}

func inspectTail(in *view.Input, m *state.MemberView) walTail {
	t := walTail{durable: lastDurable(in, m)}
	if m.Up || t.durable == m.Raft.Last {
		return t
	}
	synced := 0 // number of records up to and including the last durable entry
	for i, r := range slices.Backward(m.Disk.Records) {
		if r.Type == wal.EntryType && r.Index <= t.durable {
			synced = i + 1
			break
		}
	}
	// On restart, a member reads its WAL only up to the first damaged record.
	last, intact := m.Raft.DurableIndex, true
	for i := synced; i < len(m.Disk.Records); i++ {
		r := &m.Disk.Records[i]
		f, ok := m.Disk.Frame(r)
		intact = intact && ok && f.State == wal.Intact
		if e, ok := m.Raft.Entry(r.Index); r.Type != wal.EntryType || !ok || e.Term != r.Term {
			continue
		}
		if !intact {
			last = r.Index - 1
			break
		}
		if last = r.Index; t.survived == 0 && m.DownReason == state.DownPowerOff {
			t.survived = r.Index
		}
	}
	if last < m.Raft.Last {
		t.lost = last + 1
	}
	return t
}

func lastDurable(in *view.Input, m *state.MemberView) raft.Index {
	const lookBack = 64 // exceeds the number of WAL records kept in the member's view
	last := min(m.Raft.Last, m.Raft.DurableIndex)
	for i := last; i > 0 && last-i < lookBack; i-- {
		if in.Connectivity.OnDisk(m, i) {
			return i
		}
	}
	return 0
}

// durable returns the last index of a member's log that is synced to its disk.
func (s *summary) durable(m *state.MemberView) raft.Index { return s.logs.tails[m.ID-1].durable }

// drawWALs draws each member's last synced index and the state of the entries after it.
func (t *table) drawWALs(r frame.Rect) {
	t.line(r, span{fitting(r.W, t.in.T("view.cluster.wal.head"), t.in.T("view.cluster.legend.disk")), t.c.Dim})
	for i, m := range t.in.View.Members {
		cell, durable := t.cell(r, i), t.durable(m)
		text := span{index(durable) + " ", bold(t.c.WAL.Text)}
		if durable == 0 {
			text = span{"– ", t.c.Dim}
		}
		rest := indent(cell.Row(0), t.line(cell, text)-cell.X)
		if !hasLog(m) || m.Raft.Last <= durable {
			continue
		}
		word, symbol := t.tailState(m)
		if cell.H > 1 {
			rest = cell.Row(1)
		}
		last := index(m.Raft.Last)
		t.line(rest, span{fitting(rest.W, last+" "+word.text, symbol+last, symbol), word.style})
	}
}

// tailState returns a word and a symbol that describe the disk state of a member's last log entry, which must be
// unsynced.
func (p *painter) tailState(m *state.MemberView) (word span, symbol string) {
	switch tail := &p.logs.tails[m.ID-1]; {
	case tail.lost > 0:
		return span{p.in.T("view.cluster.legend.lost"), bold(p.c.Fault.Text)}, "✗"
	case tail.survived > 0:
		return span{p.in.T("view.cluster.wal.survived"), p.c.WAL.Text}, "+"
	case !m.Up || !p.in.Connectivity.FsyncEnabled():
		return span{p.in.T("view.cluster.wal.unsynced"), p.c.Candidate.Text}, "…"
	}
	return span{p.in.T("view.cluster.wal.syncing"), p.c.Dim}, "…"
}
