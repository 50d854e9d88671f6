package membership

import (
	"errors"
	"reflect"
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// testCluster has the started voters n1 and n2, the voter n3 that never started, the learner n4, and the removed n5.
func testCluster() Cluster {
	c := Cluster{Removed: []uint64{5}}
	c.Put(api.InitialMember(1))
	c.Put(api.InitialMember(2))
	c.Put(mvcc.Member{ID: 3})
	c.Put(mvcc.Member{ID: 4, IsLearner: true})
	return c
}

func confChange(typ raft.ConfChangeType, id raft.ID, ctx ConfigChangeContext) *raft.ConfChange {
	return &raft.ConfChange{V1: true, Changes: []raft.ConfChangeSingle{{Type: typ, Node: id}}, Context: ctx.JSON()}
}

func TestWithConfChange(t *testing.T) {
	none, promote := ConfigChangeContext{}, ConfigChangeContext{IsPromote: true}
	urlOfN1 := ConfigChangeContext{Member: mvcc.Member{PeerURLs: api.InitialMember(1).PeerURLs}}
	for _, tt := range []struct {
		name   string
		change *raft.ConfChange
		voters int
		err    error
	}{
		{"add", confChange(raft.ConfChangeAddNode, 6, none), 4, nil},
		{"promote", confChange(raft.ConfChangeAddNode, 4, promote), 4, nil},
		{"remove", confChange(raft.ConfChangeRemoveNode, 3, none), 2, nil},
		{"keep own URL", confChange(raft.ConfChangeUpdateNode, 1, urlOfN1), 3, nil},
		{"add existing", confChange(raft.ConfChangeAddNode, 2, none), 3, errIDExists},
		{"add removed", confChange(raft.ConfChangeAddNode, 5, none), 3, ErrIDNotFound},
		{"second learner", confChange(raft.ConfChangeAddLearnerNode, 6, none), 3, errTooManyLearners},
		{"promote voter", confChange(raft.ConfChangeAddNode, 2, promote), 3, errNotLearner},
		{"remove unknown", confChange(raft.ConfChangeRemoveNode, 6, none), 3, ErrIDNotFound},
		{"duplicate URL", confChange(raft.ConfChangeUpdateNode, 2, urlOfN1), 3, errPeerURLExists},
	} {
		c := testCluster()
		next, _, err := c.WithConfChange(tt.change)
		if voters := len(next.VotingMembers()); voters != tt.voters || !errors.Is(err, tt.err) {
			t.Errorf("%s: got %d voters and error %v, want %d and %v", tt.name, voters, err, tt.voters, tt.err)
		}
		if !reflect.DeepEqual(c, testCluster()) {
			t.Errorf("%s: the receiver was modified", tt.name)
		}
	}
}

func TestQuorumOfStartedMembers(t *testing.T) {
	c := testCluster()
	for _, tt := range []struct {
		name      string
		got, want bool
	}{
		{"add a voter", c.IsReadyToAddVotingMember(), false},
		{"remove a started voter", c.IsReadyToRemoveVotingMember(1), false},
		{"remove the voter that never started", c.IsReadyToRemoveVotingMember(3), true},
		{"promote the learner", c.IsReadyToPromoteMember(), true},
		{"keep only the voter that never started", c.IsReadyToSetVoters([]raft.ID{3}), false},
	} {
		if tt.got != tt.want {
			t.Errorf("ready to %s = %v, want %v", tt.name, tt.got, tt.want)
		}
	}
}

func TestSaveChangesAndLoad(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	backend, err := mvcc.NewBackend(t.TempDir())
	must(err)
	defer backend.Close()
	store, err := mvcc.Open(backend)
	must(err)

	before := testCluster()
	before.Removed = nil
	must(before.SaveChanges(&Cluster{}, store))
	after := before
	after.Prune(raft.ConfState{Voters: []raft.ID{1, 2}, Learners: []raft.ID{4}})
	must(after.SaveChanges(&before, store))
	must(store.Commit())

	loaded, err := Load(store)
	must(err)
	if !reflect.DeepEqual(loaded, after) || !loaded.IsIDRemoved(3) {
		t.Errorf("Load() = %+v, want %+v with n3 removed", loaded, after)
	}
}
