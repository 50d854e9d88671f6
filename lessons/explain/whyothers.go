package explain

import (
	"fmt"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
	"etcdscope/cluster/state"
	"etcdscope/mvcc"
)

// down explains why a member is not running.
func (q *explainer) down() {
	m := q.g.Member(q.a.Situation.Member)
	if m == nil || m.Up {
		return
	}
	switch m.DownReason {
	case state.DownCrashed:
		q.a.Reason = Killed
	case state.DownStopped: // the situation says it all
	case state.DownPowerOff:
		q.a.Reason = PoweredOff
		if !q.g.FsyncEnabled() {
			q.a.Reason = UnsyncedDataLost
			q.add(Fails, RuleOff, Evidence{Text: config.RuleFsync})
		}
	case state.DownNotStarted:
		q.a.Reason = NotStarted
	case state.DownRemoved:
		q.a.Reason = Removed
	default:
		if !m.JoinRejected() {
			q.a.Reason = CannotStart
		}
		q.add(Fails, ServerMessage, Evidence{Text: m.DownReason})
	}
	up := q.pick(func(o *state.MemberView) bool { return q.g.IsVoter(o.ID) && q.g.Running(o.ID) })
	q.group(Holds, Running, &up)
	q.compareToQuorum(ConnectedCount, q.g.MaxConnected)
}

// read explains how a read was served and whether a newer value exists.
func (q *explainer) read() {
	m := &q.a.Situation
	o := q.op()
	if o == nil {
		return
	}
	allowed, mark := o.Mode() == api.Local || o.LeaseRead, Fails
	if allowed { // a stale result is permitted
		mark = Neutral
	}
	if o.State == api.OpDone {
		q.add(Neutral, HasValue, Evidence{Member: o.Via, Value: m.Value})
	}
	if m.Kind == StaleRead {
		for _, w := range slices.Backward(q.g.View.Ops) {
			if v := ValueForKey(w, o.Key()); w.State == api.OpDone && unseen(q.g.View, w, o) && !v.IsZero() {
				q.add(mark, LatestValue, Evidence{Value: v})
				break
			}
		}
	}
	if w := newer(q.g.View, o); w != nil && m.Kind == ConcurrentRead {
		q.add(
			Neutral,
			WriteInterval,
			Evidence{Client: w.Client(), Value: ValueForKey(w, o.Key()), Span: Span{w.CallTime, w.ReturnTime}},
		)
		q.add(Neutral, ReadInterval, Evidence{Client: o.Client(), Value: m.Value, Span: Span{o.CallTime, o.ReturnTime}})
	}
	if o.Mode() == api.Local {
		q.add(Neutral, ServedLocally, Evidence{Member: o.Via})
	}
	switch {
	case m.Kind == StaleRead && allowed:
		q.a.Reason = SerializableRead
	case m.Kind == StaleRead, o.Mode() == api.Local:
		q.a.Reason = UnconfirmedRead
	case o.LeaseRead:
		q.a.Reason = LeaseBasedRead
	}
	if lead := q.g.Leader; q.g.Member(o.Via) != nil && lead != nil && o.Via != lead.ID && !q.g.Connected(o.Via, lead.ID) {
		one := Members{}
		one.Add(o.Via)
		q.group(mark, Unreachable, &one)
	}
}

// unmet adds the comparison that failed in a transaction and the value that it found.
func (q *explainer) unmet() {
	for _, o := range slices.Backward(q.g.View.Ops) {
		if o.Txn == nil || o.Txn.FailedCompare == nil || o.Client() != q.a.Situation.Client {
			continue
		}
		u := o.Txn.FailedCompare
		q.add(Neutral, TxnCompare, Evidence{Text: condition(&u.Compare)})
		switch {
		case u.Found == nil:
			q.add(Fails, NoSuchKey, Evidence{Value: Value{Key: string(u.Compare.Key)}})
		case u.Compare.Target == mvcc.CompareValue:
			q.add(Fails, CompareValue, Evidence{Value: Value{Key: string(u.Found.Key), Value: string(u.Found.Value)}})
		default:
			q.add(Fails, CompareNumber, Evidence{Text: fmt.Sprint(number(&u.Compare, u.Found))})
		}
		return
	}
}

// rejected adds the error that a client received.
func (q *explainer) rejected() {
	if o := q.op(); o != nil && o.Err != "" {
		q.add(Fails, ServerMessage, Evidence{Text: o.Err})
	}
}

// condition formats a comparison in the syntax of the txn command.
func condition(c *mvcc.Compare) string {
	target := [...]string{"version", "create", "mod", "value", "lease"}[c.Target]
	sign := [...]string{"=", ">", "<", "!="}[c.Result]
	if c.Target == mvcc.CompareValue {
		return fmt.Sprintf("%s(%s) %s %q", target, c.Key, sign, c.Value)
	}
	return fmt.Sprintf("%s(%s) %s %d", target, c.Key, sign, c.Number)
}

func number(c *mvcc.Compare, kv *mvcc.KeyValue) int64 {
	return [...]int64{kv.Version, kv.CreateRevision, kv.ModRevision, 0, kv.Lease}[c.Target]
}
