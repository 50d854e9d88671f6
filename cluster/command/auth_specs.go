package command

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/command/shellwords"
)

// authSpecs are etcdctl's auth, user and role commands.
var authSpecs = withArgs(typedArgs(authWords), []*Spec{
	{
		Name: "auth disable", Usage: "auth disable [flags]", Example: "auth disable --user root:pw",
		parse: onAuth(api.AuthDisable), Flags: requestFlags,
	},
	{
		Name:    "auth enable",
		Usage:   "auth enable [flags]",
		Example: "auth enable",
		parse:   onAuth(api.AuthEnable),
		Flags:   requestFlags,
	},
	{
		Name: "auth status", Usage: "auth status [flags]", Example: "auth status", parse: onAuth(api.AuthStatus),
		Flags: requestFlags,
	},
	{
		Name: "role add", Usage: "role add ROLE [flags]", Example: "role add rw", parse: onAuth(api.RoleAdd),
		slots: []slot{anything}, Flags: requestFlags,
	},
	{
		Name: "role delete", Usage: "role delete ROLE [flags]", Example: "role delete rw",
		parse: onAuth(api.RoleDelete), slots: []slot{aRole}, Flags: requestFlags,
	},
	{
		Name: "role get", Usage: "role get ROLE [flags]", Example: "role get rw", parse: onAuth(api.RoleGet),
		slots: []slot{aRole}, Flags: requestFlags,
	},
	{
		Name: "role grant-permission", Usage: "role grant-permission ROLE read|write|readwrite KEY [RANGE_END] [flags]",
		Example: "role grant-permission rw readwrite job/ --prefix", parse: onAuth(api.RoleGrantPermission),
		slots: []slot{aRole, anAccess, anything}, Flags: withCommon(prefixFlag, fromKeyFlag),
	},
	{
		Name: "role list", Usage: "role list [flags]", Example: "role list", parse: onAuth(api.RoleList),
		Flags: requestFlags,
	},
	{
		Name: "role revoke-permission", Usage: "role revoke-permission ROLE KEY [RANGE_END] [flags]",
		Example: "role revoke-permission rw job/ --prefix", parse: onAuth(api.RoleRevokePermission),
		slots: []slot{aRole, anything}, Flags: withCommon(prefixFlag, fromKeyFlag),
	},
	{
		Name: "user add", Usage: "user add NAME:PASSWORD [flags] | user add NAME --no-password [flags]",
		Example: "user add alice:secret", parse: onAuth(api.UserAdd), slots: []slot{anything},
		Flags: withCommon(
			Flag{
				"new-user-password", "TEXT", "password, as an alternative to NAME:PASSWORD",
				func(r *request, v shellwords.Word) { part[api.Auth](&r.command).Password = r.password(v, v.Text) }, nil, nil,
			},
			toggle("no-password", "create a user without a password",
				func(a *api.Auth) *bool { return &a.NoPassword }),
		),
	},
	{
		Name: "user delete", Usage: "user delete NAME [flags]", Example: "user delete alice",
		parse: onAuth(api.UserDelete), slots: []slot{aUser}, Flags: requestFlags,
	},
	{
		Name: "user get", Usage: "user get NAME [flags]", Example: "user get alice", parse: onAuth(api.UserGet),
		slots: []slot{aUser}, Flags: withCommon(
			toggle("detail", "show the permissions of each role", func(a *api.Auth) *bool { return &a.Detail })),
	},
	{
		Name: "user grant-role", Usage: "user grant-role NAME ROLE [flags]", Example: "user grant-role alice rw",
		parse: onAuth(api.UserGrantRole), slots: []slot{aUser, aRole}, Flags: requestFlags,
	},
	{
		Name: "user list", Usage: "user list [flags]", Example: "user list", parse: onAuth(api.UserList),
		Flags: requestFlags,
	},
	{
		Name: "user passwd", Usage: "user passwd NAME:PASSWORD [flags]", Example: "user passwd alice:other",
		parse: onAuth(api.UserPasswd), slots: []slot{aUser}, Flags: requestFlags,
	},
	{
		Name: "user revoke-role", Usage: "user revoke-role NAME ROLE [flags]", Example: "user revoke-role alice rw",
		parse: onAuth(api.UserRevokeRole), slots: []slot{aUser, aRole}, Flags: requestFlags,
	},
})
