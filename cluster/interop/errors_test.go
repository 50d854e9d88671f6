package interop

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/codes"
	rpcstatus "google.golang.org/grpc/status"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/apitext"
)

// clientErrors lists every error that etcd returns to clients, without the "etcdserver: " prefix, with its gRPC code
// and, if the simulator never returns it, the reason.
var clientErrors = []struct {
	code         codes.Code
	text, absent string
}{
	{codes.InvalidArgument, "key is not provided", ""},
	{codes.InvalidArgument, "key not found", ""},
	{codes.InvalidArgument, "value is provided", ""},
	{codes.InvalidArgument, "lease is provided", ""},
	{codes.InvalidArgument, "too many operations in txn request", ""},
	{codes.InvalidArgument, "duplicate key given in txn request", ""},
	{codes.InvalidArgument, "invalid client api version", byFront},
	{codes.InvalidArgument, "invalid sort option", ""},
	{codes.OutOfRange, "mvcc: required revision has been compacted", ""},
	{codes.OutOfRange, "mvcc: required revision is a future revision", ""},
	{codes.ResourceExhausted, "mvcc: database space exceeded", ""},
	{codes.NotFound, "requested lease not found", ""},
	{codes.FailedPrecondition, "lease already exists", ""},
	{codes.OutOfRange, "too large lease TTL", ""},
	{codes.Canceled, "watch canceled", byFront},
	{codes.FailedPrecondition, "member ID already exist", ""},
	{codes.FailedPrecondition, "Peer URLs already exists", ""},
	{codes.Unknown, "re-configuration failed due to not enough started members", ""},
	{codes.InvalidArgument, "given member URLs are invalid", byFront},
	{codes.NotFound, "member not found", ""},
	{codes.FailedPrecondition, "can only promote a learner member", ""},
	{codes.FailedPrecondition, "can only promote a learner member which is in sync with leader", ""},
	{codes.FailedPrecondition, "too many learner members in cluster", ""},
	{codes.FailedPrecondition, "cluster ID mismatch", "etcd defines it and never sends it"},
	{codes.InvalidArgument, "request is too large", ""},
	{codes.Unknown, "too many requests", ""},
	{codes.FailedPrecondition, "root user does not exist", ""},
	{codes.FailedPrecondition, "root user does not have root role", ""},
	{codes.FailedPrecondition, "user name already exists", ""},
	{codes.InvalidArgument, "user name is empty", ""},
	{codes.FailedPrecondition, "user name not found", ""},
	{codes.FailedPrecondition, "role name already exists", ""},
	{codes.FailedPrecondition, "role name not found", ""},
	{codes.InvalidArgument, "role name is empty", ""},
	{codes.InvalidArgument, "authentication failed, invalid user ID or password", ""},
	{codes.InvalidArgument, "permission not given", ""},
	{codes.PermissionDenied, "permission denied", ""},
	{codes.FailedPrecondition, "role is not granted to the user", ""},
	{codes.FailedPrecondition, "permission is not granted to the role", ""},
	{codes.FailedPrecondition, "authentication is not enabled", ""},
	{codes.Unauthenticated, "invalid auth token", ""},
	{codes.InvalidArgument, "invalid auth management", ""},
	{codes.InvalidArgument, "revision of auth store is old", ""},
	{codes.Unavailable, "no leader", ""},
	{codes.FailedPrecondition, "not leader", ""},
	{codes.Unavailable, "leader changed", ""},
	{codes.FailedPrecondition, "not capable", "all members have one version"},
	{codes.Unavailable, "server stopped", "our members crash; none is asked to stop"},
	{codes.Unavailable, "request timed out", ""},
	{codes.Unavailable, "request timed out, possibly due to previous leader failure", ""},
	{codes.Unavailable, "request timed out, possibly due to connection lost", ""},
	{codes.Unavailable, "request timed out, waiting for the applied index took too long", "our clients ask again before"},
	{codes.Unavailable, "unhealthy cluster", ""},
	{codes.DataLoss, "corrupt cluster", ""},
	{codes.FailedPrecondition, "rpc not supported for learner", ""},
	{codes.FailedPrecondition, "bad leader transferee", ""},
	{codes.InvalidArgument, "wrong downgrade target version format", byFront},
	{codes.InvalidArgument, "invalid downgrade target version", byFront},
	{codes.FailedPrecondition, "cluster version not found during downgrade", "no downgrade"},
	{codes.FailedPrecondition, "cluster has a downgrade job in progress", "no downgrade"},
	{codes.FailedPrecondition, "no inflight downgrade job", "no downgrade"},
	{codes.Canceled, "request canceled", "our clients cancel no request but watches"},
	{codes.DeadlineExceeded, "context deadline exceeded", "gRPC says it without etcd's name before it"},
}

