package auth

import (
	"strings"
	"testing"

	"go.etcd.io/etcd/api/v3/authpb"
)

// FuzzRows checks that arbitrary user and role rows, as from an untrusted snapshot, cause no panic or hang.
func FuzzRows(f *testing.F) {
	user := encode(&authpb.User{Name: []byte("a"), Roles: []string{"r", "root", "r"}})
	role := encode(&authpb.Role{Name: []byte("r"), KeyPermission: []*authpb.Permission{
		{PermType: authpb.READWRITE, Key: []byte("k"), RangeEnd: []byte("a")},
		{PermType: 7, RangeEnd: []byte{0}},
	}})
	hash := "$2a$31$" + strings.Repeat("a", 53)
	f.Add("authRevision", []byte("12345678"), "a", user, "r", role)
	f.Add("authEnabled", []byte{1}, "root", encode(&authpb.User{Name: []byte(Root), Password: []byte(hash)}), "", []byte{})
	f.Fuzz(func(t *testing.T, key string, value []byte, name string, user []byte, role string, perms []byte) {
		s, err := Open(Config{}, func(b Bucket, row func(key, value []byte) error) error {
			switch b {
			case BucketUsers:
				return row([]byte(name), user)
			case BucketRoles:
				return row([]byte(role), perms)
			}
			return row([]byte(key), value)
		})
		if err != nil {
			return
		}
		use(s, name, role)
		if s.Clone().Digest() != s.Digest() {
			t.Error("clone has a different digest")
		}
	})
}

// use calls the methods of s that a server would call.
func use(s *Store, name, role string) {
	info := Info{User: name, Revision: s.Revision()}
	_, _ = s.Enable()
	_, _ = s.CheckPassword(name, "pw")
	_, _ = s.Authenticate(name, "prefix", 1, 1)
	_, _ = s.AuthInfoFromToken("prefix.1", 2)
	_ = s.IsRangePermitted(info, []byte("k"), []byte{0})
	_ = s.IsPutPermitted(info, nil)
	_ = s.IsDeleteRangePermitted(info, []byte("k"), []byte("a"))
	_ = s.IsAdminPermitted(info)
	_, _ = s.UserGrantRole(name, role)
	_, _ = s.UserGet(name)
	_, _ = s.RoleGet(role)
	_, _ = s.RoleGrantPermission(role, &Permission{Key: []byte("k"), End: []byte("z")})
	_, _ = s.RoleRevokePermission(role, []byte("k"), []byte("z"))
	_, _ = s.UserRevokeRole(name, role)
	_, _ = s.RoleDelete(role)
	_, _ = s.UserDelete(name)
	_, _ = s.UserList(), s.RoleList()
	_ = s.View()
	s.Disable()
}
