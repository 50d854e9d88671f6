package api

import (
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc/auth"
)

// AuthVerb is what a client wants of users and roles.
type AuthVerb uint8

// What may be asked of users and roles.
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
	Authenticate // by a real program; simulated clients log in by themselves
)

// authVerbs are etcdctl's words.
var authVerbs = [...]string{
	AuthEnable: "auth enable", AuthDisable: "auth disable", AuthStatus: "auth status",
	UserAdd: "user add", UserDelete: "user delete", UserGet: "user get", UserList: "user list",
	UserPasswd: "user passwd", UserGrantRole: "user grant-role", UserRevokeRole: "user revoke-role",
	RoleAdd: "role add", RoleDelete: "role delete", RoleGet: "role get", RoleList: "role list",
	RoleGrantPermission: "role grant-permission", RoleRevokePermission: "role revoke-permission",
	Authenticate: "authenticate",
}

// String is the command of etcdctl.
func (v AuthVerb) String() string {
	if int(v) < len(authVerbs) {
		return authVerbs[v]
	}
	return "?"
}

// readOnly says whether a request changes nothing.
func (v AuthVerb) readOnly() bool {
	return v == AuthStatus || v == UserGet || v == UserList || v == RoleGet || v == RoleList || v == Authenticate
}

// Auth asks for users and roles, or changes them. Which fields count depends on Verb.
type Auth struct {
	Verb       AuthVerb
	User, Role string
	Password   string
	NoPassword bool
	Detail     bool // of user get: what the user's roles may do, too
	Access     auth.Access
	Key, End   []byte // of a permission, as in mvcc.Store.Range

	PartOfEnable bool        // it is a step of auth enable
	Partial      *AuthResult // of user get --detail: what the client has been told
}

func (a *Auth) traits() Traits {
	return Traits{Kind: opcode.ClientAuth, Mode: Proposal, Mutates: !a.Verb.readOnly(), Key: a.Key, End: a.End}
}
