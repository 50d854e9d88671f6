package membership

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strconv"

	"etcdscope/cluster/config"
	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/raft/snap"
)

// memberKey is a member's number in the file: etcd writes hexadecimal text.
func memberKey(id uint64) string { return strconv.FormatUint(id, 16) }

// SaveMember writes a member's row.
func (c *Cluster) SaveMember(id uint64, store *mvcc.Store) error {
	row, err := json.Marshal(c.Member(id))
	if err != nil {
		return fmt.Errorf("member %d: %w", id, err)
	}
	store.SetRow(mvcc.BucketMembers, memberKey(id), row)
	return nil
}

// SaveChanges writes what differs from the membership before, in the transaction of the entry that is applied.
func (c *Cluster) SaveChanges(before *Cluster, store *mvcc.Store) error {
	for i := range before.Members {
		if id := before.Members[i].ID; c.Member(id) == nil {
			store.DeleteRow(mvcc.BucketMembers, memberKey(id))
			store.SetRow(mvcc.BucketMembersRemoved, memberKey(id), []byte("removed"))
		}
	}
	for i := range c.Members {
		m := &c.Members[i]
		if old := before.Member(m.ID); old != nil && reflect.DeepEqual(*old, *m) {
			continue
		}
		if err := c.SaveMember(m.ID, store); err != nil {
			return err
		}
	}
	return nil
}

// Load reads the members that a file has.
func Load(store *mvcc.Store) (c Cluster, err error) {
	err = store.Rows(mvcc.BucketMembers, func(key, value []byte) error {
		var m mvcc.Member
		if err := json.Unmarshal(value, &m); err != nil {
			return fmt.Errorf("member %q: %w", key, err)
		}
		c.Put(m)
		return nil
	})
	if err != nil {
		return c, err
	}
	err = store.Rows(mvcc.BucketMembersRemoved, func(key, _ []byte) error {
		id, err := strconv.ParseUint(string(key), 16, 64)
		if err != nil {
			return fmt.Errorf("removed member %q: %w", key, err)
		}
		c.Removed = append(c.Removed, id)
		return nil
	})
	slices.Sort(c.Removed)
	return c, err
}

// confStateKey is the row of the meta bucket that holds the configuration, in the form of raftpb.ConfState.
const confStateKey = "confState"

// confState is raftpb.ConfState as etcd writes it to its file.
type confState struct {
	Voters         []raft.ID `json:"voters,omitempty"`
	Learners       []raft.ID `json:"learners,omitempty"`
	VotersOutgoing []raft.ID `json:"voters_outgoing,omitempty"`
	LearnersNext   []raft.ID `json:"learners_next,omitempty"`
	AutoLeave      bool      `json:"auto_leave"`
}

// SaveConfState writes the configuration in force.
func SaveConfState(conf raft.ConfState, store *mvcc.Store) error {
	row, err := json.Marshal(confState(conf))
	if err != nil {
		return fmt.Errorf("configuration: %w", err)
	}
	store.SetRow(mvcc.BucketMeta, confStateKey, row)
	return nil
}

// LoadConfState reads the configuration that a file has; nil when it has none.
func LoadConfState(store *mvcc.Store) (*raft.ConfState, error) {
	row, ok, err := store.Row(mvcc.BucketMeta, confStateKey)
	if err != nil || !ok {
		return nil, err
	}
	var c confState
	if err := json.Unmarshal(row, &c); err != nil {
		return nil, fmt.Errorf("configuration: %w", err)
	}
	out := raft.ConfState(c)
	return &out, nil
}

// ValidateConfState refuses a configuration of members that this world does not have: a file may come from elsewhere.
func ValidateConfState(conf *raft.ConfState) error {
	if conf == nil {
		return nil
	}
	for _, id := range slices.Concat(conf.Voters, conf.Learners, conf.VotersOutgoing, conf.LearnersNext) {
		if id == raft.None || id > config.MaxNodes {
			return fmt.Errorf("configuration: it names n%d, and numbers go from n1 to n%d", id, config.MaxNodes)
		}
	}
	return nil
}

// Encode is the membership as a snapshot file holds it.
func (c *Cluster) Encode() []byte {
	out := snap.Membership{Removed: c.Removed}
	for _, m := range c.Members {
		out.Members = append(out.Members, snap.Member{
			ID: m.ID, PeerURLs: m.PeerURLs, Learner: m.IsLearner, Name: m.Name, ClientURLs: m.ClientURLs,
		})
	}
	data, err := out.Encode()
	if err != nil {
		panic("a membership is plain data: " + err.Error())
	}
	return data
}
