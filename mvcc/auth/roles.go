package auth

import (
	"bytes"
	"slices"

	"go.etcd.io/etcd/api/v3/authpb"
)

// Permission grants a role access to a key or a key range. End is etcd's range_end.
type Permission struct {
	Access   Access
	Key, End []byte
}

// Access is the type of a permission. Its values match authpb.Permission_Type.
type Access uint8

// The permission types.
const (
	Read Access = iota
	Write
	ReadWrite
)

// String returns etcd's name for a.
func (a Access) String() string { return authpb.Permission_Type(a).String() }

// RoleAdd adds a role with no permissions. Errors are ErrRoleEmpty and ErrRoleAlreadyExist.
func (s *Store) RoleAdd(name string) ([]Row, error) {
	switch {
	case name == "":
		return nil, ErrRoleEmpty
	case s.roles.get(name) != nil:
		return nil, ErrRoleAlreadyExist
	}
	return s.putRole(&authpb.Role{Name: []byte(name)}), nil
}

// RoleDelete deletes a role and revokes it from all users. Errors are ErrRoleNotFound, and ErrInvalidAuthMgmt for the
// root role while authentication is enabled.
func (s *Store) RoleDelete(name string) ([]Row, error) {
	switch {
	case s.enabled && name == Root:
		return nil, ErrInvalidAuthMgmt
	case s.roles.get(name) == nil:
		return nil, ErrRoleNotFound
	}
	s.roles = s.roles.without(name)
	rows := []Row{{Bucket: BucketRoles, Key: []byte(name)}}
	for _, u := range s.users {
		if slices.Contains(u.Roles, name) {
			u = withRoles(u, without(u.Roles, name))
			s.users = s.users.with(u)
			rows = append(rows, userRow(u))
		}
	}
	return s.commit(rows...), nil
}

// RoleGrantPermission adds a permission to a role, or replaces the one for the same range. Errors are
// ErrPermissionNotGiven, ErrInvalidAuthMgmt for an empty key range, and ErrRoleNotFound.
func (s *Store) RoleGrantPermission(name string, p *Permission) ([]Row, error) {
	if p == nil {
		return nil, ErrPermissionNotGiven
	}
	r := s.roles.get(name)
	switch {
	case !p.valid():
		return nil, ErrInvalidAuthMgmt
	case r == nil:
		return nil, ErrRoleNotFound
	}
	next := &authpb.Role{Name: r.Name, KeyPermission: slices.Clone(r.KeyPermission)}
	one := &authpb.Permission{PermType: authpb.Permission_Type(p.Access), Key: p.Key, RangeEnd: p.End}
	// etcd examines only the first permission with this key. If several ranges start at the same key, granting any but the
	// first adds a duplicate instead of updating it.
	at, _ := slices.BinarySearchFunc(next.KeyPermission, p.Key, func(x *authpb.Permission, key []byte) int {
		return bytes.Compare(x.Key, key)
	})
	if at < len(next.KeyPermission) && sameRange(next.KeyPermission[at], p.Key, p.End) {
		next.KeyPermission[at] = one
		return s.putRole(next), nil
	}
	next.KeyPermission = append(next.KeyPermission, one)
	sortByKey(next.KeyPermission)
	return s.putRole(next), nil
}

// RoleRevokePermission removes a permission from a role. Errors are ErrRoleNotFound and ErrPermissionNotGranted.
func (s *Store) RoleRevokePermission(name string, key, end []byte) ([]Row, error) {
	r := s.roles.get(name)
	if r == nil {
		return nil, ErrRoleNotFound
	}
	left := slices.DeleteFunc(slices.Clone(r.KeyPermission), func(p *authpb.Permission) bool {
		return sameRange(p, key, end)
	})
	if len(left) == len(r.KeyPermission) {
		return nil, ErrPermissionNotGranted
	}
	return s.putRole(&authpb.Role{Name: r.Name, KeyPermission: left}), nil
}

// RoleGet returns the permissions of a role, or ErrRoleNotFound. The root role, if it exists, has access to all keys.
func (s *Store) RoleGet(name string) ([]Permission, error) {
	r := s.roles.get(name)
	switch {
	case r == nil:
		return nil, ErrRoleNotFound
	case name == Root:
		return []Permission{{Access: ReadWrite, End: []byte{0}}}, nil
	}
	return permissions(r), nil
}

// RoleList returns the sorted names of all roles.
func (s *Store) RoleList() []string { return s.roles.names() }

// putRole stores r and increments the auth revision.
func (s *Store) putRole(r *authpb.Role) []Row {
	s.roles = s.roles.with(r)
	return s.commit(roleRow(r))
}

func sameRange(p *authpb.Permission, key, end []byte) bool {
	return bytes.Equal(p.Key, key) && bytes.Equal(p.RangeEnd, end)
}

func permissions(r *authpb.Role) []Permission {
	out := make([]Permission, len(r.KeyPermission))
	for i, p := range r.KeyPermission {
		out[i] = Permission{Access: Access(p.PermType), Key: p.Key, End: p.RangeEnd}
	}
	return out
}
