package grpcserver

import (
	"cmp"
	"context"
	"maps"
	"net"
	"strings"
	"sync"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/credentials"
	"google.golang.org/grpc/peer"
	"google.golang.org/protobuf/proto"

	"etcdscope/cluster/api"
	"etcdscope/raft"
)

// A program opens several connections: one to each endpoint, and new ones after a member restarts. The protocol does
// not say which belong together, so this file guesses. A wrong guess affects only how clients are shown.

const (
	firstClient = 2 // c1 is reserved for the user
	lastClient  = 99

	// dialSpread is the longest interval between the connections that a gRPC client opens to its endpoints at startup,
	// and sameMoment is the usual one.
	dialSpread = 100 * time.Millisecond
	sameMoment = 5 * time.Millisecond

	// leaseMemory is how long after its lease ran out a program keeps its client number, so that the loss is not blamed on
	// the next program.
	leaseMemory = 30 * time.Second
	maxLeases   = 64 // leases remembered per program
)

// identity is what all connections of a program have in common. Several programs can have the same identity.
type identity struct {
	host, name, agent string
	pooled            bool // whether the program uses HTTP, and so opens any number of connections at any time
}

// identityOf returns the identity of the program that sent the request of ctx.
func identityOf(ctx context.Context) identity {
	httpAgent := header(ctx, "grpcgateway-user-agent")
	id := identity{host: hostOf(connOf(ctx)), agent: cmp.Or(httpAgent, header(ctx, "user-agent"))}
	id.pooled = httpAgent != "" || id.agent == ""
	id.agent = strings.Clone(id.agent[:min(len(id.agent), 256)])
	// A user agent starts with the product and its version, as in "Patroni/4.0.4 Python/3.13".
	product, _, _ := strings.Cut(strings.ReplaceAll(id.agent, " ", "/"), "/")
	if product == "grpc-go" && header(ctx, rpctypes.MetadataClientAPIVersionKey) != "" {
		product = "clientv3" // etcd's Go client, and so etcdctl, has no user agent of its own
	}
	id.name = api.CleanName(cmp.Or(commonName(ctx), product))
	return id
}

func hostOf(c *conn) string {
	host, _, _ := net.SplitHostPort(c.Conn.RemoteAddr().String()) // an in-memory connection has none
	return host
}

// commonName returns the name in the client's certificate, or "".
func commonName(ctx context.Context) string {
	p, _ := peer.FromContext(ctx)
	if info, ok := p.AuthInfo.(credentials.TLSInfo); ok && len(info.State.PeerCertificates) > 0 {
		return info.State.PeerCertificates[0].Subject.CommonName
	}
	return ""
}

// program is a group of connections that is shown as one client.
type program struct {
	identity
	client  int
	started time.Time             // when its first connection was accepted
	used    time.Time             // when it last sent a request
	conns   map[raft.ID]int       // number of open connections by member
	cut     map[raft.ID]time.Time // when a member went down under a connection
	leases  map[int64]time.Time   // when each of its leases can be forgotten
	granter *conn                 // connection on which it last asked for a lease
}

// programs assigns connections to programs.
type programs struct {
	mu   sync.Mutex
	list [lastClient + 1]*program // by client number
}

// identify returns the client number and the name of the program that sent the request m.
func (t *programs) identify(ctx context.Context, m proto.Message) (client int, name string) {
	c, now := connOf(ctx), time.Now()
	t.mu.Lock()
	defer t.mu.Unlock()
	p := c.program
	if p == nil {
		p = t.match(c, identityOf(ctx), now)
	}
	if id := leaseOf(m); id != 0 && p.leases[id].IsZero() {
		p = cmp.Or(t.find(p.identity, func(o *program) bool { return now.Before(o.leases[id]) }), p)
	}
	if _, grants := m.(*pb.LeaseGrantRequest); grants {
		// Two copies of a program are more likely than one program that gets leases on unrelated connections.
		unrelated := p.pooled || c.accepted.Sub(p.started).Abs() > sameMoment && !c.reconnected
		if unrelated && p.granter != nil && p.granter != c && p.granter.open() && p.hasLease(now) {
			p = t.create(c, p.identity, now)
		}
		p.granter = c
	}
	if p != c.program && !c.released {
		c.leave()
		p.conns[c.port.id]++
		delete(p.cut, c.port.id)
	}
	c.program, p.used = p, now
	return p.client, p.name
}

