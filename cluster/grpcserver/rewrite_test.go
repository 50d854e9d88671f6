package grpcserver

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc/metadata"

	"etcdscope/cluster/command"
)

func TestRewindHoldsRequests(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		kv := pb.NewKVClient(r.conn("n1"))
		must(kv.Put(t.Context(), seat("ana")))(t)
		r.stop()
		ok(t, r.give("back 20"))
		end, result := r.s.End(), make(chan *pb.PutResponse, 1)
		go func() { result <- must(kv.Put(t.Context(), seat("ben")))(t) }()
		_, err := kv.Put(within(t, time.Second), seat("gives up"))
		fails(t, err, "DeadlineExceeded")
		synctest.Wait()
		ok(t, r.Serve())
		if len(r.PendingCalls()) != 1 || r.s.End() != end || len(r.s.Branches()) != 1 {
			t.Errorf("%d wait, and history ends at %d instead of %d", len(r.PendingCalls()), r.s.End(), end)
		}
		r.run()
		if got := (<-result).Header.Revision; got != 3 || strings.Contains(r.lines(), "gives up") {
			t.Errorf("revision %d after:\n%s", got, r.lines())
		}
	})
}

// TestRewriteDisconnects checks that, however history is rewritten, a watcher never silently misses the next write.
func TestRewriteDisconnects(t *testing.T) {
	for _, lines := range []string{
		"undo", "goto early; put other 1", "goto early; fork", "branch A", "reset", "seed 9", "nodes 5",
		"put other 1; undo; undo", "scene logs n1=1 n2=1 n3=1",
	} {
		t.Run(lines, func(t *testing.T) {
			inBubble(t, func(t *testing.T, r *rig) {
				r.do("fork B", "mark early", "slow-disk n1 1ms")
				c := r.client()
				watch := c.Watch(t.Context(), "seat", clientv3.WithCreatedNotify())
				<-watch
				for i := range 5 {
					must(c.Put(t.Context(), "seat", fmt.Sprint(i)))(t)
					<-watch
				}
				r.stop()
				asked := false
				for line := range strings.SplitSeq(lines, "; ") {
					asked = r.WouldDisconnect(must(command.Parse(line, 3, 1))(t))
					ok(t, r.give(line))
					ok(t, r.Serve())
				}
				if revision := r.TakeRestoredRevision(); !asked || revision != 1000 {
					t.Errorf("asked first: %v; restored at revision %d", asked, revision)
				}
				r.run()
				told := <-watch
				fails(t, told.Err(), "required revision has been compacted")
				if got := must(c.Get(t.Context(), "seat"))(t); got.Header.Revision < 1000 {
					t.Errorf("the cluster goes on at revision %d", got.Header.Revision)
				}
				if got := len(must(c.MemberList(t.Context()))(t).Members); got != 3 && lines != "nodes 5" || got < 3 {
					t.Errorf("it has %d members", got)
				}
			})
		})
	}
}

// TestUndoUnobserved checks that undoing a command that no client has observed keeps the connections.
func TestUndoUnobserved(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		kv := pb.NewKVClient(r.conn("n1"))
		must(kv.Put(t.Context(), seat("ana")))(t)
		r.do("isolate n2", "undo")
		if got := must(kv.Put(t.Context(), seat("ben")))(t).Header.Revision; got != 3 {
			t.Errorf("revision %d", got)
		}
	})
}

// TestRewriteAfterClientsLeft checks that history can be rewritten without a restore once all clients have left.
func TestRewriteAfterClientsLeft(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		c := r.client()
		watch := c.Watch(t.Context(), "seat", clientv3.WithCreatedNotify())
		<-watch
		r.do("mark early")
		must(c.Put(t.Context(), "seat", "ana"))(t)
		c.Close()
		time.Sleep(time.Second)
		r.stop()
		ok(t, r.give("goto early"))
		ok(t, r.give("put seat ben"))
		r.run()
		time.Sleep(time.Second)
		if lines := r.lines(); strings.Contains(lines, "restore") || !strings.Contains(lines, "outside cancel") {
			t.Errorf("want no restore, and the end of the orphaned watch:\n%s", lines)
		}
	})
}

// TestRewriteWhileAllDown checks that the restore and the ports wait until a member is up.
func TestRewriteWhileAllDown(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		c := r.client()
		r.do("crash all", "restart all")
		must(c.Put(t.Context(), "seat", "ana"))(t)
		r.do("undo")
		time.Sleep(time.Second)
		r.do("restart n2")
		if got := must(c.Get(t.Context(), "seat"))(t); got.Header.Revision != 1000 || got.Count != 0 {
			t.Errorf("got %v", got)
		}
	})
}

// TestRewriteWhileClosed rewrites history while nothing is served, and then reconnects a watcher.
func TestRewriteWhileClosed(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		r.do("put other 1")
		c := r.client()
		watch := c.Watch(t.Context(), "seat", clientv3.WithRev(1))
		must(c.Put(t.Context(), "seat", "ana"))(t)
		<-watch
		r.stop()
		r.Close()
		must(r.s.Exec("undo"))(t)
		r.Server = must(New(r.s, r.options))(t)
		r.run()
		told := <-watch
		fails(t, told.Err(), "required revision has been compacted")
	})
}

// TestIDsAreNotReused checks that lease IDs and tokens from discarded history are not issued again.
func TestIDsAreNotReused(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		c, seen := r.client("n1"), map[any]bool{}
		must(c.UserAdd(t.Context(), "root", "pw"))(t)
		must(c.UserGrantRole(t.Context(), "root", "root"))(t)
		must(c.AuthEnable(t.Context()))(t)
		for range 3 {
			r.do("slow-disk n3 1ms")
			token := must(c.Authenticate(t.Context(), "root", "pw"))(t).Token
			id := must(c.Grant(metadata.AppendToOutgoingContext(t.Context(), "token", token), 60))(t).ID
			secret, _, _ := strings.Cut(token, ".")
			if seen[secret] || seen[id] {
				t.Errorf("token %s or lease %x comes again", token, id)
			}
			seen[secret], seen[id] = true, true
			r.do("undo")
			time.Sleep(5 * time.Second)
		}
	})
}
