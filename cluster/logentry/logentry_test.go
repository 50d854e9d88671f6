package logentry_test

import (
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"

	"etcdscope/cluster/api"
	"etcdscope/cluster/logentry"
	"etcdscope/raft"
)

// TestDecode reads what etcd's own code writes. A put costs no memory: a picture reads whole logs at every frame.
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
		t.Errorf("a put of x=1 says %+v", i)
	}
	if cost := testing.AllocsPerRun(100, func() { logentry.Decode(&put) }); cost != 0 {
		t.Errorf("to read a put costs %v allocations", cost)
	}
	if i := logentry.Decode(&raft.Entry{Data: data[:5]}); i.Kind != logentry.Invalid {
		t.Errorf("the beginning of a put says %+v", i)
	}
}

// TestDecodeOmitsPasswords reads a request that has one where other requests have a role.
func TestDecodeOmitsPasswords(t *testing.T) {
	data, err := proto.Marshal(&pb.InternalRaftRequest{
		AuthUserAdd: &pb.AuthUserAddRequest{Name: "alice", Password: "secret"},
	})
	if err != nil {
		t.Fatal(err)
	}
	i := logentry.Decode(&raft.Entry{Data: data})
	if i.Kind != logentry.Auth || i.Auth != api.UserAdd || string(i.Key) != "alice" || i.Value != nil {
		t.Errorf("user add alice says %+v", i)
	}
}
