// Package standin substitutes a simulated cluster for etcd in third-party tests, using the member names and addresses
// that the test chooses.
package standin

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"os"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/config"
	"etcdscope/cluster/grpcserver"
	"etcdscope/cluster/session"
	"etcdscope/raft"
)

// Member is the name and address of an initial member.
type Member struct {
	Name, PeerURL, ClientURL string
	Listen                   func() (net.Listener, error)
}

// Cluster is a running cluster. Members are numbered from 1 in the order passed to Start.
type Cluster struct {
	session *session.Session
	front   *grpcserver.Server
	cancel  context.CancelFunc
	ended   chan error
}

// Start starts a cluster with the given flags and with the rules in off disabled. If secure is nil, TLS is not used.
func Start(flags config.Flags, off []string, secure *tls.Config, members ...Member) (*Cluster, error) {
	c := config.Localhost(len(members), 1)
	c.Flags, c.Off = flags, off
	s, err := session.New(c, session.Options{})
	if err != nil {
		return nil, err
	}
	f, err := grpcserver.New(s, grpcserver.Options{
		TLS: secure,
		Listen: func(id raft.ID) (net.Listener, error) {
			if int(id) > len(members) {
				return nil, fmt.Errorf("no test has started n%d", id)
			}
			return members[id-1].Listen()
		},
		EditMember: func(m *pb.Member) {
			if m.ID <= uint64(len(members)) {
				known := members[m.ID-1]
				m.Name, m.PeerURLs, m.ClientURLs = known.Name, []string{known.PeerURL}, []string{known.ClientURL}
			}
		},
	})
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	ctx, cancel := context.WithCancel(context.Background())
	cluster := &Cluster{session: s, front: f, cancel: cancel, ended: make(chan error, 1)}
	go func() { cluster.ended <- f.Run(ctx, func(err error) { fmt.Fprintln(os.Stderr, err) }) }()
	return cluster, nil
}

// Exec executes a simulator command, such as "crash n1".
func (c *Cluster) Exec(line string) error {
	return c.front.Do(func(s *session.Session) error {
		_, err := s.Exec(line)
		return err
	})
}

// Serving waits until a member is serving clients.
func (c *Cluster) Serving(ctx context.Context, id raft.ID) error {
	look := time.NewTicker(5 * time.Millisecond)
	defer look.Stop()
	for serving := false; ; {
		err := c.front.Do(func(s *session.Session) error {
			serving = s.View().Members[id-1].Serving
			return nil
		})
		if serving || err != nil {
			return err
		}
		select {
		case <-look.C:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// Close stops the cluster. The error includes any invariant violations.
func (c *Cluster) Close() error {
	c.cancel()
	problems := []error{<-c.ended}
	c.front.Close()
	for _, v := range c.session.Violations() {
		problems = append(problems, fmt.Errorf("the judge says: %+v", v))
	}
	return errors.Join(append(problems, c.session.Close())...)
}
