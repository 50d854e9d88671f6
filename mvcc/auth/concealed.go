package auth

import (
	"regexp"
	"strings"
)

// A run is saved as the commands that produced it, so a command must not contain a real password. Such a password is
// concealed before it enters the simulation: it is replaced by its bcrypt hash, or by WrongPassword. etcd has no such
// thing. Code that takes passwords from the network must conceal every one, even one that already looks concealed,
// or else a hash would be as good as its password.

// WrongPassword stands for a password that matched none of the user's hashes. It never authenticates.
const WrongPassword = "$wrong$"

// concealed matches a bcrypt hash or WrongPassword.
var concealed = regexp.MustCompile(`\$2[aby]\$\d\d\$[./A-Za-z0-9]{53}|\$wrong\$`)

// IsConcealed reports whether password is a bcrypt hash or WrongPassword.
func IsConcealed(password string) bool {
	return password != "" && concealed.FindString(password) == password
}

// Redact replaces the concealed passwords in text with "***", for display.
func Redact(text string) string {
	if !strings.Contains(text, "$") {
		return text
	}
	return concealed.ReplaceAllLiteralString(text, "***")
}

// Conceals reports whether hash is a bcrypt hash of the plaintext password.
func Conceals(hash, password string) bool { return matches([]byte(hash), password) }

// accepts reports whether a password, which may be concealed, authenticates a user with the given hash.
func accepts(hash []byte, password string) bool {
	return password != WrongPassword && (IsConcealed(password) && password == string(hash) || matches(hash, password))
}
