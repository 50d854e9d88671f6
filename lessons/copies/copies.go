// Package copies models naive replication of a single value, with five strategies that predate consensus.
//
// It does not describe etcd. It shows what goes wrong without elections and a log: an acknowledged write is lost with
// the primary, or one failed replica blocks all writes. A Model is deterministic and changes only through Put, Step and
// Toggle.
package copies

import "slices"

//go:generate go run golang.org/x/tools/cmd/stringer@v0.54.0 -type Kind,Code -output names_string.go

// Kind is a replication strategy.
type Kind uint8

// The replication strategies.
const (
	One    Kind = iota // a single replica
	Async              // the primary responds immediately and replicates later
	Semi               // the primary responds once one other replica has the write
	Full               // the primary responds once all replicas have the write
	Quorum             // no primary; a write needs W replicas and a read needs R
	NumKinds
)

// Model is one client and a set of replicas. Writes are numbered from 1; 0 is the initial value.
type Model struct {
	Kind     Kind
	W, R     int // write and read quorum sizes, for Quorum
	Primary  int // number of the primary replica, from 1
	Replicas []Replica
	Latest   int // number of the latest write that can still be replicated
	Acked    int // number of the latest acknowledged write that has not been lost
	MaxAcked int // latest write ever acknowledged; it is lost if greater than Acked
	last     int
	inFlight []message
}

// Replica is one replica.
type Replica struct {
	Up      bool
	Version int // number of the write that it stores
}

// message is a write in flight to a replica.
type message struct{ to, write int }

// MaxReplicas is the number of replicas that fit on the screen.
const MaxReplicas = 7

// New returns a model with n running replicas and the quorum sizes w and r.
func New(k Kind, n, w, r int) *Model {
	if k == One {
		n = 1
	}
	m := &Model{Kind: k, W: min(w, n), R: min(r, n), Primary: 1, Replicas: make([]Replica, n)}
	for i := range m.Replicas {
		m.Replicas[i].Up = true
	}
	return m
}

// Code identifies the type of an Event.
type Code uint8

// The event codes. Replica and Write are fields of Event.
const (
	Initial      Code = iota // nothing has happened yet
	Requested                // the client sent Write, and no replica other than Replica has it yet
	Arrived                  // Replica received Write
	Acknowledged             // Write was acknowledged to the client
	Rejected                 // too few replicas are up to serve the request
	Stopped                  // Replica went down
	Restarted                // Replica came back up
	Promoted                 // Replica became primary and has all acknowledged writes
	Lost                     // Replica became primary without the acknowledged Write
	FreshRead                // the client read Write, which is up to date
	StaleRead                // the client read Write, although a later one was acknowledged
	Blocked                  // the client is waiting for replicas that are down
	Idle                     // nothing is in progress
	NumCodes
)

// Event is the result of one operation on a Model.
type Event struct {
	Code           Code
	Replica, Write int
}

func (w *Model) copy(n int) *Replica { return &w.Replicas[n-1] }

// Put sends the next write.
func (w *Model) Put() Event {
	if w.Kind != Quorum && !w.copy(w.Primary).Up {
		return Event{Code: Rejected}
	}
	w.last++
	w.Latest = w.last
	for to := len(w.Replicas); to >= 1; to-- { // higher-numbered replicas receive it first
		if w.Kind == Quorum || to != w.Primary {
			w.inFlight = append(w.inFlight, message{to, w.Latest})
		}
	}
	if w.Kind == Quorum {
		return Event{Code: Requested, Write: w.Latest}
	}
	w.copy(w.Primary).Version = w.Latest
	if w.settle() {
		return Event{Acknowledged, w.Primary, w.Latest}
	}
	return Event{Requested, w.Primary, w.Latest}
}

// settle acknowledges the latest write if enough replicas have it, and reports whether it did.
func (w *Model) settle() bool {
	have := 0
	for i := range w.Replicas {
		if w.Replicas[i].Version == w.Latest {
			have++
		}
	}
	need := [NumKinds]int{One: 1, Async: 1, Semi: min(2, len(w.Replicas)), Full: len(w.Replicas), Quorum: w.W}[w.Kind]
	if w.Acked >= w.Latest || have < need {
		return false
	}
	w.Acked, w.MaxAcked = w.Latest, w.Latest
	return true
}

