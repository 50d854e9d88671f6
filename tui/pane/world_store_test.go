package pane

import (
	"etcdscope/cluster/clock"
	"etcdscope/cluster/disk"
	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/cluster/transport"
	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/raft/wal"
	"etcdscope/watch"
)

// store gives a member a real store with the history of mock 8, and returns it for what comes later.
func (w *world) store(id int) *mvcc.Store {
	b, err := mvcc.NewBackend(w.t.TempDir())
	if err != nil {
		w.t.Fatal(err)
	}
	w.t.Cleanup(func() { _ = b.Close() })
	s, err := mvcc.Open(b)
	if err != nil {
		w.t.Fatal(err)
	}
	txn := func(changes ...string) {
		t := s.Write()
		for _, c := range changes {
			if key, value, put := cutChange(c); put {
				t.Put([]byte(key), []byte(value), 0, false)
			} else {
				t.DeleteRange([]byte(key), nil, false)
			}
		}
		t.End()
	}
	for _, c := range []string{"a=0", "a=1", "b=1", "a=2", "c=1", "a"} {
		txn(c)
	}
	txn("a=3", "d=1")
	txn("c=2")
	s.SetConsistentIndex(5, 3)
	if err := s.Commit(); err != nil {
		w.t.Fatal(err)
	}
	for _, c := range []string{"c", "a=4", "b=2"} {
		txn(c)
	}
	s.SetConsistentIndex(7, 3)
	m := w.member(id)
	m.Store = s.View()
	m.Watchers = []watch.Watcher{
		{ID: 1, Key: []byte("a"), End: []byte("b"), StartRev: 2, NextRev: 13, State: watch.Synced, Buffer: 128},
		{ID: 2, Key: []byte("a"), StartRev: 2, NextRev: 9, State: watch.Unsynced, Queued: 3, Buffer: 128},
		{ID: 3, Key: []byte("b"), StartRev: 1, NextRev: 1, State: watch.Cancelled},
	}
	return s
}

// cutChange reads a=1 as a put and a as a delete.
func cutChange(c string) (key, value string, put bool) {
	for i := range c {
		if c[i] == '=' {
			return c[:i], c[i+1:], true
		}
	}
	return c, "", false
}

// disk gives a member the WAL of mock 9.
func (w *world) disk(id int) {
	d := &w.member(id).Disk
	d.Tail, d.Durable, d.Syncing = "0000000000000001-0000000000000005.wal", 7, true
	d.Files = []disk.File{
		{Name: "0000000000000000-0000000000000000.wal", Size: 4096, Written: 640, Synced: 640},
		{Name: d.Tail, Size: 4096, Written: 480, Synced: 420},
	}
	offset := int64(0)
	for _, r := range []wal.RecordInfo{
		{Type: wal.CRCType},
		{Type: wal.MetadataType},
		{Type: wal.StateType, Term: 2, Vote: 2, Index: 4},
		{Type: wal.EntryType, Term: 2, Index: 5},
		{Type: wal.StateType, Term: 3, Vote: 2, Index: 5},
		{Type: wal.EntryType, Term: 3, Index: 6},
		{Type: wal.EntryType, Term: 3, Index: 7},
		{Type: wal.EntryType, Term: 3, Index: 8},
	} {
		r.File, r.Offset, r.Length = d.Tail, offset, 60
		offset += 60
		d.Records = append(d.Records, r)
	}
}

// past gives the scene a recorded history: an election, a write, heartbeats, and a future beyond the present.
func (w *world) past(s *Input) {
	var list []*event.Event
	rule := func(id, source string) *raft.Rule { return &raft.Rule{ID: id, Source: source} }
	add := func(at clock.Time, e event.Event) {
		e.ID, e.At = uint64(len(list)+1), at
		if e.ID > 1 {
			e.Causes[0] = e.ID - 1
		}
		list = append(list, &e)
	}
	add(95_000, event.Event{Kind: event.Tick, Member: 2, Level: event.LevelSummary, Trace: []raft.TraceEvent{{
		Kind: raft.TraceCandidate, Term: 3,
		Rule: rule("election-timeout", "Raft §5.2"),
	}}})
	vote := &transport.Message{ID: 7, Message: raft.Message{Type: raft.MsgVoteResp, From: 3, To: 2, Term: 3}}
	add(118_000, event.Event{Kind: event.Handle, Member: 2, Msg: vote, Level: event.LevelSummary, Trace: []raft.TraceEvent{{
		Kind: raft.TraceElected, Term: 3, N: 3, Of: 5,
		Rule: rule("majority-elects", "Raft §5.2"),
	}}})
	for i := range clock.Time(14) {
		beat := &transport.Message{ID: uint64(10 + i)}
		beat.Message = raft.Message{Type: raft.MsgHeartbeat, From: 2, To: 1, Term: 3}
		add(120_000+i*1000, event.Event{Kind: event.Deliver, Member: 1, Msg: beat, Level: event.LevelProtocol})
	}
	saved := event.Event{Kind: event.WALWrite, Member: 2, Payload: &event.WALSave{Term: 3, PrevIndex: 7, Last: 8}}
	saved.Level = event.LevelProtocol
	add(140_000, saved)
	add(148_300, event.Event{Kind: event.FsyncDone, Member: 1, Payload: event.SyncedIndex(7), Level: event.LevelProtocol})
	apply := event.Event{Kind: event.Apply, Member: 2, Payload: &event.Applied{Term: 3, Index: 7, Rev: 13, N: 1}}
	apply.Level = event.LevelProtocol
	add(152_000, apply)
	s.End, s.Pos = uint64(len(list)), uint64(len(list)-1)
	s.Event = func(id uint64) *event.Event {
		if id == 0 || id > uint64(len(list)) {
			return nil
		}
		return list[id-1]
	}
	s.Chain = func(id uint64, limit int) (hops []*event.Event) {
		for e := s.Event(id); e != nil && e.Causes[0] > 0 && len(hops) < limit; {
			e = s.Event(e.Causes[0])
			hops = append(hops, e)
		}
		return hops
	}
}

// history gives the scene branches and marks.
func (w *world) history(s *Input) {
	s.Branches = []session.Branch{
		{Name: "A", End: 19, EndAt: 240_000, Commands: 2},
		{Name: "B", Parent: "A", ForkAt: 2, ForkTime: 118_000, End: 19, EndAt: 210_000, Commands: 4, Current: true},
		{Name: "C", Parent: "B", ForkAt: 17, ForkTime: 140_000, End: 30, EndAt: 190_000, Commands: 5},
	}
	s.Marks = []session.Mark{
		{Name: "E3", Kind: "election", Event: 2, At: 118_000},
		{Name: "x5", Kind: "crash", Event: 10, At: 127_000},
		{Name: "before", Kind: "user", Event: 16, At: 140_000},
		{Name: "c", Kind: "break", Event: 19, At: 152_000},
	}
}

// everything is the classroom with stores, disks, a past and branches.
func (w *world) everything() *Input {
	w.store(2)
	w.disk(2)
	w.leases()
	w.claims()
	w.member(2).Inbox = []*transport.Message{w.view.InFlight[1].Message}
	s := w.scene()
	w.past(s)
	w.history(s)
	return s
}
