package command

import (
	"slices"
	"strings"
	"unicode/utf8"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/errdefs"
	"etcdscope/mvcc/auth"
)

// permissionTypes lists etcdctl's names of the permission types, indexed by auth.Access.
var permissionTypes = []string{auth.Read: "read", auth.Write: "write", auth.ReadWrite: "readwrite"}

// onAuth returns the parser for an auth, user or role command.
func onAuth(verb api.AuthMethod) func(*lineParser) *Call {
	return func(p *lineParser) *Call {
		a := &api.Auth{Method: verb}
		switch verb {
		case api.RoleGrantPermission:
			return p.request(a, 3).permission(a, 2)
		case api.RoleRevokePermission:
			return p.request(a, 2).permission(a, 1)
		case api.UserAdd, api.UserPasswd:
			return p.request(a, 1).newUser(a)
		}
		names := authNames(a)
		r := p.request(a, len(names))
		r.arity(len(names), len(names))
		for i, to := range names {
			if r.err == nil {
				*to = r.authName(r.words[i], r.words[i].Text)
			}
		}
		return r.call()
	}
}

// authNames returns pointers to the fields of a that the command's positional arguments set.
func authNames(a *api.Auth) []*string {
	switch a.Method {
	case api.UserDelete, api.UserGet:
		return []*string{&a.User}
	case api.UserGrantRole, api.UserRevokeRole:
		return []*string{&a.User, &a.Role}
	case api.RoleAdd, api.RoleDelete, api.RoleGet:
		return []*string{&a.Role}
	}
	return nil
}

// authName validates a user or role name. It must not contain a colon, which separates a name from a password.
func (r *request) authName(w shellwords.Word, name string) string {
	if name == "" || !utf8.ValidString(name) || strings.Contains(name, ":") {
		r.invalid(w, r.spec.Usage)
	}
	return name
}

// credentials parses NAME[:PASSWORD].
func (r *request) credentials(w shellwords.Word) (name, password string) {
	name, password, given := strings.Cut(w.Text, ":")
	name = r.authName(w, name)
	if given {
		r.password(w, password)
	}
	return name, password
}

func (r *request) password(w shellwords.Word, password string) string {
	switch {
	case password == "" || !utf8.ValidString(password):
		r.invalid(w, r.spec.Usage)
	case len(password) > auth.MaxPasswordLen:
		r.fail(w, errdefs.TooLongError(password, auth.MaxPasswordLen))
	}
	return password
}

// newUser parses the user name and password of "user add" and "user passwd".
func (r *request) newUser(a *api.Auth) *Call {
	if r.arity(1, 1); r.err != nil {
		return nil
	}
	given := a.Password
	if a.User, a.Password = r.credentials(r.words[0]); a.Password == "" {
		a.Password = given
	}
	if a.NoPassword && a.Password != "" {
		r.conflict(shellwords.Word{Text: "--no-password", Col: r.words[0].Col}, "PASSWORD")
	} else if !a.NoPassword && a.Password == "" {
		r.missing()
	}
	return r.call()
}

// permission parses a role, an optional permission type and a key range. before is the number of arguments that precede
// the key.
func (r *request) permission(a *api.Auth, before int) *Call {
	if len(r.words) <= before {
		r.missing()
		return nil
	}
	a.Role = r.authName(r.words[0], r.words[0].Text)
	if before == 2 {
		at := slices.Index(permissionTypes, strings.ToLower(r.words[1].Text))
		if at < 0 {
			r.unknown(r.words[1], errdefs.Value, permissionTypes)
			return nil
		}
		a.Access = auth.Access(at)
	}
	r.words = r.words[before:]
	a.Key, a.End = r.keyRange()
	return r.call()
}

// authWords formats the arguments of an auth, user or role command.
func authWords(a *api.Auth) (words []string) {
	switch a.Method {
	case api.UserAdd, api.UserPasswd:
		if words = []string{shellwords.Quote(a.User + ":" + a.Password)}; a.NoPassword {
			words = []string{shellwords.Quote(a.User)}
		}
	case api.RoleGrantPermission:
		words = append([]string{shellwords.Quote(a.Role), permissionTypes[a.Access]}, rangeWords(a)...)
	case api.RoleRevokePermission:
		words = append([]string{shellwords.Quote(a.Role)}, rangeWords(a)...)
	}
	for _, name := range authNames(a) {
		words = append(words, shellwords.Quote(*name))
	}
	return words
}
