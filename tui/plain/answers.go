package plain

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/apitext"
	"etcdscope/cluster/command"
	"etcdscope/lessons/explain"
	"etcdscope/mvcc"
	"etcdscope/tui/frame"
)

// noteAsked remembers what the command before asked of the cluster, if it asked.
func (t *talk) noteAsked() {
	if a := t.screen.Track(t.s.Event(t.s.Pos())); a != (api.OpRange{}) {
		t.asked = append(t.asked, a)
	}
}

// shell lets time pass until etcdctl would have ended, and prints what it prints.
func (t *talk) shell() error {
	var err error
	for t.screen.Blocking(t.s.View()) && err == nil {
		err = t.carryOut(&command.Call{Action: command.RunFor, Duration: t.s.Config().Timing.Tick})
	}
	for _, out := range t.screen.Print(t.s.View()) {
		t.print(strings.TrimSuffix(out.Text, "\n"))
		t.spoke = true
	}
	return err
}

// answers says what the cluster answered, once all members that were asked have: as the table that etcdctl would print,
// or in a sentence where the story has not said it.
func (t *talk) answers() {
	waiting := t.asked[:0]
	for _, a := range t.asked {
		ops, all := t.s.View().OpsInRange(a)
		if !all {
			waiting = append(waiting, a)
			continue
		}
		table := frame.Columns(apitext.Table(ops))
		for _, line := range table {
			t.print("  " + line)
			t.spoke = true
		}
		for _, o := range ops {
			if len(table) == 0 && !told(o) {
				t.reply(o)
			}
		}
	}
	t.asked = waiting
}

// told says whether the story tells how an operation ends, and all that it brought.
func told(o *api.Op) bool {
	switch does := o.KVOp(); {
	case does.Put != nil || does.Delete != nil:
		return true
	case does.Txn != nil:
		return toldTxn(o)
	case o.Mode() == api.Streaming:
		return o.Err == apierr.ErrCompacted
	case does.Range != nil:
		return o.NoResponse() || o.Err == apierr.ErrCompacted ||
			(o.ReadsLatest() || o.ReadsHistorical()) && o.State == api.OpDone &&
				(len(o.KVs) == 0 || utf8.RuneCount(o.KVs[0].Key) < 12 && utf8.RuneCount(o.KVs[0].Value) < 8)
	}
	return o.Contender != nil
}

// toldTxn is told for a transaction: the story has its writes, or that a condition does not hold, but nothing that is
// read or done instead.
func toldTxn(o *api.Op) bool {
	switch t := o.Txn; {
	case t == nil:
		return !explain.ValueOf(o).IsZero()
	case t.FailedCompare != nil:
		return len(t.Results) == 0
	default:
		reads := func(r mvcc.OpResult) bool { return r.Range != nil || r.Txn != nil }
		return !explain.ValueOf(o).IsZero() && !slices.ContainsFunc(t.Results, reads)
	}
}

// reply says how an operation ended.
func (t *talk) reply(o *api.Op) {
	client := t.names().Client(t.lang(), o.Client())
	switch {
	case o.State == api.OpDone:
		t.say("plain.gets-answer", "client", client, "answer", cmp.Or(apitext.Summary(o), "OK"))
	case o.State == api.OpFailed:
		t.say("plain.refused", "client", client, "why", o.Err)
	case !o.Mutates():
		t.say("plain.stops-waiting", "client", client)
	default:
		t.say("plain.stops-waiting-for-write", "client", client)
	}
	t.spoke = true
}
