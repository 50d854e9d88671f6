package etcdctl

import (
	"google.golang.org/protobuf/proto"

	"go.etcd.io/etcd/api/v3/authpb"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
)

func authResponse(verb api.AuthMethod, a *api.AuthResult, h *pb.ResponseHeader) proto.Message {
	switch verb {
	case api.AuthEnable:
		return &pb.AuthEnableResponse{Header: h}
	case api.AuthDisable:
		return &pb.AuthDisableResponse{Header: h}
	case api.AuthStatus:
		return &pb.AuthStatusResponse{Header: h, Enabled: a.Enabled, AuthRevision: a.Revision}
	case api.UserAdd:
		return &pb.AuthUserAddResponse{Header: h}
	case api.UserDelete:
		return &pb.AuthUserDeleteResponse{Header: h}
	case api.UserGet:
		return &pb.AuthUserGetResponse{Header: h, Roles: a.Names}
	case api.UserList:
		return &pb.AuthUserListResponse{Header: h, Users: a.Names}
	case api.UserPasswd:
		return &pb.AuthUserChangePasswordResponse{Header: h}
	case api.UserGrantRole:
		return &pb.AuthUserGrantRoleResponse{Header: h}
	case api.UserRevokeRole:
		return &pb.AuthUserRevokeRoleResponse{Header: h}
	case api.RoleAdd:
		return &pb.AuthRoleAddResponse{Header: h}
	case api.RoleDelete:
		return &pb.AuthRoleDeleteResponse{Header: h}
	case api.RoleGet:
		return &pb.AuthRoleGetResponse{Header: h, Perm: permissions(a.Permissions)}
	case api.RoleList:
		return &pb.AuthRoleListResponse{Header: h, Roles: a.Names}
	case api.RoleGrantPermission:
		return &pb.AuthRoleGrantPermissionResponse{Header: h}
	case api.RoleRevokePermission:
		return &pb.AuthRoleRevokePermissionResponse{Header: h}
	}
	return nil
}

// details prints the output of "user get --detail": the user, followed by the permissions of each role.
func (p *page) details(o *api.Op, user string) {
	p.line("User: " + user)
	for _, r := range o.Auth.Roles {
		p.line()
		one := *o
		one.Body = &api.Auth{Method: api.RoleGet, Role: r.Name}
		one.Auth = &api.AuthResult{Permissions: r.Permissions}
		p.response(&one, Response(&one))
	}
}

// revoked describes a revoked permission in etcdctl's wording.
func revoked(key, end string) string {
	switch end {
	case "":
		return "Permission of key " + key
	case "\x00":
		return "Permission of range [" + key + ", <open ended>"
	}
	return "Permission of range [" + key + ", " + end + ")"
}

// role prints the read and write permissions of a role.
func (p *page) role(role string, all []*authpb.Permission) {
	p.line("Role " + role)
	for _, list := range []struct {
		title string
		kind  authpb.Permission_Type
	}{{"KV Read:", authpb.Permission_READ}, {"KV Write:", authpb.Permission_WRITE}} {
		p.line(list.title)
		if role == "root" && all == nil {
			p.line("\t[, <open ended>")
		}
		for _, x := range all {
			if x.GetPermType() == list.kind || x.GetPermType() == authpb.Permission_READWRITE {
				p.line("\t" + keysOf(string(x.GetKey()), string(x.GetRangeEnd())))
			}
		}
	}
}

// keysOf formats the key range of a permission.
func keysOf(key, end string) string {
	if end == "" {
		return key
	}
	text := "[" + key + ", " + end + ")"
	if end == "\x00" {
		text = "[" + key + ", <open ended>"
	}
	if key != "" && end == string(api.EncodeRangeEnd(api.PrefixEnd([]byte(key)))) {
		text += " (prefix " + key + ")"
	}
	return text
}
