package grpcserver

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"encoding/hex"
	"fmt"
	"strings"

	"go.etcd.io/etcd/api/v3/authpb"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command"
	"etcdscope/cluster/control"
	"etcdscope/cluster/session"
	"etcdscope/mvcc/auth"
)

// Everything that enters a session can be shown, saved and shared. This file keeps the passwords and auth tokens of
// external clients out of it.

// concealPassword returns c with its password, if it has one, replaced by a bcrypt hash. It must be called on the
// session's goroutine.
func (f *Server) concealPassword(c control.Command) (_ control.Command, err error) {
	if c.ClientAction == nil {
		return c, nil
	}
	a, ok := c.ClientAction.Body.(*api.Auth)
	if !ok || a.Method != api.Authenticate && a.Method != api.UserAdd && a.Method != api.UserPasswd {
		return c, nil
	}
	var hash string
	switch {
	case a.Method == api.Authenticate:
		hash = f.s.ConcealLogin(a.User, a.Password)
	case a.Password != "" && !a.NoPassword:
		var salt session.Salt
		rand.Read(salt[:])
		if hash, err = f.s.ConcealNewPassword(a.User, a.Password, salt); err != nil {
			return control.Command{}, err
		}
	}
	return command.FromExternal(c.ClientAction.Caller, passwordRequest(a, hash))
}

// passwordRequest rebuilds the request a with another password. It leaves out the fields that members ignore.
func passwordRequest(a *api.Auth, password string) proto.Message {
	switch a.Method {
	case api.UserAdd:
		options := &authpb.UserAddOptions{NoPassword: a.NoPassword}
		return &pb.AuthUserAddRequest{Name: a.User, Password: password, Options: options}
	case api.UserPasswd:
		return &pb.AuthUserChangePasswordRequest{Name: a.User, Password: password}
	}
	return &pb.AuthenticateRequest{Name: a.User, Password: password}
}

// tokenCipher translates between the auth tokens that members issue and those that clients hold. A member's token can
// be recomputed from a share code, so it must be useless at the client port. Clients get it encrypted with a key that
// never leaves this process.
type tokenCipher struct{ block cipher.Block }

func newTokenCipher() (tokenCipher, error) {
	var key [32]byte
	rand.Read(key[:])
	block, err := aes.NewCipher(key[:])
	return tokenCipher{block}, err
}

// encrypt returns the client's form of a member's token. The random part of a simple token is exactly one AES block.
func (t tokenCipher) encrypt(token string) string {
	prefix, index, _ := strings.Cut(token, ".")
	var b [aes.BlockSize]byte
	copy(b[:], prefix)
	t.block.Encrypt(b[:], b[:])
	return hex.EncodeToString(b[:]) + "." + index
}

// decrypt returns the member's form of a client's token. For a token that encrypt did not produce, which may be valid
// elsewhere, it returns api.InvalidToken and keeps only the log index, for which a member waits.
func (t tokenCipher) decrypt(token string) string {
	index, ok := auth.TokenIndex(token)
	switch {
	case token == "":
		return ""
	case !ok:
		return api.InvalidToken
	}
	prefix, _, _ := strings.Cut(token, ".")
	if b, err := hex.DecodeString(prefix); err == nil && len(b) == aes.BlockSize {
		if t.block.Decrypt(b, b); auth.IsTokenPrefix(string(b)) {
			return fmt.Sprintf("%s.%d", b, index)
		}
	}
	return fmt.Sprintf("%s.%d", api.InvalidToken, index)
}