// leaseOf returns the lease that a request renews or attaches a key to, or 0.
func leaseOf(m proto.Message) int64 {
	switch r := m.(type) {
	case *pb.LeaseKeepAliveRequest:
		return r.ID
	case *pb.PutRequest:
		return r.Lease
	case *pb.TxnRequest:
		for _, op := range r.Success {
			if id := op.GetRequestPut().GetLease(); id != 0 {
				return id
			}
		}
	}
	return 0
}

// match returns the program to which a new connection most likely belongs.
func (t *programs) match(c *conn, id identity, now time.Time) *program {
	member := c.port.id
	starting := func(spread time.Duration) func(*program) bool {
		return func(p *program) bool {
			return len(p.conns) > 0 && p.conns[member] == 0 && c.accepted.Sub(p.started).Abs() <= spread
		}
	}
	if p := cmp.Or(t.find(id, starting(sameMoment)), t.find(id, starting(dialSpread))); p != nil {
		return p
	}
	if p := t.find(id, func(p *program) bool { return now.Sub(p.cut[member]) < reconnectWindow }); p != nil {
		c.reconnected = true
		return p
	}
	if p := t.find(id, func(p *program) bool { return p.pooled && len(p.conns) > 0 }); p != nil {
		return p
	}
	// Consecutive runs of a program, such as etcdctl, are one client.
	if p := t.find(id, func(p *program) bool { return p.ended(now) }); p != nil {
		p.started = c.accepted
		return p
	}
	return t.create(c, id, now)
}

// find returns the most recently used program with the given identity that satisfies ok, or nil.
func (t *programs) find(id identity, ok func(*program) bool) (found *program) {
	for _, p := range t.list[firstClient:] {
		if p != nil && p.identity == id && ok(p) && (found == nil || p.used.After(found.used)) {
			found = p
		}
	}
	return found
}

func (t *programs) create(c *conn, id identity, now time.Time) *program {
	p := &program{
		identity: id, client: t.freeNumber(now), started: c.accepted,
		conns: map[raft.ID]int{}, cut: map[raft.ID]time.Time{}, leases: map[int64]time.Time{},
	}
	t.list[p.client] = p
	return p
}

// freeNumber returns a client number that was never used, or else that of the program that ended longest ago. If all
// programs are running, the least recently used one must share its number.
func (t *programs) freeNumber(now time.Time) int {
	var best *program
	for n := firstClient; n <= lastClient; n++ {
		switch p := t.list[n]; {
		case p == nil:
			return n
		case best == nil, p.ended(now) && !best.ended(now), p.ended(now) == best.ended(now) && p.used.Before(best.used):
			best = p
		}
	}
	return best.client
}

func (p *program) ended(now time.Time) bool { return len(p.conns) == 0 && !p.hasLease(now) }

func (p *program) hasLease(now time.Time) bool {
	maps.DeleteFunc(p.leases, func(_ int64, until time.Time) bool { return now.After(until) })
	return len(p.leases) > 0
}

// observe notes the leases in the successful response o to a request on c.
func (t *programs) observe(c *conn, o *api.Op) {
	t.mu.Lock()
	defer t.mu.Unlock()
	p, now := c.program, time.Now()
	switch body := o.Body.(type) {
	case *api.LeaseRevoke:
		delete(p.leases, int64(body.ID))
	case *api.LeaseGrant, *api.LeaseKeepAlive:
		id := int64(o.Lease.ID)
		if o.Lease.TTL > 0 && (!p.leases[id].IsZero() || !p.hasLease(now) || len(p.leases) < maxLeases) {
			p.leases[id] = now.Add(time.Duration(o.Lease.TTL) * time.Second).Add(leaseMemory)
		}
	}
}

// guess returns the client number for a connection that has not sent a request yet.
func (t *programs) guess(c *conn) int {
	t.mu.Lock()
	defer t.mu.Unlock()
	now := time.Now()
	for _, p := range t.list[firstClient:] {
		if p != nil && p.host == hostOf(c) && (p.ended(now) || c.accepted.Sub(p.started).Abs() <= dialSpread) {
			return p.client
		}
	}
	return t.freeNumber(now)
}

// release notes that c was closed. cut reports whether its member went down, so that the program will reconnect.
func (t *programs) release(c *conn, cut bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if c.leave(); cut && c.program != nil {
		c.program.cut[c.port.id] = time.Now()
	}
	c.released = true
}

// membership is the part of a conn that programs.mu guards.
type membership struct {
	program     *program // nil before the first request
	reconnected bool     // whether the connection replaces one that a member cut
	released    bool     // whether the connection is closed
}

// leave removes c from the connections of its program.
func (c *conn) leave() {
	if p := c.program; p != nil {
		if p.conns[c.port.id]--; p.conns[c.port.id] == 0 {
			delete(p.conns, c.port.id)
		}
	}
}
