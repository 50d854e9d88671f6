package server

import (
	"encoding/json"
	"errors"
	"fmt"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/hashing"
	"etcdscope/cluster/membership"
	"etcdscope/cluster/server/wire"
	"etcdscope/mvcc"
	"etcdscope/mvcc/auth"
	"etcdscope/raft"
	"etcdscope/raft/wal"
)

// Origin describes how a cluster was created, if it did not simply start empty: from a backup, from predefined logs, or
// as a separate cluster with its own token. An Origin is immutable.
type Origin struct {
	*control.Restore                       // the backup that the cluster is restored from, or nil
	InitialState     *control.InitialState // the members' predefined logs, or nil
	EventID          uint64                // the event that created the cluster
	Token            string                // --initial-cluster-token of a separate cluster, or empty
	InitialMembers   []raft.ID             // --initial-cluster of that separate cluster
}

// ClusterID returns the ID of the cluster for a simulation seed. o may be nil. Each Origin yields a different ID, so
// that members of a restored cluster and of the original reject each other's messages.
func (o *Origin) ClusterID(seed uint64) uint64 {
	if o == nil {
		return seed
	}
	h := hashing.Hasher(seed)
	h.Uint(o.EventID)
	if o.Token != "" {
		h.Text(o.Token)
		for _, id := range o.InitialMembers {
			h.Uint(uint64(id))
		}
	}
	return uint64(h)
}

func (o *Origin) isRestore() bool { return o != nil && o.Restore != nil }

func (o *Origin) isSeparateCluster() bool { return o != nil && o.Token != "" }

// SetOrigin chooses the cluster that a member with an empty disk bootstraps. origin is nil for the default cluster.
func (s *Server) SetOrigin(origin *Origin) {
	s.dir.origin, s.dir.joinExisting, s.dirty = origin, false, true
}

// SetJoinExisting sets --initial-cluster-state for a member with an empty disk. If existing is true, the member starts
// with an empty log and waits for the leader. Otherwise it bootstraps a new cluster with the initial members.
func (s *Server) SetJoinExisting(existing bool) { s.dir.joinExisting = existing }

// create creates the WAL and the backend for a member's first start.
func (d *DataDir) create() error {
	opts := d.walOptions()
	opts.Rules.NoSync = false // the start of the log is durable even if the fsync rule is disabled
	log, err := wal.Create(d.disk, d.metadata(), opts)
	if err != nil {
		return err
	}
	d.backend, err = mvcc.NewBackend(d.path)
	switch {
	case err != nil:
		return err
	case !d.bootstrapsLog():
		return errors.Join(d.writePredefinedLog(log), d.writeInitialMembers())
	case d.joinExisting:
		return nil
	}
	if err := d.writeBootstrapEntries(log); err != nil {
		return err
	}
	return log.Sync()
}

// recreate creates the WAL and the backend for a member whose disk has been wiped.
func (d *DataDir) recreate() error {
	if err := d.backend.Close(); err != nil {
		return err
	}
	d.backend = nil
	return d.create()
}

// bootstrapsLog reports whether the log starts with entries that add the initial members, as in etcd. In the Raft paper
// and with predefined logs, the initial configuration is known in advance instead.
func (d *DataDir) bootstrapsLog() bool {
	return d.config.Profile == config.ProfileEtcd && (d.origin == nil || d.origin.isSeparateCluster()) ||
		d.origin.isRestore()
}

// initialMembers returns the configuration that the cluster starts with. All its members are voters.
func (d *DataDir) initialMembers() (conf raft.ConfState) {
	if d.origin.isSeparateCluster() {
		return raft.ConfState{Voters: d.origin.InitialMembers}
	}
	for i := range d.config.Nodes {
		conf.Voters = append(conf.Voters, raft.ID(i+1))
	}
	return conf
}

// initialConfState returns the configuration before the first log entry.
func (d *DataDir) initialConfState() raft.ConfState {
	if d.bootstrapsLog() {
		return raft.ConfState{}
	}
	return d.initialMembers()
}

// writeBootstrapEntries writes one committed entry at term 1 for each initial member, as RawNode.Bootstrap does.
func (d *DataDir) writeBootstrapEntries(log *wal.WAL) error {
	var entries []raft.Entry
	for i, id := range d.initialMembers().Voters {
		ctx, err := json.Marshal(api.InitialMember(id))
		if err != nil {
			return fmt.Errorf("member %d: %w", id, err)
		}
		add := []raft.ConfChangeSingle{{Type: raft.ConfChangeAddNode, Node: id}}
		typ, data := raft.ConfChange{V1: true, Changes: add, Context: ctx}.Encode()
		entries = append(entries, raft.Entry{Term: 1, Index: raft.Index(i + 1), Type: typ, Data: data})
	}
	_, err := log.Save(&raft.HardState{Term: 1, Commit: raft.Index(len(entries))}, entries)
	return err
}

// writeInitialMembers writes the initial configuration directly to a new backend, for a cluster whose log has no
// bootstrap entries. Members that join later need this too, because they cannot learn the initial configuration from
// the log.
func (d *DataDir) writeInitialMembers() error {
	kv, err := mvcc.Open(d.backend)
	if err != nil {
		return err
	}
	var cluster membership.Cluster
	conf := d.initialConfState()
	for _, id := range conf.Voters {
		cluster.Put(api.InitialMember(id))
		if err := cluster.SaveMember(uint64(id), kv); err != nil {
			return err
		}
	}
	if err := membership.SaveConfState(conf, kv); err != nil {
		return err
	}
	return kv.Commit()
}

// writePredefinedLog writes the log that the Origin defines for this member, if any. A member that joins later or has
// been wiped starts with an empty log.
func (d *DataDir) writePredefinedLog(log *wal.WAL) error {
	if d.origin == nil || d.origin.isSeparateCluster() || d.used || int(d.id) > len(d.origin.InitialState.Members) {
		return nil
	}
	var entries []raft.Entry
	for _, x := range d.origin.InitialState.Log(d.id) {
		entry := raft.Entry{Term: x.Term, Index: x.Index}
		if x.Key != "" {
			put := &pb.PutRequest{Key: []byte(x.Key), Value: []byte(x.Value)}
			requestID := uint64(x.Term)<<32 | uint64(x.Index) // must be identical on all members
			data, err := wire.Marshal(&pb.InternalRaftRequest{Put: put}, requestID, auth.Info{})
			if err != nil {
				return err
			}
			entry.Data = data
		}
		entries = append(entries, entry)
	}
	m := &d.origin.InitialState.Members[d.id-1]
	if _, err := log.Save(&raft.HardState{Term: m.Term, Vote: m.Vote, Commit: m.Commit}, entries); err != nil {
		return err
	}
	return log.Sync()
}
