package cluster

import (
	"bytes"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/anishathalye/porcupine"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/server"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// access is what a client does to one key. The value "" stands for none.
type access struct {
	write bool
	value string // written, or read
}

// register is one key as clients see it.
var register = porcupine.Model{
	Init: func() any { return "" },
	Step: func(state, input, _ any) (bool, any) {
		a := input.(access)
		if a.write {
			return true, a.value
		}
		return a.value == state, state
	},
}

// histories is what clients did and saw, by key.
type histories map[string][]porcupine.Operation

// add takes in a request. One without an answer may take effect at any time; a refused one never does.
func (h *histories) add(o *api.Op) {
	if *h == nil {
		*h = histories{}
	}
	end := int64(o.Returned)
	switch o.State {
	case api.OpFailed:
		return
	case api.OpPending, api.OpUnknown:
		end = math.MaxInt64
	}
	note := func(key []byte, a access) {
		(*h)[string(key)] = append((*h)[string(key)], porcupine.Operation{
			ClientId: int(o.ID), Input: a, Call: int64(o.Called), Return: end,
		})
	}
	switch does := o.KVOp(); {
	case does.Put != nil && does.Put.Lease == 0:
		note(does.Put.Key, access{true, string(does.Put.Value)})
	case does.Delete != nil:
		note(does.Delete.Key, access{true, ""})
	case does.Txn != nil:
		for _, op := range does.Txn.Success {
			note(op.Put.Key, access{true, string(op.Put.Value)})
		}
	case does.Range != nil && o.State == api.OpDone:
		a := access{}
		if len(o.KVs) > 0 {
			a.value = string(o.KVs[0].Value)
		}
		note(does.Range.Key, a)
	}
}

// checkLinearizable asks porcupine whether there is an order of all requests that explains what the clients saw before the stop and
// what is there after it.
func (r *crashRun) checkLinearizable(d *Cluster) error {
	all := histories{}
	for key, history := range r.seen {
		all[key] = slices.Clip(history)
	}
	for _, o := range r.c.clients.Ops {
		if o.State == api.OpPending {
			all.add(o)
		}
	}
	store := leaderMembers(d)[0].Store()
	for key, history := range all {
		res, err := store.Range([]byte(key), nil, mvcc.RangeOptions{})
		if err != nil {
			return err
		}
		a := access{}
		if len(res.KVs) > 0 {
			a.value = string(res.KVs[0].Value)
		}
		last := porcupine.Operation{Input: a, Call: int64(d.now) + 1, Return: int64(d.now) + 1}
		if !porcupine.CheckOperations(register, append(history, last)) {
			return fmt.Errorf("what clients saw of %s, and %q at the end, is not linearizable", key, a.value)
		}
		r.checked++
	}
	return nil
}

// confChange is a change of the membership that makes sense: learners come and are promoted, voters go.
func (r *crashRun) confChange() control.Command {
	members := r.c.member(r.c.leader()).View().Members
	for _, m := range members {
		if m.IsLearner {
			return Line(fmt.Sprintf("member promote n%d", m.ID))
		}
	}
	if len(members) < 4 {
		return Line([]string{"member add", "member add --learner"}[min(1, r.intn(3))])
	}
	return Line(fmt.Sprintf("member remove n%d", members[r.intn(len(members))].ID))
}

// awaitsFirstStart says whether a member was added and has never been started.
func (c *Cluster) awaitsFirstStart(m *server.Server) bool {
	return !m.Initialized() && slices.ContainsFunc(c.members, func(x *server.Server) bool {
		return x.Up() && x.Member(m.ID()) != nil
	})
}

// startNew starts the members that wait for it.
func (r *crashRun) startNew(d *Cluster) {
	var e event.Event
	for _, m := range d.members {
		if !d.awaitsFirstStart(m) {
			continue
		}
		if err := d.Do(ToMembers(opcode.Restart, m.ID()), &e); err != nil {
			r.t.Fatal(err)
		}
	}
}

// crashAndRestart stops everybody and starts who has data and who was to be started. Only who was removed may refuse.
func (r *crashRun) crashAndRestart(d *Cluster, kind opcode.Code) error {
	var up, all []raft.ID
	for _, m := range d.members {
		if m.Up() {
			up = append(up, m.ID())
		}
		if m.Initialized() || d.awaitsFirstStart(m) {
			all = append(all, m.ID())
		}
	}
	var e event.Event
	for _, cmd := range []control.Command{ToMembers(kind, up...), ToMembers(opcode.Restart, all...)} {
		if err := d.Do(cmd, &e); err != nil {
			return err
		}
	}
	for _, id := range all {
		if m := d.member(id); !m.Up() && m.DownReason() != apierr.ErrMemberRemoved.Error() {
			return fmt.Errorf("n%d refuses to start: %s", m.ID(), m.DownReason())
		}
	}
	return nil
}

// leaderMembers lists the members that the leader knows; nil without a leader.
func leaderMembers(d *Cluster) (out []*server.Server) {
	if lead := d.leader(); lead != raft.None {
		for _, m := range d.member(lead).View().Members {
			out = append(out, d.member(raft.ID(m.ID)))
		}
	}
	return out
}

// settled says whether a leader's whole log is applied by all who belong to its cluster.
func settled(d *Cluster) bool {
	members := leaderMembers(d)
	if len(members) == 0 {
		return false
	}
	last := d.member(d.leader()).Raft().Last
	return !slices.ContainsFunc(members, func(m *server.Server) bool {
		return m.Raft().Applied != last || m.View().Installing
	})
}

// savedDB is a database that a client was sent, and what was in it.
type savedDB struct {
	file []byte
	keys string
}

// recordBackup remembers the answer of snapshot save, with the keys as the leader has them at that revision.
func (r *crashRun) recordBackup(o *api.Op) {
	lead := r.c.leader()
	if lead == raft.None {
		return
	}
	keys, err := keysAt(r.c.member(lead).Store(), o.Backup.Revision)
	switch {
	case errors.Is(err, mvcc.ErrCompacted), errors.Is(err, mvcc.ErrFutureRev):
		return
	case err != nil:
		r.t.Fatal(err)
	}
	var file bytes.Buffer
	if _, err := o.Backup.WriteTo(&file); err != nil {
		r.t.Fatal(err)
	}
	r.saved = &savedDB{file.Bytes(), keys}
}

func keysAt(s *mvcc.Store, rev int64) (string, error) {
	res, err := s.Range([]byte{0}, []byte{}, mvcc.RangeOptions{Rev: rev})
	if err != nil {
		return "", err
	}
	var text bytes.Buffer
	for _, kv := range res.KVs {
		fmt.Fprintf(&text, "%s=%s created %d, changed %d, version %d, lease %x\n",
			kv.Key, kv.Value, kv.CreateRevision, kv.ModRevision, kv.Version, kv.Lease)
	}
	return text.String(), nil
}

// restore begins another cluster with the saved database, and stops it in the middle: after another start all its
// members hold just what was in it.
func (r *crashRun) restore() error {
	c, err := r.c.Clone()
	if err != nil {
		return err
	}
	defer closeCluster(r.t, c)
	var e event.Event
	if err := c.Do(restoreCommand(c, &control.Restore{Snapshot: r.saved.file}), &e); err != nil {
		return err
	}
	for range r.intn(60) {
		c.Step(&e)
	}
	r.restored++
	_, err = interruptRestore(r.t, c, []opcode.Code{opcode.Crash, opcode.Poweroff}[r.intn(2)], r.saved.keys)
	return err
}
