package api

import (
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc/auth"
)

// AuthVerb identifies an RPC of etcd's Auth service.
type AuthVerb uint8

// The RPCs of the Auth service.
const (
	AuthEnable AuthVerb = iota + 1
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

// authVerbs holds the etcdctl command for each verb.
var authVerbs = [...]string{
	AuthEnable: "auth enable", AuthDisable: "auth disable", AuthStatus: "auth status",
	UserAdd: "user add", UserDelete: "user delete", UserGet: "user get", UserList: "user list",
	UserPasswd: "user passwd", UserGrantRole: "user grant-role", UserRevokeRole: "user revoke-role",
	RoleAdd: "role add", RoleDelete: "role delete", RoleGet: "role get", RoleList: "role list",
	RoleGrantPermission: "role grant-permission", RoleRevokePermission: "role revoke-permission",
	Authenticate: "authenticate",
}

// String returns the etcdctl command, such as "user add".
func (v AuthVerb) String() string {
	if int(v) < len(authVerbs) {
		return authVerbs[v]
	}
	return "?"
}

// readOnly reports whether the RPC leaves users and roles unchanged.
func (v AuthVerb) readOnly() bool {
	return v == AuthStatus || v == UserGet || v == UserList || v == RoleGet || v == RoleList || v == Authenticate
}

// Auth is a request to the Auth service. Verb determines which fields are used.
type Auth struct {
	Verb       AuthVerb
	User, Role string
	Password   string
	NoPassword bool
	Detail     bool // UserGet: also fetch the permissions of the user's roles
	Access     auth.Access
	Key, End   []byte // key range of a permission, as in mvcc.Store.Range

	PartOfEnable bool        // whether this request is one of the steps of "auth enable"
	Partial      *AuthResult // UserGet with Detail: the results collected so far
}

func (a *Auth) traits() Traits {
	return Traits{Kind: opcode.ClientAuth, Mode: Proposal, Mutates: !a.Verb.readOnly(), Key: a.Key, End: a.End}
}
