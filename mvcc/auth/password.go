package auth

import (
	"encoding/base64"
	"fmt"
	"slices"

	"golang.org/x/crypto/bcrypt"
	"golang.org/x/crypto/blowfish" //nolint:staticcheck // needed to implement bcrypt
)

// SaltBytes is the length of a bcrypt salt.
const SaltBytes = 16

// The range of accepted bcrypt costs. Each increment doubles the hashing time.
const (
	MinCost = bcrypt.MinCost
	MaxCost = 14 // about a second; an untrusted db file could specify up to 31, which takes days
)

// MaxPasswordLen is bcrypt's limit on the length of a password, in bytes.
const MaxPasswordLen = 72

// alphabet is bcrypt's variant of base64.
var alphabet = base64.NewEncoding("./ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789").
	WithPadding(base64.NoPadding)

// HashPassword returns the bcrypt hash of password, as etcd stores it. Unlike golang.org/x/crypto/bcrypt, it takes the
// salt as an argument, so that runs are reproducible. It returns bcrypt.ErrPasswordTooLong if password exceeds
// MaxPasswordLen.
func HashPassword(password string, salt [SaltBytes]byte, cost int) ([]byte, error) {
	if len(password) > MaxPasswordLen {
		return nil, bcrypt.ErrPasswordTooLong
	}
	work := func() []byte { return bcryptHash(password, salt, cost) }
	hash := memoize(work, []byte(password), salt[:], []byte{byte(cost)})
	return slices.Clone(hash), nil
}

// bcryptHash hashes a password of at most MaxPasswordLen bytes.
func bcryptHash(password string, salt [SaltBytes]byte, cost int) []byte {
	key := append([]byte(password), 0) // bcrypt includes the trailing NUL of a C string
	c, err := blowfish.NewSaltedCipher(key, salt[:])
	if err != nil { // only if the key is empty
		panic(err)
	}
	for range 1 << cost {
		blowfish.ExpandKey(key, c)
		blowfish.ExpandKey(salt[:], c)
	}
	text := []byte("OrpheanBeholderScryDoubt")
	for block := text; len(block) > 0; block = block[blowfish.BlockSize:] {
		for range 64 {
			c.Encrypt(block, block)
		}
	}
	const kept = 23 // bcrypt drops the last byte
	salted := alphabet.EncodeToString(salt[:])
	return fmt.Appendf(nil, "$2a$%02d$%s%s", cost, salted, alphabet.EncodeToString(text[:kept]))
}

// matches reports whether hash is the hash of password. A hash with a cost above MaxCost never matches.
func matches(hash []byte, password string) bool {
	cost, err := bcrypt.Cost(hash)
	return err == nil && cost <= MaxCost && memoize(func() bool {
		return bcrypt.CompareHashAndPassword(hash, []byte(password)) == nil
	}, hash, []byte(password))
}
