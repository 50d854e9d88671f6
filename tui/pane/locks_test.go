package pane

import (
	"fmt"
	"strings"
	"testing"

	"etcdscope/cluster"
	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/state"
	"etcdscope/tui/frame"
)

// claim adds an operation that wants a name.
func (w *world) claim(body api.Body, tag string, client int, c api.Contender) *api.Op {
	o := &api.Op{
		Request: api.Request{
			ID: api.OpID(len(w.view.Ops) + 1), Caller: &api.Caller{Tag: tag, Client: client}, Body: body,
		},
		Contender: &c,
	}
	w.view.Ops = append(w.view.Ops, o)
	w.view.Clients = append(w.view.Clients, &state.ClientView{ID: client})
	return o
}

// claims lets clients want the locks a and b, whose keys are those of the store, and one observe an election. Of lock a
// two clients believe that they hold it.
func (w *world) claims() {
	held, waits := api.LockHeld, api.LockWaiting
	w.claim(&api.Lock{Key: []byte("a")}, "old", 1, api.Contender{State: held, Key: "c", Token: 3, SessionExpired: true})
	w.view.Clients[len(w.view.Clients)-1].Paused = true
	w.claim(&api.Lock{Key: []byte("a")}, "new", 2, api.Contender{State: held, Key: "b", Token: 4})
	w.claim(&api.Lock{Key: []byte("a")}, "next", 3, api.Contender{State: waits, Key: "d", Token: 9, Predecessor: "b"})
	w.claim(&api.Lock{Key: []byte("a")}, "", 4, api.Contender{State: waits, Key: "x", Token: 10, Predecessor: "\x1b[2J"})
	w.claim(&api.Lock{Key: []byte("a")}, "late", 5, api.Contender{State: api.LockGrantingLease})
	w.claim(&api.Lock{Key: []byte("a")}, "gone", 6, api.Contender{State: api.LockReleased, Key: "g", Token: 2})
	lost := w.claim(&api.Elect{Key: []byte("b")}, "e", 2, api.Contender{State: api.LockLost, Key: "y", Token: 5})
	lost.Err = "session expired"
	w.claim(&api.Observe{Key: []byte("b")}, "o", 7, api.Contender{State: api.LockObserving, Predecessor: "y", Value: "one"})
}

// TestLocks draws claims where their keys are known, where they are not, in little room, and none.
func TestLocks(t *testing.T) {
	w := classroom(t)
	w.store(2)
	s := w.scene()
	golden(t, "locks-none", draw(NewLocks(), s, 80, 6))
	w.claims()
	s = w.scene()
	golden(t, "locks-believed", draw(NewLocks(), s, 110, 14))
	golden(t, "locks-narrow", draw(NewLocks(), s, 62, 12))
	p := NewLocks()
	p.Key("end", s)
	golden(t, "locks-end", draw(p, s, 90, 7))
	w.member(2).Store = nil
	next := *w.view
	s.View = &next
	golden(t, "locks-dark", draw(NewLocks(), s, 90, 12))
}

// TestManyLocks has room for hundreds of clients with long names, many of them wrong.
func TestManyLocks(t *testing.T) {
	w := classroom(t)
	w.store(2)
	for i := range 300 {
		name := fmt.Sprintf("a/long/name/of/a/lock/%d", i/100)
		c := api.Contender{State: api.LockHeld, Key: "gone", Token: int64(i + 1)}
		w.claim(&api.Lock{Key: []byte(name)}, "and-a-long-name-of-a-client", i+1, c)
	}
	p, s := NewLocks(), w.scene()
	p.Key("end", s)
	golden(t, "locks-many", draw(p, s, 80, 14))
}

// TestLocksWarn holds that clients that are wrong about a lock are named in the style of warnings, and that there is no
// warning without them.
func TestLocksWarn(t *testing.T) {
	w := classroom(t)
	w.store(2)
	w.claims()
	s := w.scene()
	f := frame.New(110, 12)
	Draw(f, f.Bounds(), NewLocks(), s, true)
	if got := styleOf(t, f, 1, "c1 still believes", 0); got != s.Theme.Warn {
		t.Errorf("the warning is drawn as %+v", got)
	}
	w.view.Ops[0].Contender.State = api.LockLost
	next := *w.view
	s.View = &next
	if got := draw(NewLocks(), s, 110, 12); strings.Contains(got, "still believes") {
		t.Errorf("nobody is wrong, and the pane says\n%s", got)
	}
}

// TestLocksOfARun explains in a real run why c2 waits, and why c1, which is paused, does not
// hold what it believes to hold.
func TestLocksOfARun(t *testing.T) {
	c, err := cluster.New(config.Config{Nodes: 3, Seed: 1}, t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := c.Close(); err != nil {
			t.Error(err)
		}
	}()
	var e event.Event
	run := func(d clock.Time) {
		for end := c.Now() + d; c.Now() < end && c.Step(&e); {
		}
	}
	do := func(line string) {
		if err := c.Do(given(t, line), &e); err != nil {
			t.Fatal(err)
		}
	}
	why := func(name string) {
		s := classroom(t).scene()
		s.View, s.Now, s.Selected = c.View(), c.Now(), c.View().Leader().ID
		golden(t, name, draw(NewLocks(), s, 90, 14))
	}
	run(600 * clock.Millisecond)
	do("lock l --ttl 3 --tag a")
	run(200 * clock.Millisecond)
	do("lock l --by c2 --ttl 60 --tag b")
	run(200 * clock.Millisecond)
	do("client pause c1")
	why("locks-run-waits")
	run(4 * clock.Second)
	why("locks-run-believed")
}
