package auth

import "slices"

// View is an immutable snapshot of a Store.
type View struct {
	Enabled  bool
	Revision uint64
	Users    []User // sorted by name
	Roles    []Role // sorted by name
	Tokens   int    // number of tokens in memory, including expired ones
	Digest   uint64 // see Store.Digest

	hashes []string // password hash of each of Users
}

// User describes one user in a View.
type User struct {
	Name       string
	Roles      []string // sorted
	NoPassword bool
}

// Role describes one role in a View.
type Role struct {
	Name        string
	Permissions []Permission
}

// View returns an immutable snapshot of the store.
func (s *Store) View() *View {
	if s.view != nil {
		return s.view
	}
	v := &View{Enabled: s.enabled, Revision: s.revision, Tokens: len(s.tokens), Digest: s.digest}
	for _, u := range s.users {
		v.Users = append(v.Users, User{string(u.Name), u.Roles, u.Options.GetNoPassword()})
		v.hashes = append(v.hashes, string(u.Password))
	}
	for _, r := range s.roles {
		v.Roles = append(v.Roles, Role{string(r.Name), permissions(r)})
	}
	s.view = v
	return v
}

// PasswordHash returns the bcrypt hash of a user's password, or "" if there is none.
func (v *View) PasswordHash(user string) string {
	if i := slices.IndexFunc(v.Users, func(u User) bool { return u.Name == user }); i >= 0 {
		return v.hashes[i]
	}
	return ""
}

// CanWrite reports whether the user's roles permit writing a key or key range. end is etcd's range_end.
func (v *View) CanWrite(user string, key, end []byte) bool {
	i := slices.IndexFunc(v.Users, func(u User) bool { return u.Name == user })
	if !v.Enabled || i >= 0 && slices.Contains(v.Users[i].Roles, Root) {
		return true
	}
	if i < 0 {
		return false
	}
	var all []span
	for _, r := range v.Roles {
		for _, p := range r.Permissions {
			if p.Access != Read && slices.Contains(v.Users[i].Roles, r.Name) {
				all = append(all, spanOf(p.Key, p.End))
			}
		}
	}
	return union(all).cover(spanOf(key, end))
}
