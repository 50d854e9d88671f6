package auth

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// token is an etcd simple token, which a client presents after authenticating. Tokens are not persisted.
type token struct {
	text, user string
	expiry     Time
}

// A token begins with 16 random letters from the English alphabet, as in etcd.
const (
	letters     = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
	tokenLength = 16
)

// TokenPrefix returns the random part of a token. It calls random once for each letter.
func TokenPrefix(random func(i int) uint64) string {
	var b [tokenLength]byte
	for i := range b {
		b[i] = letters[random(i)%uint64(len(letters))]
	}
	return string(b[:])
}

// IsTokenPrefix reports whether text has the form of a result of TokenPrefix.
func IsTokenPrefix(text string) bool {
	return len(text) == tokenLength && strings.Trim(text, letters) == ""
}

// CheckPassword verifies a user's password, which may be concealed, and returns the current auth revision. Errors are
// ErrAuthNotEnabled, ErrAuthFailed and ErrNoPasswordUser.
func (s *Store) CheckPassword(user, password string) (revision uint64, err error) {
	u := s.users.get(user)
	switch {
	case !s.enabled:
		return 0, ErrAuthNotEnabled
	case u == nil:
		return 0, ErrAuthFailed
	case u.Options.GetNoPassword():
		return 0, ErrNoPasswordUser
	case !accepts(u.Password, password):
		return 0, ErrAuthFailed
	}
	return s.revision, nil
}

// Authenticate issues a token to a user whose password has been verified. index is the index of the log entry, which
// makes the token unique. Errors are ErrAuthNotEnabled and ErrAuthFailed.
func (s *Store) Authenticate(user, prefix string, index uint64, now Time) (string, error) {
	u := s.users.get(user)
	switch {
	case !s.enabled:
		return "", ErrAuthNotEnabled
	case u == nil || u.Options.GetNoPassword():
		return "", ErrAuthFailed
	}
	s.tokens = slices.DeleteFunc(s.tokens, func(t token) bool { return now > t.expiry })
	text := fmt.Sprintf("%s.%d", prefix, index)
	at, _ := s.token(text)
	s.tokens = slices.Insert(s.tokens, at, token{text, user, now + TokenTTL*s.config.Second})
	s.view = nil
	return text, nil
}

// TokenIndex returns the index of the log entry that issued a token. A member cannot validate the token until it has
// applied that entry. ok is false if text is malformed.
func TokenIndex(text string) (index uint64, ok bool) {
	prefix, number, _ := strings.Cut(text, ".")
	index, err := strconv.ParseUint(number, 10, 64)
	return index, err == nil && prefix != text
}

// AuthInfoFromToken returns the user that a token belongs to and resets the token's TTL. It returns ErrInvalidAuthToken
// if the token is unknown or has expired.
func (s *Store) AuthInfoFromToken(text string, now Time) (Info, error) {
	i, ok := s.token(text)
	if !ok || now > s.tokens[i].expiry {
		return Info{}, ErrInvalidAuthToken
	}
	s.tokens[i].expiry = now + TokenTTL*s.config.Second
	return Info{User: s.tokens[i].user, Revision: s.revision}, nil
}

func (s *Store) token(text string) (int, bool) {
	return slices.BinarySearchFunc(s.tokens, text, func(t token, text string) int { return cmp.Compare(t.text, text) })
}

// invalidateTokens removes all tokens of a user.
func (s *Store) invalidateTokens(user string) {
	s.tokens = slices.DeleteFunc(s.tokens, func(t token) bool { return t.user == user })
}
