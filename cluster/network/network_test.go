package network

import (
	"testing"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

const (
	shortest = 10 * clock.Millisecond
	longest  = 20 * clock.Millisecond
)

// TestRouteKeepsOrder checks that messages on one link arrive in order despite their random latencies.
func TestRouteKeepsOrder(t *testing.T) {
	x := New(1, 3, shortest, longest)
	var before clock.Time
	for i := range 500 {
		now := clock.Time(i) * clock.Millisecond
		at, delivery := x.Route(1, 2, raft.MsgApp, now)
		if delivery != transport.Delivered || at <= before || at < now+shortest ||
			at > max(now+longest, before+clock.Microsecond) {
			t.Fatalf("message %d sent at %v arrives at %v (%v) after %v", i, now, at, delivery, before)
		}
		before = at
	}
}

// TestLinksAreIndependent checks that traffic on one link does not change the latencies of another.
func TestLinksAreIndependent(t *testing.T) {
	x, y := New(1, 3, shortest, longest), New(1, 3, shortest, longest)
	for range 10 {
		x.Route(2, 3, raft.MsgApp, 0)
	}
	x.Set(2, 1, transport.Link{Loss: 50}, 0)
	a, _ := x.Route(1, 2, raft.MsgApp, 0)
	b, _ := y.Route(1, 2, raft.MsgApp, 0)
	if a != b {
		t.Fatalf("n1 to n2 took %v beside a busy link and %v beside an idle one", a, b)
	}
}

func TestDelivery(t *testing.T) {
	x := New(1, 2, shortest, longest)
	for _, c := range []struct {
		link transport.Link
		t    raft.MessageType
		want transport.Delivery
	}{
		{transport.Link{}, raft.MsgApp, transport.Delivered},
		{transport.Link{Cut: true}, raft.MsgApp, transport.DroppedByCut},
		{transport.Link{Loss: 100}, raft.MsgApp, transport.DroppedByLoss},
		{transport.Link{Hold: true}, raft.MsgApp, transport.Held},
		{transport.Link{Hold: true, Types: []raft.MessageType{raft.MsgVote}}, raft.MsgApp, transport.Delivered},
		{transport.Link{Hold: true, Types: []raft.MessageType{raft.MsgVote}}, raft.MsgVote, transport.Held},
	} {
		x.Set(1, 2, c.link, 0)
		if _, got := x.Route(1, 2, c.t, 0); got != c.want {
			t.Errorf("link %+v and %v: delivery %v, want %v", c.link, c.t, got, c.want)
		}
	}
}

// TestLossRate checks that a lossy link drops about the configured percentage.
func TestLossRate(t *testing.T) {
	x := New(9, 2, shortest, longest)
	x.Set(1, 2, transport.Link{Loss: 30}, 0)
	lost := 0
	for range 10_000 {
		if _, delivery := x.Route(1, 2, raft.MsgApp, 0); delivery == transport.DroppedByLoss {
			lost++
		}
	}
	if lost < 2800 || lost > 3200 {
		t.Fatalf("lost %d of 10000 at 30%%", lost)
	}
}

// TestViewIsImmutable checks that a view is not affected by later changes to a link.
func TestViewIsImmutable(t *testing.T) {
	x := New(1, 2, shortest, longest)
	v := x.View()
	clone := x.Clone()
	x.Set(1, 2, transport.Link{Cut: true}, 0)
	if v.At(1, 2).Cut || clone.Link(1, 2).Cut {
		t.Fatal("a later cut changed a view or a clone")
	}
	if !x.View().At(1, 2).Cut || x.View().At(2, 1).Cut {
		t.Fatal("the cut is not where it was made")
	}
}
