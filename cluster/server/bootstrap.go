package server

import (
	"encoding/json"
	"errors"
	"fmt"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/membershippb"
	"google.golang.org/protobuf/proto"

	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/membership"
	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/raft/wal"
)

// format makes the data directory of a member that starts for the first time.
func (m *Server) format() error {
	o := m.walOptions()
	o.Rules.NoSync = false // the beginning of the log is durable in any case
	log, err := wal.Create(m.disk, m.metadata(), o)
	if err != nil {
		return err
	}
	backend, err := mvcc.NewBackend(m.dir)
	m.backend = backend
	switch {
	case err != nil:
		return err
	case m.bootstraps():
		return m.bootstrap(log)
	}
	return errors.Join(m.writeScene(log), m.founding())
}

// bootstraps says whether the log begins with the founding members, as etcd's does. In the paper, and in profile paper,
// the first configuration is known beforehand and the log begins empty, or as a scene has it.
func (m *Server) bootstraps() bool {
	return m.config.Profile == config.ProfileEtcd && (m.origin == nil || m.foreign()) || m.restored()
}

// bootstrap writes the beginning of etcd's log (RawNode.Bootstrap): one committed entry of term 1 for each founder. A
// member that joins a cluster gets them from its leader.
func (m *Server) bootstrap(log *wal.WAL) error {
	if m.joins {
		return nil
	}
	if err := m.writeFounders(log); err != nil {
		return err
	}
	return log.Sync()
}

func (m *Server) writeFounders(log *wal.WAL) error {
	var entries []raft.Entry
	for i, id := range m.founders().Voters {
		x := api.InitialMember(id)
		text, err := json.Marshal(x)
		if err != nil {
			return fmt.Errorf("member %d: %w", x.ID, err)
		}
		add := []raft.ConfChangeSingle{{Type: raft.ConfChangeAddNode, Node: raft.ID(x.ID)}}
		change := raft.ConfChange{V1: true, Changes: add, Context: text}
		t, data := change.Encode()
		entries = append(entries, raft.Entry{Term: 1, Index: raft.Index(i + 1), Type: t, Data: data})
	}
	_, err := log.Save(&raft.HardState{Term: 1, Commit: raft.Index(len(entries))}, entries)
	return err
}

// founding writes the first configuration into a new database. A member that joins later is told it too, as by etcd's
// --initial-cluster.
func (m *Server) founding() error {
	store, err := mvcc.Open(m.backend)
	if err != nil {
		return err
	}
	var s membership.Cluster
	for _, id := range m.firstConf().Voters {
		s.Put(api.InitialMember(id))
		if err := s.SaveMember(uint64(id), store); err != nil {
			return err
		}
	}
	if err := membership.SaveConfState(m.firstConf(), store); err != nil {
		return err
	}
	return store.Commit()
}

// firstConf returns the configuration before the first entry of the log.
func (m *Server) firstConf() raft.ConfState {
	if m.bootstraps() {
		return raft.ConfState{}
	}
	return m.founders()
}

// founders returns the members that the cluster begins with, all as voters.
func (m *Server) founders() (conf raft.ConfState) {
	if m.foreign() {
		return raft.ConfState{Voters: m.origin.InitialMembers}
	}
	for i := range m.config.Nodes {
		conf.Voters = append(conf.Voters, raft.ID(i+1))
	}
	return conf
}

func (m *Server) metadata() wal.Metadata {
	return wal.Metadata{NodeID: uint64(m.id), ClusterID: m.ClusterID()}
}

// publish tells the cluster the name of a member that was added without one, as etcd's server does at its start. It
// proposes the name again until the entry is applied: a proposal may be lost.
func (m *Server) publish(e *event.Event) {
	self := m.membership.Member(uint64(m.id))
	if self == nil || self.Name != "" || m.host.Now() < m.publishNext || m.node.View().Lead == raft.None {
		return
	}
	m.publishNext = m.host.Now() + m.config.Timing.Request
	req := &etcdserverpb.InternalRaftRequest{
		Header: &etcdserverpb.RequestHeader{ID: m.requestID()},
		ClusterMemberAttrSet: &membershippb.ClusterMemberAttrSetRequest{
			Member_ID: uint64(m.id),
			MemberAttributes: &membershippb.Attributes{
				Name: api.MemberName(m.id), ClientUrls: []string{api.ClientURL(uint64(m.id))},
			},
		},
	}
	data, err := proto.MarshalOptions{Deterministic: true}.Marshal(req)
	if err == nil {
		_ = m.node.Propose(data) // a dropped one is proposed again
		e.Note.Code = event.AttributesPublished
	}
}

// HasPublished says whether the server knows where another one serves clients: a server tells that as soon as it knows a
// leader. Founders need no entry for that here: after the first election it counts as known.
func (m *Server) HasPublished(id raft.ID) bool {
	x, founding := m.Member(id), raft.Term(0)
	if m.bootstraps() {
		founding = 1
	}
	return x != nil && len(x.ClientURLs) > 0 && m.node.View().Term > founding
}

// published applies the name and the client URLs of a member; those of a removed one are ignored.
func (m *Server) published(r *membershippb.ClusterMemberAttrSetRequest) error {
	have := m.membership.Member(r.GetMember_ID())
	if have == nil || r.MemberAttributes == nil {
		return nil
	}
	x := *have
	x.Name, x.ClientURLs = r.MemberAttributes.Name, r.MemberAttributes.ClientUrls
	m.membership.Put(x)
	return m.membership.SaveMember(x.ID, m.store)
}
