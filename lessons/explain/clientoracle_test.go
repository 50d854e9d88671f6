package explain_test

import (
	"fmt"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
)

// clientOracle is the part of the oracle that tracks data and clients.
type clientOracle struct {
	written   map[int64]explain.Value // write of each revision; NotFound for a deletion
	last      int64
	compacted int64
	asleep    map[int]bool
	locks     map[api.OpID]int // client that believes it holds each lock
}

func newClerk() clientOracle {
	return clientOracle{written: map[int64]explain.Value{}, asleep: map[int]bool{}, locks: map[api.OpID]int{}}
}

// note records the effect of an event on data and clients.
func (c *clientOracle) note(e *event.Event, v *state.View) {
	switch e.Kind {
	case event.Apply:
		store := v.Members[e.Member-1].Store
		for _, x := range store.Changes(c.last+1, store.Revision) {
			c.written[x.KV.ModRevision] = explain.Value{Key: string(x.KV.Key), Value: string(x.KV.Value), NotFound: x.Delete}
		}
		c.last, c.compacted = max(c.last, store.Revision), max(c.compacted, store.CompactRevision)
	case event.UserCommand:
		for _, x := range e.Changes {
			if x.Kind == fault.ClientPaused || x.Kind == fault.ClientResumed {
				c.asleep[x.Client] = x.Kind == fault.ClientPaused
			}
		}
	}
	if t := e.Lock; t != nil && !t.Election {
		if delete(c.locks, t.Op); t.State == api.LockHeld {
			c.locks[t.Op] = t.Client
		}
	}
}

// believes reports whether a client believes that it holds a lock.
func (c *clientOracle) believes(client int) bool {
	for _, x := range c.locks {
		if x == client {
			return true
		}
	}
	return false
}

// checkPast compares the result of a historical read with the key's value at that revision.
func (w *oracle) checkPast(m *explain.Situation) string {
	want := explain.Value{Key: m.Value.Key, NotFound: true}
	for rev := int64(1); rev <= int64(m.N); rev++ {
		if v, ok := w.written[rev]; ok && v.Key == m.Value.Key {
			want = v
		}
	}
	if m.Value != want {
		return fmt.Sprintf("at revision %d it was %+v", m.N, want)
	}
	return ""
}

// checkDeleted checks that the revision requested by a client has been compacted.
func (w *oracle) checkDeleted(m *explain.Situation) string {
	gone := int64(m.N)
	if m.Kind == explain.WatchCompacted { // N is the oldest remaining revision
		gone--
	}
	if gone >= w.compacted {
		return fmt.Sprintf("history is deleted only up to %d", w.compacted)
	}
	return ""
}

func (w *oracle) checkSeen(m *explain.Situation) string {
	if w.events[m.Event].Kind != event.WatchEvent {
		return "no watch brought it"
	}
	return ""
}

func (w *oracle) checkSleeps(m *explain.Situation) string {
	if w.asleep[m.Client] != (m.Kind == explain.ClientPaused) {
		return "it does not"
	}
	return ""
}

func (w *oracle) checkTwoHold(m *explain.Situation) string {
	if m.Client == m.N || !w.believes(m.Client) || !w.believes(m.N) {
		return fmt.Sprint("they do not both believe that they have it: ", w.locks)
	}
	return ""
}

func (w *oracle) checkDeadlock(m *explain.Situation) string {
	has := func(client int, name string, held bool) bool {
		return slices.ContainsFunc(w.view.Contenders(), func(o *api.Op) bool {
			return o.Client() == client && o.LockName() == name && o.Contender.Active() && (w.locks[o.ID] == client) == held
		})
	}
	a, b := m.Value.Key, m.Replacement.Key
	first, second := has(m.Client, a, true) && has(m.Client, b, false), has(m.N, b, true) && has(m.N, a, false)
	if m.Client == m.N || !first || !second {
		return fmt.Sprint("they do not wait for each other: ", w.locks)
	}
	return ""
}

func (w *oracle) checkOverdue(m *explain.Situation) string {
	if e := w.events[m.Event]; !e.Applied().LeasesExpired || !w.believes(m.Client) {
		return fmt.Sprint("no lease ended, or the client has no lock: ", w.locks)
	}
	return ""
}
