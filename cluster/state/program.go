package state

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/mvcc"
	"etcdscope/mvcc/lease"
)

// Program is what the requests of an external client reveal about it. It is immutable, and exists only for display.
type Program struct {
	Name      string         // from its certificate or user agent; untrusted
	User      string         // user whose auth token its latest request carried; untrusted
	LastSeen  clock.Time     // time of its latest request or response
	Leases    []ProgramLease // leases that it was granted or renews, most recently renewed last
	Claims    []Claim        // its attempts to acquire a lock or win an election
	Rejection Rejection      // its latest request that failed
}

// ProgramLease is a lease that a program holds or has lost.
type ProgramLease struct {
	ID        lease.ID
	TTL       int64      // granted TTL in seconds
	RenewedAt clock.Time // time of the response to the grant or to the latest keep-alive
	Renewals  int
	LostAt    clock.Time // time at which it expired or another client revoked it, or 0
}

// Rejection describes consecutive failed requests of a program that have the same error.
type Rejection struct {
	Count   int    // number of requests; 0 if none has failed
	Err     string // error in etcd's wording; empty if the program stopped waiting
	Request string // command name of the latest request, such as "put"
	Key     string // the start of its key
	At      clock.Time
}

// Claim is a key that a program creates, if it does not exist, with a lease. All standard recipes for locks and
// elections start this way. In a queue, each contender has its own key under a common prefix, and the oldest key wins.
// Otherwise all contenders try to create the same key, as for Patroni's leader key.
type Claim struct {
	Key       string
	Lease     lease.ID
	Created   int64 // revision at which the program learned that it had created the key, or 0
	Election  bool  // whether the key has a value, as a proposal does
	Releasing bool  // whether the program has asked to delete the key or to revoke its lease
}

// Queue returns the name of the lock or election, and whether the key is part of a queue. The last segment of such a
// key is the lease ID: in hexadecimal for etcdctl and clientv3, and in decimal for the npm package etcd3.
func (c *Claim) Queue() (name string, ok bool) {
	i := strings.LastIndexByte(c.Key, '/')
	id := c.Key[i+1:]
	if i < 0 || id != strconv.FormatInt(int64(c.Lease), 16) && id != strconv.FormatInt(int64(c.Lease), 10) {
		return c.Key, false
	}
	return c.Key[:i], true
}

// ClaimState is the state of a Claim according to the store.
type ClaimState uint8

// The states of a claim.
const (
	ClaimHolds   ClaimState = iota + 1 // the program holds the lock or leads
	ClaimWaits                         // an older key is in the queue
	ClaimOutdone                       // the key exists, but with another lease
	ClaimLost                          // the key was deleted, and not by the program
)

// ProgramLock is a program's position in a lock or an election.
type ProgramLock struct {
	Claim
	Client         int
	Name           string // name of the lock or election
	State          ClaimState
	CreateRevision int64  // of the program's key, or 0 if it never had one
	Value          []byte // value of the program's key, if it exists
	Behind         int    // client whose key the program waits for or was outdone by, or 0 if unknown
}

// NewestStore returns the store with the highest revision, or nil if all members are down.
func (v *View) NewestStore() (store *mvcc.View) {
	for _, m := range v.Members {
		if m.Store != nil && (store == nil || m.Store.Revision > store.Revision) {
			store = m.Store
		}
	}
	return store
}

// ProgramLocks returns the locks and elections of external programs according to NewestStore, sorted by name and then
// by create revision.
func (v *View) ProgramLocks() (locks []ProgramLock) {
	store := v.NewestStore()
	for _, c := range v.Clients {
		for i := 0; store != nil && c.Program != nil && i < len(c.Program.Claims); i++ {
			if l := c.Program.Claims[i].check(store); l.State != 0 {
				l.Client = c.ID
				locks = append(locks, l)
			}
		}
	}
	slices.SortStableFunc(locks, func(a, b ProgramLock) int { // revision 0 wraps around and sorts last
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(uint64(a.CreateRevision-1), uint64(b.CreateRevision-1)))
	})
	var ahead *ProgramLock // the latest contender so far whose key exists
	for i := range locks {
		l := &locks[i]
		if ahead != nil && ahead.Name != l.Name {
			ahead = nil
		}
		switch {
		case l.State == ClaimLost:
		case ahead != nil && l.State == ClaimOutdone:
			l.Behind = ahead.Client
		case ahead != nil:
			l.State, l.Behind, ahead = ClaimWaits, ahead.Client, l
		case l.State == ClaimHolds:
			if ahead = l; l.Name != l.Key && hasOlderKey(store, l) {
				l.State = ClaimWaits
			}
		}
	}
	return locks
}

// check looks up the claim's key. The result's State is ClaimHolds if the key is the program's, and 0 if there is
// nothing to show.
func (c *Claim) check(store *mvcc.View) ProgramLock {
	l := ProgramLock{Claim: *c}
	l.Name, _ = c.Queue()
	switch kv, exists := store.Get(c.Key, 0); {
	case exists && lease.ID(kv.Lease) == c.Lease:
		l.State, l.CreateRevision, l.Value = ClaimHolds, kv.CreateRevision, kv.Value
	case c.Releasing || store.Revision < c.Created:
	case c.Created != 0:
		l.State, l.CreateRevision = ClaimLost, c.Created
	case exists:
		l.State = ClaimOutdone
	}
	return l
}

// hasOlderKey reports whether a client that is not a known contender is ahead of l in its queue. It examines a bounded
// number of keys, because deleted keys stay in the index until compaction.
func hasOlderKey(store *mvcc.View, l *ProgramLock) bool {
	const limit = 64
	for _, h := range store.KeysFrom(l.Name+"/", limit) {
		if !strings.HasPrefix(h.Key, l.Name+"/") {
			break
		}
		if kv, ok := store.Get(h.Key, 0); ok && kv.CreateRevision < l.CreateRevision {
			return true
		}
	}
	return false
}

// Client returns the client with the given ID, or nil if it has not sent a request.
func (v *View) Client(id int) *ClientView {
	if i := slices.IndexFunc(v.Clients, func(c *ClientView) bool { return c.ID == id }); i >= 0 {
		return v.Clients[i]
	}
	return nil
}

// ClientName returns the name that the user gave a client, or else the name of its program. If the name could be
// mistaken for another client or a member, it ends with the client's number, as in "curl-3". ClientName returns "" for
// a client without a name. The result is untrusted text.
func (v *View) ClientName(id int) string {
	c := v.Client(id)
	if c == nil || c.name() == "" {
		return ""
	}
	name := c.name()
	reserved := strings.IndexByte("cn", name[0]) >= 0 && strings.Trim(name[1:], "0123456789") == ""
	if reserved || slices.ContainsFunc(v.Clients, func(o *ClientView) bool { return o != c && o.name() == name }) {
		return name + "-" + strconv.Itoa(id)
	}
	return name
}

func (c *ClientView) name() string {
	if c.Alias != "" || c.Program == nil {
		return c.Alias
	}
	return api.CleanName(cmp.Or(c.Program.User, c.Program.Name))
}
