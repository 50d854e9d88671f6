package authz

import (
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/server/wire"
	"etcdscope/mvcc"
	"etcdscope/mvcc/auth"
	"etcdscope/mvcc/lease"
)

// newChecker returns a Checker and a user who may write, but not read, the key "own". Lease 5 holds the key "other".
func newChecker(t *testing.T) (Checker, auth.Info) {
	c := Checker{Users: auth.New(auth.Config{Second: 1}), Leases: lease.New(lease.Config{})}
	for _, r := range []api.Auth{
		{Method: api.UserAdd, User: auth.Root, NoPassword: true},
		{Method: api.UserGrantRole, User: auth.Root, Role: auth.Root},
		{Method: api.UserAdd, User: "alice", NoPassword: true},
		{Method: api.RoleAdd, Role: "writer"},
		{Method: api.RoleGrantPermission, Role: "writer", Access: auth.Write, Key: []byte("own")},
		{Method: api.UserGrantRole, User: "alice", Role: "writer"},
		{Method: api.AuthEnable},
	} {
		if _, _, err := Apply(c.Users, wire.AuthRequest(&r, "", ""), nil); err != nil {
			t.Fatal(err)
		}
	}
	if _, _, err := c.Leases.Grant(5, 10, 0); err != nil {
		t.Fatal(err)
	}
	c.Leases.Assign("other", 5)
	return c, auth.Info{User: "alice", Revision: c.Users.Revision()}
}

func TestCheckApply(t *testing.T) {
	c, alice := newChecker(t)
	own, other := []byte("own"), []byte("other")
	putOther := []*pb.RequestOp{{Request: &pb.RequestOp_RequestPut{RequestPut: &pb.PutRequest{Key: other}}}}
	for _, tt := range []struct {
		req     *pb.InternalRaftRequest
		allowed bool
	}{
		{&pb.InternalRaftRequest{Put: &pb.PutRequest{Key: own}}, true},
		{&pb.InternalRaftRequest{Put: &pb.PutRequest{Key: other}}, false},
		{&pb.InternalRaftRequest{Put: &pb.PutRequest{Key: own, PrevKv: true}}, false},
		{&pb.InternalRaftRequest{Put: &pb.PutRequest{Key: own, Lease: 5}}, false},
		{&pb.InternalRaftRequest{LeaseRevoke: &pb.LeaseRevokeRequest{ID: 5}}, false},
		{&pb.InternalRaftRequest{Txn: &pb.TxnRequest{Failure: putOther}}, false},
		{&pb.InternalRaftRequest{AuthUserGet: &pb.AuthUserGetRequest{Name: "alice"}}, true},
		{&pb.InternalRaftRequest{AuthUserGet: &pb.AuthUserGetRequest{Name: auth.Root}}, false},
	} {
		if err := c.CheckApply(tt.req, alice); (err == nil) != tt.allowed {
			t.Errorf("CheckApply(%v) = %v, want allowed = %v", tt.req, err, tt.allowed)
		}
	}
}

func TestCheckRequest(t *testing.T) {
	c, alice := newChecker(t)
	root := auth.Info{User: auth.Root, Revision: alice.Revision}
	for _, tt := range []struct {
		body    api.Body
		user    auth.Info
		allowed bool
	}{
		{&api.Get{RangeOp: mvcc.RangeOp{Key: []byte("own")}}, alice, false},
		{&api.Put{PutOp: mvcc.PutOp{Key: []byte("other")}}, alice, true}, // checked when it is applied
		{&api.Defrag{}, alice, false},
		{&api.Defrag{}, root, true},
		{&api.MemberList{}, alice, true},
		{&api.MemberList{}, auth.Info{}, false},
	} {
		if err := c.CheckRequest(&api.Request{Body: tt.body}, tt.user); (err == nil) != tt.allowed {
			t.Errorf("CheckRequest(%T, %q) = %v, want allowed = %v", tt.body, tt.user.User, err, tt.allowed)
		}
	}
}
