package invariant_test

import "etcdscope/raft"

// configure makes a configuration take effect on a member.
func (f *forger) configure(id raft.ID, conf raft.ConfState) {
	v := *f.view.Members[id-1]
	v.Raft.Conf = conf
	f.view.Members[id-1] = &v
	f.trace(id, raft.TraceEvent{Kind: raft.TraceConfig})
}

// confLog gives a member a log of n committed, unapplied conf changes.
func (f *forger) confLog(id raft.ID, n int) {
	p := raft.Persisted{
		HardState: raft.HardState{Term: 1, Commit: raft.Index(n)},
		Snapshot:  raft.SnapshotMeta{Conf: raft.ConfState{Voters: []raft.ID{1, 2, 3}}},
	}
	for i := range n {
		p.Entries = append(p.Entries, raft.Entry{Term: 1, Index: raft.Index(i + 1), Type: raft.EntryConfChangeV2})
	}
	node, err := raft.New(raft.Config{ID: id, ElectionTick: 10, HeartbeatTick: 1}, p)
	if err != nil {
		f.t.Fatal(err)
	}
	v := *f.view.Members[id-1]
	v.Raft = node.View()
	f.view.Members[id-1] = &v
}

// changeConf commits a conf change at index 2, which n1 and n2 apply with the given results.
func (f *forger) changeConf(results ...[]raft.ID) {
	for i := range results {
		node, err := raft.New(raft.Config{ID: raft.ID(i + 1), ElectionTick: 10, HeartbeatTick: 1}, raft.Persisted{
			HardState: raft.HardState{Term: 1, Commit: 1},
			Snapshot:  raft.SnapshotMeta{Conf: raft.ConfState{Voters: []raft.ID{1, 2, 3}}},
			Entries: []raft.Entry{
				{Term: 1, Index: 1, Data: []byte("1")},
				{Term: 1, Index: 2, Type: raft.EntryConfChangeV2},
			},
			Applied: 1,
		})
		if err != nil {
			f.t.Fatal(err)
		}
		f.view.Members[i].Raft = node.View()
	}
	f.propose(1, 1, 2)
	f.store(2, 1, 1, 2, 2)
	for i, voters := range results {
		f.commit(raft.ID(i+1), 1, 2, 3*(1-i)) // only the leader reports the number of voters
		f.view.Members[i].Raft.Conf.Voters = voters
		f.apply(raft.ID(i+1), 1, 2, 2, 0)
	}
}
