package server

import (
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/raft"
)

func TestDataDirBootstrapsTheLogLikeEtcd(t *testing.T) {
	for _, tt := range []struct {
		profile          string
		entries, members int
	}{
		{config.ProfileEtcd, 3, 0},
		{"paper", 0, 3},
	} {
		f := newFixture(t, config.Config{Profile: tt.profile})
		log, err := openStorage(f).open()
		must(t, err)
		equal(t, tt.profile+": entries", len(log.Entries), tt.entries)
		equal(t, tt.profile+": commit index", log.HardState.Commit, raft.Index(tt.entries))
		equal(t, tt.profile+": members in the backend", len(f.state.cluster.Members), tt.members)
	}
}

func TestFailedDataDirSwapRestoresTheOriginal(t *testing.T) {
	c := newTestCluster(t, config.Config{})
	c.put("k", "v")
	s := c.servers[1]
	s.Crash(0)
	last, original := s.Raft().Last, s.DetachDataDir()
	equal(t, "WAL missing", s.WALMissing(), true)
	s.FailStart("rejected")
	must(t, s.FinishDataDirSwap(original))
	s.Start(0)
	equal(t, "last index", s.Raft().Last, last)
}
