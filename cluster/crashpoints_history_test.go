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

// access is a read or write of one key. The value "" means that the key does not exist.
type access struct {
	write bool
	value string // value written or read
}

// register is the sequential model of one key.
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

// histories holds the client operations on each key.
type histories map[string][]porcupine.Operation

// add records an operation. One without a response may take effect at any later time, and a rejected one never does.
func (h *histories) add(o *api.Op) {
	if *h == nil {
		*h = histories{}
	}
	end := int64(o.ReturnTime)
	switch o.State {
	case api.OpFailed:
		return
	case api.OpPending, api.OpUnknown:
		end = math.MaxInt64
	}
	note := func(key []byte, a access) {
		(*h)[string(key)] = append((*h)[string(key)], porcupine.Operation{
			ClientId: int(o.ID), Input: a, Call: int64(o.CallTime), Return: end,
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

// checkLinearizable checks that the client history before the crash, followed by a read of each key in the recovered
// cluster d, is linearizable.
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
			return fmt.Errorf("history of %s with final value %q is not linearizable", key, a.value)
		}
		r.checked++
	}
	return nil
}

// confChange returns a valid membership change: it promotes a learner, adds a member or removes one.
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

// awaitsFirstStart reports whether m has been added but never started.
func (c *Cluster) awaitsFirstStart(m *server.Server) bool {
	return !m.Initialized() && slices.ContainsFunc(c.members, func(x *server.Server) bool {
		return x.Up() && x.Member(m.ID()) != nil
	})
}

// startNew starts the members that have been added but never started.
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

// crashAndRestart crashes all members, then starts those that have data or were newly added. Only a removed member may
// fail to start.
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
			return fmt.Errorf("n%d failed to start: %s", m.ID(), m.DownReason())
		}
	}
	return nil
}

// leaderMembers returns the members in the leader's member list, or nil if there is no leader.
func leaderMembers(d *Cluster) (out []*server.Server) {
	if lead := d.leader(); lead != raft.None {
		for _, m := range d.member(lead).View().Members {
			out = append(out, d.member(raft.ID(m.ID)))
		}
	}
	return out
}

// settled reports whether there is a leader and all its members have applied its whole log.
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

// savedDB is a snapshot that a client received, with the keys that it should contain.
type savedDB struct {
	file []byte
	keys string
}

// recordBackup keeps the result of "snapshot save", with the leader's keys at the same revision.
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

// restore restores a clone from the saved snapshot and crashes it partway through. After recovery, every member must
// hold exactly the snapshot's keys.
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
