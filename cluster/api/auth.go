package api

import (
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc/auth"
)

// AuthMethod identifies an RPC of etcd's Auth service.
type AuthMethod uint8

// The RPCs of the Auth service.
const (
	AuthEnable AuthMethod = iota + 1
	AuthDisable
	AuthStatus
	UserAdd
	UserDelete
	UserGet
	UserList
	UserPasswd
	UserGrantRole
	UserRevokeRole
	RoleAdd
	RoleDelete
	RoleGet
	RoleList
	RoleGrantPermission
	RoleRevokePermission
	Authenticate // sent only by external clients; simulated clients authenticate implicitly
)

// authMethods holds the etcdctl command for each AuthMethod.
var authMethods = [...]string{
	AuthEnable: "auth enable", AuthDisable: "auth disable", AuthStatus: "auth status",
	UserAdd: "user add", UserDelete: "user delete", UserGet: "user get", UserList: "user list",
	UserPasswd: "user passwd", UserGrantRole: "user grant-role", UserRevokeRole: "user revoke-role",
	RoleAdd: "role add", RoleDelete: "role delete", RoleGet: "role get", RoleList: "role list",
	RoleGrantPermission: "role grant-permission", RoleRevokePermission: "role revoke-permission",
	Authenticate: "authenticate",
}

// String returns the etcdctl command, such as "user add".
func (v AuthMethod) String() string {
	if int(v) < len(authMethods) {
		return authMethods[v]
	}
	return "?"
}

// readOnly reports whether the RPC leaves users and roles unchanged.
func (v AuthMethod) readOnly() bool {
	return v == AuthStatus || v == UserGet || v == UserList || v == RoleGet || v == RoleList || v == Authenticate
}

// Auth is a request to the Auth service. Method determines which fields are used.
type Auth struct {
	Method     AuthMethod
	User, Role string
	Password   string
	NoPassword bool
	Detail     bool // UserGet: also fetch the permissions of the user's roles
	Access     auth.Access
	Key, End   []byte // key range of a permission, as in mvcc.Store.Range

	PartOfEnable  bool        // whether this request is one of the steps of "auth enable"
	PartialResult *AuthResult // UserGet with Detail: the results collected so far
}

func (a *Auth) traits() Traits {
	return Traits{Kind: opcode.ClientAuth, Mode: Proposal, Mutates: !a.Method.readOnly(), Key: a.Key, End: a.End}
}
