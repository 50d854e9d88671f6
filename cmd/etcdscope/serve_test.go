package main

import (
	"bufio"
	"context"
	"crypto/tls"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/credentials/insecure"

	"etcdscope/scopetest/effort"
)

// server is an etcdscope serve process without a terminal.
type server struct {
	t       *testing.T
	cmd     *exec.Cmd
	stdin   io.WriteCloser
	stdout  *bufio.Scanner
	address string // endpoint of n1
}

func startServer(t *testing.T, flags ...string) *server {
	// The server outlives the test's context, so that cleanups can still inspect it.
	limit := effort.Pick(3*time.Minute, 5*time.Minute, 40*time.Minute)
	ctx, cancel := context.WithTimeout(context.WithoutCancel(t.Context()), limit)
	s := &server{t: t, cmd: exec.CommandContext(ctx, "etcdscope", append([]string{"serve", "--port", "0"}, flags...)...)}
	s.cmd.Env = append(os.Environ(), "LC_ALL=C")
	for name, value := range configEnv(t.TempDir()) {
		s.cmd.Env = append(s.cmd.Env, name+"="+value)
	}
	s.stdin, _ = s.cmd.StdinPipe()
	out, _ := s.cmd.StdoutPipe()
	var stderr strings.Builder
	s.cmd.Stderr = &stderr
	if err := s.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if s.cmd.Process.Signal(os.Interrupt) != nil {
			cancel() // The process has exited, or this is Windows, which cannot send the signal.
		}
		if _ = s.cmd.Wait(); stderr.Len() > 0 {
			t.Errorf("standard error has %q", stderr.String())
		}
		cancel()
	})
	s.stdout = bufio.NewScanner(out)
	_, s.address, _ = strings.Cut(s.expect("  n1  "), "://")
	return s
}

// expect waits for an output line that contains text, and returns it.
func (s *server) expect(text string) string {
	s.t.Helper()
	var before []string
	for s.stdout.Scan() {
		if before = append(before, s.stdout.Text()); strings.Contains(s.stdout.Text(), text) {
			return s.stdout.Text()
		}
	}
	s.t.Fatalf("no %q in\n%s", text, strings.Join(before, "\n"))
	return ""
}

func (s *server) send(line string) {
	if _, err := io.WriteString(s.stdin, line+"\n"); err != nil {
		s.t.Fatal(err)
	}
}

// put connects to n1 and returns the revision of a write.
func (s *server) put(with credentials.TransportCredentials, stay bool) (int64, error) {
	conn, err := grpc.NewClient(s.address, grpc.WithTransportCredentials(with))
	if err != nil {
		s.t.Fatal(err)
	}
	if s.t.Cleanup(func() { conn.Close() }); !stay {
		defer conn.Close()
	}
	r, err := pb.NewKVClient(conn).Put(s.t.Context(), &pb.PutRequest{Key: []byte("seat"), Value: []byte("ana\x1b[2J")})
	return r.GetHeader().GetRevision(), err
}

func TestServePlain(t *testing.T) {
	s, file := startServer(t), filepath.Join(t.TempDir(), "run.json")
	s.send("crash n3")
	s.expect("n3 has crashed")
	if _, err := s.put(insecure.NewCredentials(), true); err != nil {
		t.Fatal(err)
	}
	if line := s.expect("seat=ana"); strings.Contains(line, "\x1b") {
		t.Errorf("%q reaches the terminal", line)
	}
	s.send("undo")
	s.expect("Repeat the command")
	s.send("undo")
	s.expect("restored at revision 1000")
	s.send("save " + file)
	s.stdin.Close() // serve keeps running after EOF
	s.expect("run.json")
	if revision, err := s.put(insecure.NewCredentials(), false); revision != 1001 {
		t.Errorf("revision %d: %v", revision, err)
	}
	if out, err := exec.Command("etcdscope", "run", file, "--max", "1s").CombinedOutput(); err != nil {
		t.Errorf("the saved run: %v\n%s", err, out)
	}

	_, port, _ := net.SplitHostPort(s.address)
	out, err := exec.Command("etcdscope", "serve", "--lang", "en", "--port", port).CombinedOutput()
	if err == nil || !strings.Contains(string(out), "is another etcd running?") {
		t.Errorf("a second one on the same port: %v\n%s", err, out)
	}
}

func TestMutualTLS(t *testing.T) {
	class, other := filepath.Join(t.TempDir(), "class"), filepath.Join(t.TempDir(), "other")
	shows := func(dir, leaf string) credentials.TransportCredentials {
		trust, err := loadCertificates(class)
		if err != nil {
			t.Fatal(err)
		}
		c := &tls.Config{RootCAs: trust.ClientCAs}
		if leaf != "" {
			own, err := tls.LoadX509KeyPair(filepath.Join(dir, leaf+".pem"), filepath.Join(dir, leaf+"-key.pem"))
			c.GetClientCertificate = func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return &own, err }
		}
		return credentials.NewTLS(c)
	}
	for _, dir := range []string{class, other} {
		if out, err := exec.Command("etcdscope", "cert", dir).CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
	}
	s := startServer(t, "--tls", class)
	for name, with := range map[string]credentials.TransportCredentials{
		"no TLS": insecure.NewCredentials(), "no certificate": shows(class, ""),
		"another class": shows(other, "client"), "the members' certificate": shows(class, "server"),
	} {
		if _, err := s.put(with, false); err == nil {
			t.Errorf("%s: connection accepted, want rejected", name)
		}
	}
	if revision, err := s.put(shows(class, "client"), false); revision != 2 {
		t.Errorf("revision %d: %v", revision, err)
	}
}
