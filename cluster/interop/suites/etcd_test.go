package suites

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"
)

const noJWT = "tokens are etcd's simple ones: the stand-in refuses --auth-token=jwt"

// exceptions lists the tests that are expected to fail. The downgrade tests skip themselves.
var exceptions = map[string]string{
	"TestAuthJWTExpire":            noJWT,
	"TestAuthJWTOnly":              noJWT,
	"TestAuthLeaseGrantLeases/JWT": noJWT,
	"TestAuthLeaseTimeToLive":      noJWT,
	"TestAuthRevisionConsistency":  noJWT,
	"TestAuthTestCacheReload":      noJWT,
	"TestAuthTxn/JWT":              noJWT,
}

// ownPorts gives each test its own ports, so that the tests, which mostly wait, can run in parallel.
var ownPorts = change{"go.etcd.io/etcd/tests/v3", "framework/e2e/cluster.go", [][2]string{
	{"const EtcdProcessBasePort = 20000", `var EtcdProcessBasePort, _ = strconv.Atoi(os.Getenv("E2E_BASE_PORT"))`},
	{"import (", "import (\n\t\"os\"\n\t\"strconv\""},
}}

// TestEtcd runs etcd's end-to-end suite, which starts an etcd binary for each member and uses etcdctl.
func TestEtcd(t *testing.T) {
	program, module := ownPorts.build(t, "common", "-tags", "e2e")
	ours, real := t.TempDir(), t.TempDir()
	goCommand(t, "build", "-o", filepath.Join(ours, "etcd"), "./etcd")
	tool := func(name string) string { return goCommand(t, "-C", "..", "tool", "-n", name) }
	check(t, os.Symlink(tool("server"), filepath.Join(real, "etcd")))
	for _, bin := range []string{ours, real} {
		check(t, os.Symlink(tool("etcdctl"), filepath.Join(bin, "etcdctl")))
	}
	s := &suite{
		program: program, exceptions: exceptions, size: 523,
		longest: []string{"TestMemberRemove", "TestMemberAdd", "TestAuthority"},
	}
	s.real = func(t *testing.T, test string) (outcomes, string) {
		dir, env := workDir(t, module)
		return s.try(t, test, dir, env, "-bin-dir", real)
	}
	s.ours = func(t *testing.T, test string) (outcomes, string) {
		dir, env := workDir(t, module)
		defer startHost(t, filepath.Join(ours, "etcd"), dir, env)()
		return s.try(t, test, dir, env, "-bin-dir", ours)
	}
	if os.Getenv("SUITES_REAL") != "" {
		s.ours, s.real, s.exceptions = s.real, nil, nil
	}
	s.run(t, 4)
}

// workDir allocates ports and a directory next to the suite's certificates for one attempt. The path is short enough
// for Unix sockets.
func workDir(t *testing.T, module string) (dir string, env []string) {
	root, err := os.MkdirTemp("", "e2e")
	check(t, err)
	t.Cleanup(func() { os.RemoveAll(root) })
	dir = filepath.Join(root, "common")
	check(t, os.Mkdir(dir, 0o700))
	check(t, os.Symlink(filepath.Join(module, "fixtures"), filepath.Join(root, "fixtures")))
	return dir, []string{
		"TMPDIR=" + root, "ETCD_STANDIN=" + filepath.Join(root, "host"), fmt.Sprint("E2E_BASE_PORT=", freePorts(t)),
	}
}

// blocks counts the allocated port blocks.
var blocks atomic.Int32

// freePorts returns the first of a block of consecutive ports below the ephemeral range.
func freePorts(t *testing.T) int {
	const row = 20 // five for each member
	for range 100 {
		first := 20_000 + int(blocks.Add(1))%500*row
		var taken error
		for port := first; port < first+row && taken == nil; port++ {
			var l net.Listener
			if l, taken = net.Listen("tcp", fmt.Sprint("127.0.0.1:", port)); taken == nil {
				check(t, l.Close())
			}
		}
		if taken == nil {
			return first
		}
	}
	t.Fatal("no ports are free")
	return 0
}

// startHost starts the host process. It exits when its stdin is closed, and the member processes exit with it. An
// invariant violation in the host fails the test without retry.
func startHost(t *testing.T, program, dir string, env []string) (stop func()) {
	ctx, cancel := context.WithTimeout(t.Context(), timeLimit+2*time.Minute)
	var complaints strings.Builder
	host := exec.CommandContext(ctx, program, "--host")
	host.Dir, host.Stderr = dir, &complaints
	host.Env = append(append(os.Environ(), env...), "GODEBUG=http2debug=2")
	in, err := host.StdinPipe()
	check(t, err)
	out, err := host.StdoutPipe()
	check(t, err)
	check(t, host.Start())
	_, unready := bufio.NewReader(out).ReadString('\n')
	return func() {
		defer cancel()
		if err := errors.Join(unready, in.Close(), host.Wait()); err != nil {
			t.Errorf("the host: %v\n%s", err, excerpt(complaints.String()))
		}
	}
}
