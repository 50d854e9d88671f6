package interop

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/server/v3/etcdserver/api/membership"

	"etcdscope/cluster/config"
	"etcdscope/cluster/grpcserver"
	"etcdscope/cluster/session"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// served is a real or simulated cluster that listens on ports. Its members are n1, n2 and so on.
type served interface {
	join(n int) error // starts a member that was added
	kill(n int) error
	watchers() (int, error) // number of watchers on n1
	close()
}

// starter starts a cluster on the first size addresses.
type starter func(t *testing.T, addrs []memberAddrs, size int) served

// memberAddrs holds the addresses on which a member listens.
type memberAddrs struct{ client, peer string }

func newMemberAddrs(t *testing.T, n int) (addrs []memberAddrs) {
	var urls []string
	for len(urls) < 2*n {
		if u := "http://" + freeAddr(t); !slices.Contains(urls, u) {
			urls = append(urls, u)
		}
	}
	slices.Sort(urls)
	for i := range n {
		addrs = append(addrs, memberAddrs{urls[i], urls[n+i]})
	}
	return addrs
}

// realCluster is a cluster of etcd processes.
type realCluster struct {
	t         *testing.T
	addrs     []memberAddrs
	token     string
	processes []*exec.Cmd
}

func startReal(t *testing.T, addrs []memberAddrs, size int) served {
	c := &realCluster{t: t, addrs: addrs, token: tokenForOrder(t, addrs[:size])}
	for n := 1; n <= size; n++ {
		check(t, c.start(n, size, "new"))
	}
	return c
}

// tokenForOrder finds a cluster token that gives the initial members ascending IDs, like ours, because etcd lists
// members by ID.
func tokenForOrder(t *testing.T, initialMembers []memberAddrs) string {
	for i := 0; ; i++ {
		var ids []uint64
		for _, p := range initialMembers {
			peer, err := url.Parse(p.peer)
			check(t, err)
			ids = append(ids, uint64(membership.NewMember("", []url.URL{*peer}, strconv.Itoa(i), nil).ID))
		}
		if slices.IsSorted(ids) {
			return strconv.Itoa(i)
		}
	}
}

func (c *realCluster) start(n, of int, state string) error {
	var all []string
	for i, p := range c.addrs[:of] {
		all = append(all, fmt.Sprintf("n%d=%s", i+1, p.peer))
	}
	path, err := etcdServer.path()
	if err != nil {
		return err
	}
	p := c.addrs[n-1]
	cmd := exec.CommandContext(c.t.Context(), path, "--name", fmt.Sprint("n", n),
		"--data-dir", filepath.Join(c.t.TempDir(), "etcd"), "--unsafe-no-fsync", "--bcrypt-cost", "4",
		"--listen-client-urls", p.client, "--advertise-client-urls", p.client,
		"--listen-peer-urls", p.peer, "--initial-advertise-peer-urls", p.peer,
		"--initial-cluster", strings.Join(all, ","), "--initial-cluster-token", c.token, "--initial-cluster-state", state)
	if err = cmd.Start(); err == nil {
		c.processes = append(c.processes, cmd)
	}
	return err
}

func (c *realCluster) join(n int) error { return c.start(n, n, "existing") }

func (c *realCluster) kill(n int) error {
	err := c.processes[n-1].Process.Kill()
	c.processes[n-1].Wait() //nolint:errcheck // it was killed
	return err
}

var watcherTotal = regexp.MustCompile(`(?m)^etcd_debugging_mvcc_watcher_total (\d+)`)

func (c *realCluster) watchers() (int, error) {
	r, err := (&http.Client{Timeout: lineTimeout}).Get(c.addrs[0].client + "/metrics")
	if err != nil {
		return 0, err
	}
	defer r.Body.Close()
	text, err := io.ReadAll(r.Body)
	if m := watcherTotal.FindSubmatch(text); m != nil {
		return strconv.Atoi(string(m[1]))
	}
	return 0, errors.Join(errors.New("etcd does not count its watchers"), err)
}

func (c *realCluster) close() {
	for i := range c.processes {
		c.kill(i + 1) //nolint:errcheck // some have already exited
	}
}

// ourCluster is a session served over gRPC.
type ourCluster struct {
	*grpcserver.Server
	end func()
}

func startOurs(t *testing.T, addrs []memberAddrs, size int) served {
	c := config.Localhost(size, 1)
	c.Flags.QuotaBackendBytes = mvcc.DefaultQuota // as in the etcd that it is compared with
	s, err := session.New(c, session.Options{})
	check(t, err)
	f, err := grpcserver.New(s, grpcserver.Options{
		Listen: func(id raft.ID) (net.Listener, error) {
			return net.Listen("tcp", strings.TrimPrefix(addrs[id-1].client, "http://"))
		},
		EditMember: func(m *pb.Member) {
			if m.ID <= uint64(size) {
				m.PeerURLs = []string{addrs[m.ID-1].peer}
			}
		},
	})
	check(t, err)
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error)
	go func() { ended <- f.Run(ctx, func(err error) { t.Log(err) }) }()
	return &ourCluster{f, func() {
		cancel()
		check(t, <-ended)
		f.Close()
		for _, v := range s.Violations() {
			t.Errorf("the judge says: %+v", v)
		}
		check(t, s.Close())
	}}
}

func (c *ourCluster) exec(line string) error {
	return c.Do(func(s *session.Session) error {
		_, err := s.Exec(line)
		return err
	})
}

func (c *ourCluster) join(n int) error { return c.exec(fmt.Sprint("restart n", n)) }
func (c *ourCluster) kill(n int) error { return c.exec(fmt.Sprint("crash n", n)) }
func (c *ourCluster) close()           { c.end() }

func (c *ourCluster) watchers() (n int, err error) {
	err = c.Do(func(s *session.Session) error {
		n = len(s.View().Members[0].Watchers)
		return nil
	})
	return n, err
}
