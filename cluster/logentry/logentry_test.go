package logentry_test

import (
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"

	"etcdscope/cluster/api"
	"etcdscope/cluster/logentry"
	"etcdscope/raft"
)

// TestDecode decodes an entry that was marshaled by etcd's own code. Decoding must not allocate, because the UI decodes
// whole logs in every frame.
func TestDecode(t *testing.T) {
	data, err := proto.Marshal(&pb.InternalRaftRequest{
		Header: &pb.RequestHeader{ID: 7, Username: "root"},
		Put:    &pb.PutRequest{Key: []byte("x"), Value: []byte("1"), Lease: 5, PrevKv: true},
	})
	if err != nil {
		t.Fatal(err)
	}
	put := raft.Entry{Data: data}
	if i := logentry.Decode(&put); i.Kind != logentry.Put || string(i.Key) != "x" || string(i.Value) != "1" {
		t.Errorf("Decode(put x=1) = %+v", i)
	}
	if cost := testing.AllocsPerRun(100, func() { logentry.Decode(&put) }); cost != 0 {
		t.Errorf("Decode allocated %v times, want 0", cost)
	}
	if i := logentry.Decode(&raft.Entry{Data: data[:5]}); i.Kind != logentry.Invalid {
		t.Errorf("Decode(truncated put) = %+v, want Invalid", i)
	}
}

// TestDecodeOmitsPasswords decodes a request whose password has the field number that other requests use for a role.
func TestDecodeOmitsPasswords(t *testing.T) {
	data, err := proto.Marshal(&pb.InternalRaftRequest{
		AuthUserAdd: &pb.AuthUserAddRequest{Name: "alice", Password: "secret"},
	})
	if err != nil {
		t.Fatal(err)
	}
	i := logentry.Decode(&raft.Entry{Data: data})
	if i.Kind != logentry.Auth || i.Auth != api.UserAdd || string(i.Key) != "alice" || i.Value != nil {
		t.Errorf("Decode(user add alice) = %+v", i)
	}
}
