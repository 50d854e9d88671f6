package session

import (
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/mvcc/auth"
)

// Salt is the salt of a bcrypt hash.
type Salt = [auth.SaltBytes]byte

// ConcealLine returns a command line that has the same effect as line, but contains no password. Frontends must apply
// it to every line that the user types, before they parse or show it. A new password becomes its bcrypt hash. The
// password of a login becomes the hash that it matches, or auth.WrongPassword. If the line is invalid, its passwords
// become asterisks, so that the error cannot quote them.
func (s *Session) ConcealLine(line string) string {
	masked := command.ReplacePasswords(line, func(p command.Password) string { return strings.Repeat("*", len(p.Text)) })
	if masked == line {
		return line
	}
	if _, err := command.Parse(masked, config.MaxNodes, 1); err != nil {
		return masked
	}
	var made []string // hashes for the earlier commands of a repeat
	return command.ReplacePasswords(line, func(p command.Password) string {
		switch {
		case p.Token:
			return api.InvalidToken
		case auth.IsConcealed(p.Text):
			return p.Text
		case !p.New:
			return s.concealLogin(p.User, p.Text, made)
		}
		salt := sha256.Sum256(fmt.Appendf(nil, "%d %d %s", s.EventHash(), s.at, p.User))
		hash, _ := s.ConcealNewPassword(p.User, p.Text, Salt(salt[:])) // the parser has checked the length
		made = append(made, hash)
		return hash
	})
}

// ConcealNewPassword returns the bcrypt hash that stands for a user's new password in a command. If the user already
// has that password, the hash is the existing one, so that clients that remember it can still log in. It returns
// bcrypt.ErrPasswordTooLong if the password exceeds auth.MaxPasswordLen.
func (s *Session) ConcealNewPassword(user, password string, salt Salt) (string, error) {
	if known := s.ConcealLogin(user, password); known != auth.WrongPassword && len(password) <= auth.MaxPasswordLen {
		return known, nil
	}
	hash, err := auth.HashPassword(password, salt, s.live.PartialView().Config.Flags.HashCost())
	return string(hash), err
}

// ConcealLogin returns what stands for the password of a login in a command: the user's hash that the password
// matches, or auth.WrongPassword. The member that serves the login still decides whether that hash is the current one.
func (s *Session) ConcealLogin(user, password string) string {
	return s.concealLogin(user, password, nil)
}

func (s *Session) concealLogin(user, password string, more []string) string {
	for _, known := range slices.Concat(more, s.requestedPasswords(user), s.storedPasswords(user)) {
		// An example password from a lesson or a script is in the run already.
		if known == password && !auth.IsConcealed(known) || auth.Conceals(known, password) {
			return known
		}
	}
	return auth.WrongPassword
}

// storedPasswords returns the hashes that the running members have for a user.
func (s *Session) storedPasswords(user string) (hashes []string) {
	for _, m := range s.live.View().Members {
		if m.Auth != nil {
			if hash := m.Auth.PasswordHash(user); hash != "" && !slices.Contains(hashes, hash) {
				hashes = append(hashes, hash)
			}
		}
	}
	return hashes
}

// maxRequestedPasswords limits the bcrypt comparisons that a login costs. Anybody can request a change of password.
const maxRequestedPasswords = 3

// requestedPasswords returns the latest passwords that were requested for a user but that no member may have yet.
func (s *Session) requestedPasswords(user string) (passwords []string) {
	add := func(body api.Body) {
		if a, ok := body.(*api.Auth); ok && a.Method != api.Authenticate && a.User == user && a.Password != "" {
			passwords = append(passwords, a.Password)
		}
	}
	v := s.live.PartialView()
	for _, o := range v.Ops {
		if o.State == api.OpPending || o.State == api.OpUnknown {
			add(o.Body)
		}
	}
	if !v.Config.On(config.RulePasswordHashed) { // the members store hashes of what was requested
		for _, e := range s.CommandEvents() {
			add(e.Request().Body)
		}
	}
	return passwords[max(0, len(passwords)-maxRequestedPasswords):]
}

// HasExternalValues reports whether the history up to the current position includes writes by external clients. A
// share code would contain their keys and values.
func (s *Session) HasExternalValues() bool {
	writes := func(g journalEntry) bool { return isExternalWrite(&g.command) }
	return slices.ContainsFunc(s.cur.root().past.commands, writes) || slices.ContainsFunc(s.cur.line(s.pos), writes)
}

func isExternalWrite(c *control.Command) bool {
	if c.ClientAction == nil || !c.External() {
		return false
	}
	switch c.ClientAction.Body.(type) {
	case *api.Put, *api.Txn:
		return true
	}
	return false
}
