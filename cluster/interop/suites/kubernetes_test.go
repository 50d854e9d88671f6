package suites

import (
	"path/filepath"
	"testing"
)

// ourMember patches the tests to start a simulated member instead of etcd.
var ourMember = change{"k8s.io/apiserver", "pkg/storage/etcd3/testserver/test_server.go", [][2]string{
	{"embed.StartEtcd(cfg)", "standin.Embed(t, cfg.WatchProgressNotifyInterval)"},
	{"import (", "import (\n\t\"etcdscope/cluster/interop/suites/standin\""},
}}

// TestKubernetes runs the tests of the Kubernetes API server's etcd storage package.
func TestKubernetes(t *testing.T) {
	const pkg = "pkg/storage/etcd3"
	program, module := ourMember.build(t, pkg)
	s := &suite{program: program, size: 509, longest: []string{"TestWatch"}}
	s.ours = func(t *testing.T, test string) (outcomes, string) {
		return s.try(t, test, filepath.Join(module, pkg), []string{"TMPDIR=" + t.TempDir()})
	}
	s.run(t, 3)
}
