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

// memberKey returns the backend key of a member, which is its ID in hexadecimal.
func memberKey(id uint64) string { return strconv.FormatUint(id, 16) }

// SaveMember writes the member with the given ID to store.
func (c *Cluster) SaveMember(id uint64, store *mvcc.Store) error {
	row, err := json.Marshal(c.Member(id))
	if err != nil {
		return fmt.Errorf("member %d: %w", id, err)
	}
	store.SetRow(mvcc.BucketMembers, memberKey(id), row)
	return nil
}

// SaveChanges writes the differences between before and c to store, as part of its current batch.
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

// Load reads the members and the removed IDs from store.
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

// confStateKey is the key of the configuration in the meta bucket.
const confStateKey = "confState"

// confState is the JSON form of raftpb.ConfState that etcd stores in its backend.
type confState struct {
	Voters         []raft.ID `json:"voters,omitempty"`
	Learners       []raft.ID `json:"learners,omitempty"`
	VotersOutgoing []raft.ID `json:"voters_outgoing,omitempty"`
	LearnersNext   []raft.ID `json:"learners_next,omitempty"`
	AutoLeave      bool      `json:"auto_leave"`
}

// SaveConfState writes the current Raft configuration to store.
func SaveConfState(conf raft.ConfState, store *mvcc.Store) error {
	row, err := json.Marshal(confState(conf))
	if err != nil {
		return fmt.Errorf("configuration: %w", err)
	}
	store.SetRow(mvcc.BucketMeta, confStateKey, row)
	return nil
}

// LoadConfState reads the Raft configuration from store. It returns nil if none has been saved.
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

// ValidateConfState returns an error if conf contains a member ID that the simulator does not support, which can happen
// with an imported database. conf may be nil.
func ValidateConfState(conf *raft.ConfState) error {
	if conf == nil {
		return nil
	}
	for _, id := range slices.Concat(conf.Voters, conf.Learners, conf.VotersOutgoing, conf.LearnersNext) {
		if id == raft.None || id > config.MaxNodes {
			return fmt.Errorf("configuration: member n%d is outside the range n1 to n%d", id, config.MaxNodes)
		}
	}
	return nil
}

// Encode returns the membership in the format of a snapshot file's data.
func (c *Cluster) Encode() []byte {
	out := snap.Membership{Removed: c.Removed}
	for _, m := range c.Members {
		out.Members = append(out.Members, snap.Member{
			ID: m.ID, PeerURLs: m.PeerURLs, Learner: m.IsLearner, Name: m.Name, ClientURLs: m.ClientURLs,
		})
	}
	data, err := out.Encode()
	if err != nil {
		panic("cannot encode membership: " + err.Error())
	}
	return data
}
