package main

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"os"
	"slices"
	"strings"
	"sync"

	"etcdscope/cluster/interop/suites/standin"
	"etcdscope/raft"
)

// host runs one cluster at a time.
type host struct {
	mu        sync.Mutex
	bootstrap *bootstrap
	problems  []error // errors from closed clusters

	logs sync.Map // maps a running member's port to its log writer
}

// bootstrap is a cluster and its initial member processes. The cluster starts once all have connected.
type bootstrap struct {
	initialMembers []*flags
	started        chan struct{}
	cluster        *standin.Cluster
	err            error
}

// runHost serves members until stdin is closed. It returns an error if any cluster violated an invariant.
func runHost(socket string) error {
	l, err := net.Listen("unix", socket)
	if err != nil {
		return err
	}
	h := &host{}
	log.SetOutput(h)
	go func() {
		for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
			go func() {
				if err := h.serve(conn); err != nil {
					fmt.Fprintln(conn, err) //nolint:errcheck // the process may have exited
				}
				conn.Close() //nolint:errcheck // the process may have exited
			}()
		}
	}()
	fmt.Println("ready")
	_, err = io.Copy(io.Discard, os.Stdin)
	h.mu.Lock() // never unlocked, because the host is shutting down
	h.end()
	return errors.Join(append(h.problems, err, l.Close())...)
}

// serve keeps a member running for as long as its process is connected.
func (h *host) serve(conn net.Conn) error {
	var p process
	if err := json.NewDecoder(conn).Decode(&p); err != nil {
		return err
	}
	f, err := parse(p)
	if err != nil {
		return err
	}
	lives, ends := context.WithCancel(context.Background())
	go func() {
		defer ends()
		io.Copy(io.Discard, conn) //nolint:errcheck // any error means that the process exited
	}()
	h.logs.Store(f.clientURL.Port(), conn)
	defer h.logs.Delete(f.clientURL.Port())
	c, id, again := h.join(f)
	select {
	case <-c.started:
	case <-lives.Done():
		return nil
	}
	if err = c.err; again && err == nil {
		err = c.cluster.Exec(fmt.Sprint("restart n", id))
	}
	if err != nil {
		return err
	}
	if c.cluster.Serving(lives, id) == nil {
		_, err = fmt.Fprintln(conn, "ready to serve client requests")
		<-lives.Done()
	}
	return errors.Join(err, c.cluster.Exec(fmt.Sprint("crash n", id)))
}

// join assigns a simulated member to a process that has connected. If the host already knows the process's data
// directory, the member restarts. Otherwise the process becomes an initial member of the current cluster or, if that
// cluster has all its members, of a new one.
func (h *host) join(f *flags) (c *bootstrap, id raft.ID, again bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if c = h.bootstrap; c != nil {
		if i := slices.IndexFunc(c.initialMembers, func(old *flags) bool { return old.dir == f.dir }); i >= 0 {
			return c, raft.ID(i + 1), true
		}
	}
	if c == nil || c.initialMembers[0].initialMembers != f.initialMembers || len(c.initialMembers) == f.size() {
		h.end()
		c = &bootstrap{started: make(chan struct{})}
		h.bootstrap = c
	}
	if c.initialMembers = append(c.initialMembers, f); len(c.initialMembers) == f.size() {
		c.cluster, c.err = startCluster(c.initialMembers)
		close(c.started)
	}
	return c, raft.ID(len(c.initialMembers)), false
}

// startCluster starts a cluster. The tests give all its members the same flags.
func startCluster(initialMembers []*flags) (*standin.Cluster, error) {
	secure, err := initialMembers[0].secure()
	if err != nil {
		return nil, err
	}
	var members []standin.Member
	for _, f := range initialMembers {
		members = append(members, f.member())
	}
	return standin.Start(initialMembers[0].store, initialMembers[0].off, secure, members...)
}

func (h *host) end() {
	if c := h.bootstrap; c != nil && c.cluster != nil {
		h.problems = append(h.problems, c.cluster.Close())
	}
}

// Write receives the HTTP/2 log enabled by GODEBUG=http2debug=2, in which TestAuthority looks for the authority sent by
// a client. The log is shared, so each member gets the lines that mention its port.
func (h *host) Write(line []byte) (int, error) {
	if _, authority, ok := strings.Cut(string(line), `":authority" = `); ok {
		_, port, _ := strings.Cut(strings.Trim(authority, "\"\n"), ":")
		if w, ok := h.logs.Load(port); ok {
			return w.(io.Writer).Write(line)
		}
	}
	return len(line), nil
}