// Step advances the model by one event: a failover if the primary is down, or else the delivery of a write.
func (w *Model) Step() Event {
	if w.Kind != Quorum && !w.copy(w.Primary).Up {
		return w.replace()
	}
	for len(w.inFlight) > 0 {
		m := w.inFlight[0]
		w.inFlight = w.inFlight[1:]
		c := w.copy(m.to)
		if !c.Up || c.Version >= m.write {
			continue
		}
		c.Version = m.write
		if w.settle() {
			return Event{Acknowledged, m.to, m.write}
		}
		return Event{Arrived, m.to, m.write}
	}
	if w.Acked < w.Latest {
		return Event{Code: Blocked, Write: w.Latest}
	}
	return Event{Code: Idle}
}

// replace promotes the first running replica to primary, without comparing its data with that of the others.
func (w *Model) replace() Event {
	next := slices.IndexFunc(w.Replicas, func(c Replica) bool { return c.Up }) + 1
	if next == 0 {
		return Event{Code: Rejected}
	}
	w.Primary = next
	has := w.copy(next).Version
	done := w.Acked
	w.Latest, w.Acked = has, min(done, has)
	for i := range w.Replicas {
		w.follow(i + 1)
	}
	w.settle()
	if has < done {
		return Event{Lost, next, done}
	}
	return Event{Promoted, next, has}
}

// follow makes replica n adopt the primary's value. An older value is copied immediately, and a newer one is sent as a
// message.
func (w *Model) follow(n int) {
	switch c := w.copy(n); {
	case w.Kind == Quorum || !c.Up || n == w.Primary:
	case c.Version > w.copy(w.Primary).Version:
		c.Version = w.copy(w.Primary).Version
	case c.Version < w.copy(w.Primary).Version:
		w.inFlight = append(w.inFlight, message{n, w.copy(w.Primary).Version})
	}
}

// Toggle stops replica n, or restarts it with its previous value. Stopping the primary discards its undelivered writes.
func (w *Model) Toggle(n int) Event {
	c := w.copy(n)
	c.Up = !c.Up
	if !c.Up {
		if w.Kind != Quorum && n == w.Primary {
			w.inFlight = nil
		}
		return Event{Code: Stopped, Replica: n}
	}
	if w.copy(w.Primary).Up {
		w.follow(n)
	}
	return Event{Code: Restarted, Replica: n}
}

// Read reads from the primary or, for Quorum, from the R replicas with the oldest values, which is the worst case.
func (w *Model) Read() Event {
	var has []int
	for i, c := range w.Replicas {
		if c.Up && (w.Kind == Quorum || i+1 == w.Primary) {
			has = append(has, c.Version)
		}
	}
	slices.Sort(has)
	need := 1
	if w.Kind == Quorum {
		need = w.R
	}
	if len(has) < need {
		return Event{Code: Rejected}
	}
	if got := has[need-1]; got < w.Acked {
		return Event{Code: StaleRead, Write: got}
	}
	return Event{Code: FreshRead, Write: has[need-1]}
}

// InFlight reports whether replica n is up and a newer write is in flight to it.
func (w *Model) InFlight(n int) bool {
	return slices.ContainsFunc(w.inFlight, func(m message) bool {
		return m.to == n && m.write > w.copy(n).Version
	}) && w.copy(n).Up
}

// CrashAfterAck simulates a crash of replica 1 right after a write is acknowledged. It returns the result of the write
// and that of the following failover or read.
func CrashAfterAck(k Kind, n, w, r int) (answered, after Event) {
	m := New(k, n, w, r)
	answered = m.Put()
	for answered.Code != Acknowledged && answered.Code != Blocked {
		answered = m.Step()
	}
	m.Toggle(1)
	if k != Quorum {
		after = m.Step()
	}
	if after.Code == Initial || after.Code == Promoted {
		after = m.Read()
	}
	return answered, after
}
