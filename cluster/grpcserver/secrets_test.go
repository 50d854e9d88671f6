package grpcserver

import (
	"encoding/base64"
	"regexp"
	"strings"
	"testing"

	"etcdscope/cluster/session"
)

// TestGatewayKeepsSecrets is the counterpart for HTTP of the tests in tui/secrets_test.go.
func TestGatewayKeepsSecrets(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		contains(t, r.curl("n1/v3/auth/user/add", `{"name":"root","password":"Kanarie1"}`), "200")
		contains(t, r.curl("n1/v3/auth/user/grant", `{"user":"root","role":"root"}`), "200")
		contains(t, r.curl("n1/v3/auth/enable", `{}`), "200")
		contains(t, r.curl("n1/v3/auth/authenticate", `{"name":"root","password":"Kanarie2"}`), "authentication failed")
		login := r.curl("n2/v3/auth/authenticate", `{"name":"root","password":"Kanarie1"}`)
		token := regexp.MustCompile(`[0-9a-f]{32}\.\d+`).FindString(login)
		contains(t, r.curl("n3/v3/kv/put", `{"key":"aw=="}`, "Authorization", token), "200")
		contains(t, r.curl("n3/v3/kv/put", `{"key":"aw=="}`, "Authorization", "Bearer Kanarie3"), "invalid auth token")
		var saved strings.Builder
		ok(t, r.Do(func(s *session.Session) error { return s.Save(&saved) }))
		text := saved.String()
		for _, call := range regexp.MustCompile(`call \w+ (\S+)`).FindAllStringSubmatch(text, -1) {
			text += string(must(base64.StdEncoding.DecodeString(call[1]))(t))
		}
		if strings.Contains(text, "Kanarie") || strings.Contains(text, token[:12]) {
			t.Errorf("the saved session contains a secret:\n%s", text)
		}
	})
}
