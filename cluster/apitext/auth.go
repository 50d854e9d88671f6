package apitext

import (
	"bytes"
	"fmt"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/mvcc/auth"
)

// authText returns etcdctl's output for an Auth request, on one line.
func authText(a *api.Auth, result *api.AuthResult) string {
	switch a.Method {
	case api.AuthEnable:
		return "Authentication Enabled"
	case api.AuthDisable:
		return "Authentication Disabled"
	case api.AuthStatus:
		return fmt.Sprintf("Authentication Status: %v, AuthRevision: %d", result.Enabled, result.Revision)
	case api.UserAdd:
		return fmt.Sprintf("User %s created", a.User)
	case api.UserDelete:
		return fmt.Sprintf("User %s deleted", a.User)
	case api.UserGet:
		return fmt.Sprintf("User: %s, Roles: %s", a.User, strings.Join(result.Names, " "))
	case api.UserPasswd:
		return "Password updated"
	case api.UserGrantRole:
		return fmt.Sprintf("Role %s is granted to user %s", a.Role, a.User)
	case api.UserRevokeRole:
		return fmt.Sprintf("Role %s is revoked from user %s", a.Role, a.User)
	case api.UserList, api.RoleList:
		return strings.Join(result.Names, " ")
	case api.RoleAdd:
		return fmt.Sprintf("Role %s created", a.Role)
	case api.RoleDelete:
		return fmt.Sprintf("Role %s deleted", a.Role)
	case api.RoleGet:
		return fmt.Sprintf("Role %s: %s", a.Role, Permissions(result.Permissions))
	case api.RoleGrantPermission:
		return fmt.Sprintf("Role %s updated", a.Role)
	case api.RoleRevokePermission:
		return fmt.Sprintf("Permission of %s is revoked from role %s", rangeText(permissionOf(a)), a.Role)
	}
	return ""
}

func permissionOf(s *api.Auth) *auth.Permission {
	return &auth.Permission{Access: s.Access, Key: s.Key, End: api.EncodeRangeEnd(s.End)}
}

// Permissions formats the permissions of a role on one line.
func Permissions(list []auth.Permission) string {
	if len(list) == 0 {
		return "may do nothing"
	}
	out := make([]string, len(list))
	for i := range list {
		out[i] = list[i].Access.String() + " " + rangeText(&list[i])
	}
	return strings.Join(out, ", ")
}

// rangeText formats the key range of a permission as etcdctl does.
func rangeText(p *auth.Permission) string {
	switch {
	case len(p.End) == 0:
		return fmt.Sprintf("%q", p.Key)
	case len(p.End) == 1 && p.End[0] == 0:
		return fmt.Sprintf("[%q, <open ended>)", p.Key)
	case bytes.Equal(p.End, api.PrefixEnd(p.Key)):
		return fmt.Sprintf("[%q, %q) (prefix %q)", p.Key, p.End, p.Key)
	}
	return fmt.Sprintf("[%q, %q)", p.Key, p.End)
}
