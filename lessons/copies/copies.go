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
	One   Kind = iota // a single replica
	Async             // the primary responds immediately and replicates later
	Semi              // the primary responds once one other replica has the write
	Full              // the primary responds once all replicas have the write
	Votes             // no primary; a write needs W replicas and a read needs R
	Kinds
)

// Model is one client and a set of replicas. Writes are numbered from 1; 0 is the initial value.
type Model struct {
	Kind   Kind
	W, R   int // write and read quorum sizes, for Quorum
	First  int // number of the primary replica, from 1
	Copies []Copy
	Newest int // latest write that can still be replicated
	Done   int // latest such write that was acknowledged
	Told   int // latest write ever acknowledged; it is lost if greater than Done
	last   int
	way    []message
}

// Copy is one replica.
type Copy struct {
	Up  bool
	Has int // number of the write that it stores
}

// message is a write in flight to a replica.
type message struct{ to, write int }

// MaxReplicas is the number of replicas that fit on the screen.
const Most = 7

// New returns a model with n running replicas and the quorum sizes w and r.
func New(k Kind, n, w, r int) *Model {
	if k == One {
		n = 1
	}
	world := &Model{Kind: k, W: min(w, n), R: min(r, n), First: 1, Copies: make([]Copy, n)}
	for i := range world.Copies {
		world.Copies[i].Up = true
	}
	return world
}

// Code identifies the type of an Event.
type Code uint8

// The event codes. Copy and Write are fields of Event.
const (
	Begins   Code = iota // nothing has happened yet
	Asked                // the client sent Write, which at most Copy has so far
	Arrived              // Copy received Write
	Answered             // Write was acknowledged to the client
	Refused              // too few replicas are up to serve the request
	Stops                // Copy went down
	Returns              // Copy came back up
	Leads                // Copy became primary and has all acknowledged writes
	Lost                 // Copy became primary without the acknowledged Write
	ReadNew              // the client read Write, which is up to date
	ReadOld              // the client read Write, although a later one was acknowledged
	Waits                // the client is waiting for replicas that are down
	Rests                // nothing is in progress
	Codes
)

// Event is the result of one operation on a Model.
type News struct {
	Code        Code
	Copy, Write int
}

func (w *Model) copy(n int) *Copy { return &w.Copies[n-1] }

// Put sends the next write.
func (w *Model) Put() News {
	if w.Kind != Votes && !w.copy(w.First).Up {
		return News{Code: Refused}
	}
	w.last++
	w.Newest = w.last
	for to := len(w.Copies); to >= 1; to-- { // higher-numbered replicas receive it first
		if w.Kind == Votes || to != w.First {
			w.way = append(w.way, message{to, w.Newest})
		}
	}
	if w.Kind == Votes {
		return News{Code: Asked, Write: w.Newest}
	}
	w.copy(w.First).Has = w.Newest
	if w.settle() {
		return News{Answered, w.First, w.Newest}
	}
	return News{Asked, w.First, w.Newest}
}

// settle acknowledges the latest write if enough replicas have it, and reports whether it did.
func (w *Model) settle() bool {
	have := 0
	for i := range w.Copies {
		if w.Copies[i].Has == w.Newest {
			have++
		}
	}
	need := [Kinds]int{One: 1, Async: 1, Semi: min(2, len(w.Copies)), Full: len(w.Copies), Votes: w.W}[w.Kind]
	if w.Done >= w.Newest || have < need {
		return false
	}
	w.Done, w.Told = w.Newest, w.Newest
	return true
}

// Step advances the model by one event: a failover if the primary is down, or else the delivery of a write.
func (w *Model) Step() News {
	if w.Kind != Votes && !w.copy(w.First).Up {
		return w.replace()
	}
	for len(w.way) > 0 {
		m := w.way[0]
		w.way = w.way[1:]
		c := w.copy(m.to)
		if !c.Up || c.Has >= m.write {
			continue
		}
		c.Has = m.write
		if w.settle() {
			return News{Answered, m.to, m.write}
		}
		return News{Arrived, m.to, m.write}
	}
	if w.Done < w.Newest {
		return News{Code: Waits, Write: w.Newest}
	}
	return News{Code: Rests}
}

// replace promotes the first running replica to primary, without comparing its data with that of the others.
func (w *Model) replace() News {
	next := slices.IndexFunc(w.Copies, func(c Copy) bool { return c.Up }) + 1
	if next == 0 {
		return News{Code: Refused}
	}
	w.First = next
	has := w.copy(next).Has
	done := w.Done
	w.Newest, w.Done = has, min(done, has)
	for i := range w.Copies {
		w.follow(i + 1)
	}
	w.settle()
	if has < done {
		return News{Lost, next, done}
	}
	return News{Leads, next, has}
}

// follow makes replica n adopt the primary's value: immediately if that is older than its own, by message if newer.
func (w *Model) follow(n int) {
	switch c := w.copy(n); {
	case w.Kind == Votes || !c.Up || n == w.First:
	case c.Has > w.copy(w.First).Has:
		c.Has = w.copy(w.First).Has
	case c.Has < w.copy(w.First).Has:
		w.way = append(w.way, message{n, w.copy(w.First).Has})
	}
}

// Toggle stops replica n, or restarts it with its previous value. Stopping the primary discards its undelivered writes.
func (w *Model) Toggle(n int) News {
	c := w.copy(n)
	c.Up = !c.Up
	if !c.Up {
		if w.Kind != Votes && n == w.First {
			w.way = nil
		}
		return News{Code: Stops, Copy: n}
	}
	if w.copy(w.First).Up {
		w.follow(n)
	}
	return News{Code: Returns, Copy: n}
}

// Read reads from the primary or, for Quorum, from the R replicas with the oldest values, which is the worst case.
func (w *Model) Read() News {
	var has []int
	for i, c := range w.Copies {
		if c.Up && (w.Kind == Votes || i+1 == w.First) {
			has = append(has, c.Has)
		}
	}
	slices.Sort(has)
	need := 1
	if w.Kind == Votes {
		need = w.R
	}
	if len(has) < need {
		return News{Code: Refused}
	}
	if got := has[need-1]; got < w.Done {
		return News{Code: ReadOld, Write: got}
	}
	return News{Code: ReadNew, Write: has[need-1]}
}

// InFlight reports whether replica n is up and a newer write is in flight to it.
func (w *Model) Coming(n int) bool {
	return slices.ContainsFunc(w.way, func(m message) bool { return m.to == n && m.write > w.copy(n).Has }) && w.copy(n).Up
}

// CrashAfterAck simulates a crash of replica 1 right after a write is acknowledged. It returns the result of the write
// and that of the following failover or read.
func Fate(k Kind, n, w, r int) (answered, after News) {
	world := New(k, n, w, r)
	answered = world.Put()
	for answered.Code != Answered && answered.Code != Waits {
		answered = world.Step()
	}
	world.Toggle(1)
	if k != Votes {
		after = world.Step()
	}
	if after.Code == Begins || after.Code == Leads {
		after = world.Read()
	}
	return answered, after
}