const byFront = "no member says it, but the front"

// watchErrors matches the reasons for rejecting a watch. They are not in etcd's table; TestWatchStream compares them.
var watchErrors = regexp.MustCompile(`^mvcc: (watcher range is empty|duplicate watch ID .*)$`)

// internalErrors matches store errors that never reach a client, because they indicate misuse or stop the member.
var internalErrors = regexp.MustCompile(
	`^mvcc: (.* inside a transaction|revision not found|the (db file|backend) (is|has) .*)$`)

// TestErrors compares our error messages, and how etcdctl prints them, with etcd's table.
func TestErrors(t *testing.T) {
	etcd := etcdsErrors(t)
	ours := literals(t, "..", "../../mvcc")
	for _, a := range clientErrors {
		text := "etcdserver: " + a.text
		if code, ok := etcd[text]; !ok || code != a.code.String() {
			t.Errorf("etcd has %q for %q, not %v", code, text, a.code)
		}
		delete(etcd, text)
		if ours[text] != (a.absent == "") {
			t.Errorf("%q: returned by us: %v, listed reason: %q", text, ours[text], a.absent)
		}
		delete(ours, text)
		if a.absent != "" || strings.HasPrefix(a.text, "request timed out") {
			continue // etcdctl times out before the server does
		}
		o := api.Op{Request: api.Request{Body: &api.Put{}}, State: api.OpFailed, Err: text}
		if theirs := rpctypes.Error(rpcstatus.Error(a.code, text)).Error(); apitext.EtcdctlError(&o) != theirs {
			t.Errorf("etcdctl prints %q, we print %q", theirs, apitext.EtcdctlError(&o))
		}
	}
	for text := range etcd {
		t.Errorf("etcd's %q is not in the table", text)
	}
	for text := range ours {
		t.Errorf("etcd never logged %q", text)
	}
}

// etcdsErrors extracts the client errors and their codes from etcd's source. An error that the server maps to one of
// the client library's has no code.
func etcdsErrors(t *testing.T) map[string]string {
	t.Helper()
	out, names := map[string]string{}, map[string]string{}
	defined := regexp.MustCompile(`(?m)^\s*Err(GRPC\w+)\s*=\s*status\.Error\(codes\.(\w+), "(.*)"\)`)
	for _, m := range defined.FindAllStringSubmatch(source(t, "go.etcd.io/etcd/api/v3/v3rpc/rpctypes", "error.go"), -1) {
		names["Err"+m[1]], out[m[3]] = m[3], m[2]
	}
	lost := regexp.MustCompile(`(?m)^\s*(Err\w+)\s*=\s*Error\((ErrGRPC\w+)\)`)
	mapped := source(t, "go.etcd.io/etcd/server/v3/etcdserver/api/v3rpc", "util.go")
	for _, m := range lost.FindAllStringSubmatch(source(t, "go.etcd.io/etcd/api/v3/v3rpc/rpctypes", "error.go"), -1) {
		if strings.Contains(mapped, "rpctypes."+m[1]+",") {
			out[names[m[2]]] = codes.Unknown.String()
		}
	}
	return out
}

// source returns a source file of a dependency.
func source(t *testing.T, pkg, file string) string {
	t.Helper()
	dir, err := exec.CommandContext(t.Context(), "go", "list", "-f", "{{.Dir}}", pkg).Output()
	check(t, err)
	text, err := os.ReadFile(filepath.Join(strings.TrimSpace(string(dir)), file))
	check(t, err)
	return string(text)
}

// literals returns the error messages in our source, as clients see them.
func literals(t *testing.T, dirs ...string) map[string]bool {
	t.Helper()
	out, quoted := map[string]bool{}, regexp.MustCompile(`"((?:etcdserver|mvcc): [^"%]+)"`)
	for _, dir := range dirs {
		check(t, filepath.WalkDir(dir, func(path string, d os.DirEntry, err error) error {
			switch {
			case err != nil:
				return err
			case d.IsDir() && d.Name() == "interop":
				return filepath.SkipDir
			}
			if !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
				return nil
			}
			text, err := os.ReadFile(path)
			for _, m := range quoted.FindAllStringSubmatch(string(text), -1) {
				if !internalErrors.MatchString(m[1]) && !watchErrors.MatchString(m[1]) {
					out[apierr.Message(errors.New(m[1]))] = true
				}
			}
			return err
		}))
	}
	return out
}
