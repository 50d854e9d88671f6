package wire

import (
	"go.etcd.io/etcd/api/v3/authpb"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/mvcc/auth"
)

// AuthRequest converts a request about users and roles for the log. A new password is given either in plaintext or
// hashed; the other argument is empty.
func AuthRequest(a *api.Auth, password, hashed string) *pb.InternalRaftRequest {
	req := &pb.InternalRaftRequest{}
	switch a.Method {
	case api.AuthEnable:
		req.AuthEnable = &pb.AuthEnableRequest{}
	case api.AuthDisable:
		req.AuthDisable = &pb.AuthDisableRequest{}
	case api.AuthStatus:
		req.AuthStatus = &pb.AuthStatusRequest{}
	case api.UserAdd:
		options := &authpb.UserAddOptions{NoPassword: a.NoPassword}
		req.AuthUserAdd = &pb.AuthUserAddRequest{
			Name: a.User, Password: password, HashedPassword: hashed, Options: options,
		}
	case api.UserPasswd:
		req.AuthUserChangePassword = &pb.AuthUserChangePasswordRequest{
			Name: a.User, Password: password, HashedPassword: hashed,
		}
	case api.UserDelete:
		req.AuthUserDelete = &pb.AuthUserDeleteRequest{Name: a.User}
	case api.UserGet:
		req.AuthUserGet = &pb.AuthUserGetRequest{Name: a.User}
	case api.UserList:
		req.AuthUserList = &pb.AuthUserListRequest{}
	case api.UserGrantRole:
		req.AuthUserGrantRole = &pb.AuthUserGrantRoleRequest{User: a.User, Role: a.Role}
	case api.UserRevokeRole:
		req.AuthUserRevokeRole = &pb.AuthUserRevokeRoleRequest{Name: a.User, Role: a.Role}
	default:
		roleRequest(req, a)
	}
	return req
}

// roleRequest fills in req for a request about roles.
func roleRequest(req *pb.InternalRaftRequest, a *api.Auth) {
	switch a.Method {
	case api.RoleAdd:
		req.AuthRoleAdd = &pb.AuthRoleAddRequest{Name: a.Role}
	case api.RoleDelete:
		req.AuthRoleDelete = &pb.AuthRoleDeleteRequest{Role: a.Role}
	case api.RoleGet:
		req.AuthRoleGet = &pb.AuthRoleGetRequest{Role: a.Role}
	case api.RoleList:
		req.AuthRoleList = &pb.AuthRoleListRequest{}
	case api.RoleGrantPermission:
		req.AuthRoleGrantPermission = &pb.AuthRoleGrantPermissionRequest{Name: a.Role, Perm: &authpb.Permission{
			PermType: authpb.Permission_Type(a.Access), Key: a.Key, RangeEnd: api.EncodeRangeEnd(a.End),
		}}
	case api.RoleRevokePermission:
		req.AuthRoleRevokePermission = &pb.AuthRoleRevokePermissionRequest{
			Role: a.Role, Key: a.Key, RangeEnd: api.EncodeRangeEnd(a.End),
		}
	}
}

// IsAuthRequest reports whether r manages or queries users and roles. It is false for Authenticate.
func IsAuthRequest(r *pb.InternalRaftRequest) bool {
	return r.AuthEnable != nil || r.AuthDisable != nil || r.AuthStatus != nil ||
		r.AuthUserAdd != nil || r.AuthUserDelete != nil || r.AuthUserGet != nil || r.AuthUserList != nil ||
		r.AuthUserChangePassword != nil || r.AuthUserGrantRole != nil || r.AuthUserRevokeRole != nil ||
		r.AuthRoleAdd != nil || r.AuthRoleDelete != nil || r.AuthRoleGet != nil || r.AuthRoleList != nil ||
		r.AuthRoleGrantPermission != nil || r.AuthRoleRevokePermission != nil
}

// ParsePermission converts a protobuf permission. It returns nil if p is nil.
func ParsePermission(p *authpb.Permission) *auth.Permission {
	if p == nil {
		return nil
	}
	return &auth.Permission{Access: auth.Access(p.PermType), Key: p.Key, End: p.RangeEnd}
}
