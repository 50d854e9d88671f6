package interop

import (
	"bufio"
	"context"
	"io"
	"net"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"
)

var etcdServer = newProgram(".", "server")

// mistakes lists the invalid flag combinations described in docs/flags.md, with etcd's messages. PEER and CLIENT are
// the member's addresses, and OTHER is that of a running member.
var mistakes = []struct{ flags, want string }{
	{"--name a --initial-cluster b=http://PEER", `couldn't find local name \"a\" in the initial cluster configuration`},
	{"--listen-client-urls http://OTHER --advertise-client-urls http://CLIENT", "bind: address already in use"},
	{"--listen-client-urls http://example.com:1 --advertise-client-urls http://CLIENT", "expected IP in URL for binding"},
	{
		"--listen-client-urls http://CLIENT",
		"--advertise-client-urls is required when --listen-client-urls is set explicitly",
	},
	{"--quota-backend-bytes 9000000000", "quota exceeds the maximum value"},
	{"--initial-cluster default=http://PEER,x=http://OTHER --initial-cluster-state existing", "member count is unequal"},
	{"--initial-advertise-peer-urls http://127.0.0.1:1", "but missing from --initial-advertise-peer-urls"},
	{
		"--initial-cluster default=http://PEER,x=http://127.0.0.1:1 --initial-cluster-state existing",
		"could not retrieve cluster information from the given URLs",
	},
	{"--initial-cluster default=http://PEER,x=http://OTHER --initial-cluster-token t", "cluster ID mismatch"},
	{
		"--listen-client-urls https://CLIENT --advertise-client-urls https://CLIENT --cert-file none.pem",
		"KeyFile and CertFile must both be present",
	},
}

// TestFlagMessages starts etcd with each mistake and waits for the message quoted in docs/flags.md.
func TestFlagMessages(t *testing.T) {
	page, err := os.ReadFile("../../docs/flags.md")
	check(t, err)
	other := freeAddr(t)
	defer serveEtcd(t, "--name x --initial-cluster x=http://PEER", other, "ready to serve client requests")()
	for _, m := range mistakes {
		t.Run(m.want, func(t *testing.T) {
			if !strings.Contains(string(page), strings.ReplaceAll(m.want, `\"`, `"`)) {
				t.Errorf("docs/flags.md does not contain: %s", m.want)
			}
			serveEtcd(t, strings.ReplaceAll(m.flags, "OTHER", other), freeAddr(t), m.want)()
		})
	}
}

// serveEtcd starts etcd with flags, waits until it logs the given text, and returns a function that stops it.
func serveEtcd(t *testing.T, flags, peer, want string) (stop func()) {
	t.Helper()
	path, err := etcdServer.path()
	check(t, err)
	usual := "--listen-peer-urls http://PEER --initial-advertise-peer-urls http://PEER " +
		"--initial-cluster default=http://PEER "
	if !strings.Contains(flags, "--listen-client-urls") {
		usual += "--listen-client-urls http://CLIENT --advertise-client-urls http://CLIENT "
	}
	line := strings.NewReplacer("PEER", peer, "CLIENT", freeAddr(t)).Replace(usual + flags)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	cmd := exec.CommandContext(ctx, path, append(strings.Fields(line), "--data-dir", t.TempDir())...)
	out, err := cmd.StderrPipe()
	check(t, err)
	check(t, cmd.Start())
	var log strings.Builder
	for lines := bufio.NewScanner(out); lines.Scan(); {
		log.WriteString(lines.Text() + "\n")
		if strings.Contains(lines.Text(), want) {
			go func() { _, _ = io.Copy(io.Discard, out) }()
			return func() { cancel(); _ = cmd.Wait() }
		}
	}
	cancel()
	t.Fatalf("etcd %s never logged %q:\n%s", line, want, log.String())
	return nil
}

// freeAddr returns an unused local address.
func freeAddr(t *testing.T) string {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	defer func() { check(t, l.Close()) }()
	return l.Addr().String()
}
