package member

import (
	"bytes"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/mvcc/auth"
	"etcdscope/tui/view"
)

// access is the content of the auth picture: a member's users, their roles and permissions, and what these allow on
// some keys. authdraw.go draws it.
type access struct {
	grants  []grant
	omitted int      // number of grants beyond maxGrants
	keys    []string // the columns; the first is the key of request, if it has one
	request *api.Op  // the selected or latest request that is subject to permissions, or nil
}

// grant is one row of the picture: a path from a user through a role to a permission. The user is empty for a role that
// nobody has, the role for a user without roles, and the permission for a role without permissions.
type grant struct {
	user, role string
	permission *auth.Permission
}

const (
	maxGrants     = 500
	maxKeyColumns = 6
)

// everything is the permission that the root role has implicitly.
var everything = auth.Permission{Access: auth.ReadWrite, Key: []byte{0}, End: []byte{0}}

func accessOf(in *view.Input, m *state.MemberView) *access {
	a, held := &access{request: checkedRequest(in)}, map[string]bool{}
	for _, u := range m.Auth.Users {
		if len(u.Roles) == 0 {
			a.add(grant{user: u.Name})
		}
		for _, role := range u.Roles {
			held[role] = true
			a.addRole(m.Auth, u.Name, role)
		}
	}
	for _, r := range m.Auth.Roles {
		if !held[r.Name] {
			a.addRole(m.Auth, "", r.Name)
		}
	}
	if a.request != nil && a.request.End() == nil && len(a.request.Key()) > 0 {
		a.keys = []string{string(a.request.Key())}
	}
	for _, h := range m.Store.Keys(4 * maxKeyColumns) {
		if _, live := m.Store.Get(h.Key, 0); live && len(a.keys) < maxKeyColumns && !slices.Contains(a.keys, h.Key) {
			a.keys = append(a.keys, h.Key)
		}
	}
	return a
}

func (a *access) add(g grant) {
	if len(a.grants) < maxGrants {
		a.grants = append(a.grants, g)
	} else {
		a.omitted++
	}
}

func (a *access) addRole(v *auth.View, user, role string) {
	i, found := slices.BinarySearchFunc(v.Roles, role, func(r auth.Role, name string) int {
		return strings.Compare(r.Name, name)
	})
	switch {
	case role == auth.Root:
		a.add(grant{user, role, &everything})
	case !found || len(v.Roles[i].Permissions) == 0:
		a.add(grant{user: user, role: role})
	default:
		for j := range v.Roles[i].Permissions {
			a.add(grant{user, role, &v.Roles[i].Permissions[j]})
		}
	}
}

// checkedRequest returns the selected request, or else the latest one that reads or writes keys.
func checkedRequest(in *view.Input) (latest *api.Op) {
	for _, o := range in.View.Ops {
		if in.Selection.Kind == view.Request && in.Selection.Op == o.ID {
			return o
		}
		if neededAccess(o) != "" {
			latest = o
		}
	}
	return latest
}

// neededAccess returns "read" or "write" for a request that needs that permission on its keys, and otherwise "".
func neededAccess(o *api.Op) string {
	switch o.Body.(type) {
	case *api.Get, *api.Watch:
		return auth.Read.String()
	case *api.Put, *api.Delete:
		return auth.Write.String()
	}
	return ""
}

// allows returns "R", "W" or "RW" if the grant's permission covers key, and otherwise "".
func (g *grant) allows(key string) string {
	p := g.permission
	switch {
	case p == nil, key < string(p.Key), len(p.End) == 0 && key != string(p.Key):
		return ""
	case len(p.End) > 0 && !openEnded(p) && key >= string(p.End):
		return ""
	}
	return [...]string{auth.Read: "R", auth.Write: "W", auth.ReadWrite: "RW"}[min(p.Access, auth.ReadWrite)]
}

func openEnded(p *auth.Permission) bool { return bytes.Equal(p.End, []byte{0}) }

// roleText returns the grant's role, or says that the user has none.
func (g *grant) roleText(in *view.Input, width int) string {
	if g.role == "" {
		return in.T("view.auth.no-role")
	}
	return view.ShortenValue(g.role, width)
}

// permissionText describes the grant's permission. Each key takes at most width cells.
func (g *grant) permissionText(in *view.Input, width int) string {
	p := g.permission
	switch {
	case g.role == "":
		return ""
	case p == nil:
		return in.T("view.auth.no-permission")
	}
	kind, key := strings.ToLower(p.Access.String())+" ", view.ShortenKey(string(p.Key), width)
	switch {
	case len(p.End) == 0:
		return kind + key
	case openEnded(p) && string(p.Key) <= "\x00":
		return kind + in.T("view.auth.all-keys")
	case openEnded(p):
		return kind + in.T("view.auth.from", "key", key)
	case bytes.Equal(p.End, api.PrefixEnd(p.Key)):
		return kind + in.T("view.auth.prefix", "key", key)
	}
	return kind + "[" + key + ", " + view.ShortenKey(string(p.End), width) + ")"
}

// authTitle names the member and says whether it checks permissions.
func authTitle(in *view.Input, m *state.MemberView) string {
	if m.Auth == nil {
		return in.T("view.clients.leases.down", "member", api.MemberName(m.ID))
	}
	if !m.Auth.Enabled {
		return in.T("view.auth.disabled", "member", api.MemberName(m.ID))
	}
	return in.T("view.auth.enabled", "member", api.MemberName(m.ID), "revision", i18n.Number(m.Auth.Revision))
}

// check returns the stages of the permission check of the request: what it is, who sent it, what it needs and how it
// ended. The last one starts with a symbol.
func (a *access) check(in *view.Input, width int) (stages []string) {
	o := a.request
	if o == nil {
		return nil
	}
	who := in.T("view.auth.anonymous")
	if o.Caller.User != "" {
		who = in.T("view.auth.user", "name", view.ShortenValue(o.Caller.User, width/2))
	}
	stages = []string{in.ClientName(o.Client()) + " " + view.RequestLabel(&o.Request, width), who}
	if need := neededAccess(o); need != "" {
		stages = append(stages, in.T("view.auth.needs", "access", strings.ToLower(need)))
	}
	switch {
	case o.Err != "":
		return append(stages, "✕ "+view.ShortenValue(strings.TrimPrefix(o.Err, "etcdserver: "), 60))
	case o.State == api.OpPending && o.Watch == 0 && o.Rev == 0:
		return append(stages, "… "+in.T("view.clients.pending"))
	}
	return append(stages, "✓ "+in.T("view.auth.allowed"))
}

// describeAuth is Describe for the auth picture.
func describeAuth(in *view.Input, m *state.MemberView) []string {
	const width = 60
	lines := []string{authTitle(in, m)}
	if m.Auth == nil {
		return lines
	}
	a := accessOf(in, m)
	if stages := a.check(in, width); stages != nil {
		lines = append(lines, strings.Join(stages, ", "))
	}
	for _, g := range a.grants {
		line := g.roleText(in, width) + ", " + g.permissionText(in, width)
		if g.user != "" {
			line = in.T("view.auth.user", "name", view.ShortenValue(g.user, width)) + ": " + line
		}
		lines = append(lines, strings.TrimSuffix(line, ", "))
	}
	if a.omitted > 0 {
		lines = append(lines, "+"+i18n.Number(a.omitted))
	}
	return lines
}
