package authz

import (
	"encoding/base64"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/server/wire"
	"etcdscope/mvcc/auth"
)

// PasswordHasher hashes a plaintext password with a salt that the local member chooses.
type PasswordHasher func(password string) ([]byte, error)

// Apply executes a request about users and roles on s. It returns the result and the backend rows that have changed.
func Apply(s *auth.Store, req *pb.InternalRaftRequest, hasher PasswordHasher) (*api.AuthResult, []auth.Row, error) {
	resp, rows, err := &api.AuthResult{}, []auth.Row(nil), error(nil)
	switch {
	case req.AuthEnable != nil:
		rows, err = s.Enable()
	case req.AuthDisable != nil:
		rows = s.Disable()
	case req.AuthUserAdd != nil:
		r := req.AuthUserAdd
		var hash []byte
		if hash, err = hasher.selectPassword(r.Password, r.HashedPassword); err == nil {
			rows, err = s.UserAdd(r.Name, hash, r.Options.GetNoPassword())
		}
	case req.AuthUserChangePassword != nil:
		r := req.AuthUserChangePassword
		var hash []byte
		if hash, err = hasher.selectPassword(r.Password, r.HashedPassword); err == nil {
			rows, err = s.UserChangePassword(r.Name, hash)
		}
	case req.AuthUserDelete != nil:
		rows, err = s.UserDelete(req.AuthUserDelete.Name)
	case req.AuthUserGet != nil:
		resp.Names, err = s.UserGet(req.AuthUserGet.Name)
	case req.AuthUserList != nil:
		resp.Names = s.UserList()
	case req.AuthUserGrantRole != nil:
		rows, err = s.UserGrantRole(req.AuthUserGrantRole.User, req.AuthUserGrantRole.Role)
	case req.AuthUserRevokeRole != nil:
		rows, err = s.UserRevokeRole(req.AuthUserRevokeRole.Name, req.AuthUserRevokeRole.Role)
	default:
		rows, err = applyRole(s, req, resp)
	}
	return resp, rows, err
}

// applyRole executes a request about roles.
func applyRole(s *auth.Store, req *pb.InternalRaftRequest, resp *api.AuthResult) (rows []auth.Row, err error) {
	switch {
	case req.AuthRoleAdd != nil:
		rows, err = s.RoleAdd(req.AuthRoleAdd.Name)
	case req.AuthRoleDelete != nil:
		rows, err = s.RoleDelete(req.AuthRoleDelete.Role)
	case req.AuthRoleGet != nil:
		resp.Permissions, err = s.RoleGet(req.AuthRoleGet.Role)
	case req.AuthRoleList != nil:
		resp.Names = s.RoleList()
	case req.AuthRoleGrantPermission != nil:
		r := req.AuthRoleGrantPermission
		rows, err = s.RoleGrantPermission(r.Name, wire.ParsePermission(r.Perm))
	case req.AuthRoleRevokePermission != nil:
		r := req.AuthRoleRevokePermission
		rows, err = s.RoleRevokePermission(r.Role, r.Key, r.RangeEnd)
	}
	return rows, err
}

// selectPassword returns the password hash in a request. Servers before etcd 3.5 proposed the plaintext instead, and
// then each member hashes it separately.
func (hasher PasswordHasher) selectPassword(password, hashed string) ([]byte, error) {
	if password != "" && hashed == "" {
		return hasher(password)
	}
	hash, err := base64.StdEncoding.DecodeString(hashed)
	if err != nil {
		return nil, auth.ErrNoPasswordUser
	}
	return hash, nil
}
