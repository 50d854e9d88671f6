package main

import (
	"crypto/tls"
	"io"
	"net/http"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// TestHTTPS checks that HTTP needs a client certificate like gRPC, and that the certificate does not make its holder a
// user, even if a user has the same name.
func TestHTTPS(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "class")
	if out, err := exec.Command("etcdscope", "cert", dir).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	trust, err := loadCertificates(dir)
	if err != nil {
		t.Fatal(err)
	}
	own, err := tls.LoadX509KeyPair(filepath.Join(dir, "client.pem"), filepath.Join(dir, "client-key.pem"))
	if err != nil {
		t.Fatal(err)
	}
	s := startServer(t, "--tls", dir, "--fast")
	post := func(scheme string, certificates []tls.Certificate, path, body, token string) string {
		r, _ := http.NewRequestWithContext(t.Context(), "POST", scheme+"://"+s.address+"/v3/"+path, strings.NewReader(body))
		r.Header.Set("Authorization", token)
		response, err := (&http.Transport{
			TLSClientConfig: &tls.Config{RootCAs: trust.ClientCAs, Certificates: certificates},
			// Like curl, offer both HTTP/2 and HTTP/1.1.
			ForceAttemptHTTP2: true, DisableKeepAlives: true,
		}).RoundTrip(r)
		if err != nil {
			return err.Error()
		}
		defer response.Body.Close()
		text, _ := io.ReadAll(response.Body) // a partial body fails the comparison
		return response.Status + string(text)
	}
	const put = `{"key":"c2VhdA=="}`
	for _, scheme := range []string{"http", "https"} {
		if got := post(scheme, nil, "kv/put", put, ""); strings.HasPrefix(got, "200") {
			t.Errorf("%s without a certificate: %s", scheme, got)
		}
	}
	expect := func(want, path, body, token string) string {
		t.Helper()
		got := post("https", []tls.Certificate{own}, path, body, token)
		if !strings.Contains(got, want) {
			t.Fatalf("%s: got %s, want %q", path, got, want)
		}
		return got
	}
	expect("200 OK", "lease/keepalive", "not JSON", "") // must not be logged; startServer checks that
	for _, user := range []string{"root", own.Leaf.Subject.CommonName} {
		expect("200 OK", "auth/user/add", `{"name":"`+user+`","password":"secret"}`, "")
		expect("200 OK", "auth/user/grant", `{"user":"`+user+`","role":"root"}`, "")
	}
	expect("200 OK", "auth/enable", "{}", "")
	expect("user name is empty", "kv/put", put, "")
	login := expect("token", "auth/authenticate", `{"name":"root","password":"secret"}`, "")
	expect("200 OK", "kv/put", put, regexp.MustCompile(`"token":\s*"(.*?)"`).FindStringSubmatch(login)[1])
}
