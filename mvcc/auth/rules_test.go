package auth

import (
	"errors"
	"testing"

	"go.etcd.io/etcd/api/v3/authpb"

	"etcdscope/cluster/config/rule"
)

// TestStalePermCache checks that a member that keeps its old permission cache after a snapshot rejects permitted
// requests until the next change to users or roles.
func TestStalePermCache(t *testing.T) {
	leader, f := New(Config{}), file{}
	do := func(rows []Row, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		f.write(rows)
	}
	do(leader.UserAdd(Root, nil, true))
	do(leader.UserGrantRole(Root, Root))
	do(leader.UserAdd("alice", nil, true))
	do(leader.RoleAdd("r"))
	do(leader.RoleGrantPermission("r", &Permission{Access: Write, Key: []byte("k")}))
	do(leader.UserGrantRole("alice", "r"))
	do(leader.Enable())
	for _, on := range []bool{true, false} {
		var rules Rules
		if err := rule.Switch(&rules, "auth-cache-renewed", on); err != nil {
			t.Fatal(err)
		}
		s := New(Config{}) // a running member that has applied nothing yet
		s.SetRules(rules)
		if err := s.Recover(f.read); err != nil || s.Digest() != leader.Digest() {
			t.Fatal("users and roles differ after Recover:", err)
		}
		info := Info{User: "alice", Revision: s.Revision()}
		if err := s.IsPutPermitted(info, []byte("k")); on != (err == nil) || !on && !errors.Is(err, ErrPermissionDenied) {
			t.Errorf("with the rule %v: %v", on, err)
		}
		if _, err := s.RoleAdd("s"); err != nil {
			t.Fatal(err)
		}
		info.Revision++
		if err := s.IsPutPermitted(info, []byte("k")); err != nil {
			t.Errorf("after the next change: %v", err)
		}
	}
}

// TestUnknownAccess checks that a permission of an unknown type grants nothing.
func TestUnknownAccess(t *testing.T) {
	role := &authpb.Role{Name: []byte("r"), KeyPermission: []*authpb.Permission{{PermType: 7, Key: []byte("k")}}}
	user := &authpb.User{Name: []byte("alice"), Roles: []string{"r"}}
	f := file{}
	f.write([]Row{roleRow(role), userRow(user), enabledRow(true), revisionRow(9)})
	s, err := Open(Config{}, f.read)
	if err != nil {
		t.Fatal(err)
	}
	info := Info{User: "alice", Revision: 9}
	for _, err := range []error{s.IsPutPermitted(info, []byte("k")), s.IsRangePermitted(info, []byte("k"), nil)} {
		if !errors.Is(err, ErrPermissionDenied) {
			t.Error(err)
		}
	}
}

// TestDamagedRows checks that Open rejects malformed rows.
func TestDamagedRows(t *testing.T) {
	for _, row := range []Row{
		{BucketAuth, []byte(keyRevision), []byte{1}},
		{BucketUsers, []byte("a"), []byte{0xff}},
		{BucketUsers, []byte("a"), []byte{}},
		{BucketRoles, []byte("a"), []byte{0xff}},
		{BucketRoles, []byte("a"), []byte{}},
	} {
		f := file{}
		f.write([]Row{row})
		if s, err := Open(Config{}, f.read); err == nil || s != nil {
			t.Errorf("%s %q %q was accepted", row.Bucket, row.Key, row.Value)
		}
	}
}
