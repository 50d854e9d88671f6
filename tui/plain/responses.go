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

// trackRequests records the operations that the latest command started, if any.
func (t *repl) trackRequests() {
	if a := t.printer.Track(t.s.Event(t.s.Pos())); a != (api.OpRange{}) {
		t.pending = append(t.pending, a)
	}
}

// shell advances time until etcdctl would have exited, and prints its output.
func (t *repl) shell() error {
	var err error
	for stopped := false; t.printer.Blocking(t.s.View()) && err == nil && !stopped; {
		stopped, err = t.runAndReport(&command.Call{Action: command.RunFor, Duration: t.s.Config().Timing.Tick})
	}
	for _, out := range t.printer.Print(t.s.View()) {
		t.print(strings.TrimSuffix(out.Text, "\n"))
		t.spoke = true
	}
	return err
}

// printResponses prints the result of each request whose operations have all completed, either as etcdctl's table or,
// if the narration has not covered it, as a sentence.
func (t *repl) printResponses() {
	waiting := t.pending[:0]
	for _, a := range t.pending {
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
			if len(table) == 0 && !narrated(o) {
				t.reply(o)
			}
		}
	}
	t.pending = waiting
}

// narrated reports whether the narration fully covers the result of o.
func narrated(o *api.Op) bool {
	switch does := o.KVOp(); {
	case does.Put != nil || does.Delete != nil:
		return true
	case does.Txn != nil:
		return narratedTxn(o)
	case o.Mode() == api.Streaming:
		return o.Err == apierr.ErrCompacted
	case does.Range != nil:
		return o.NoResponse() || o.Err == apierr.ErrCompacted ||
			(o.ReadsLatest() || o.ReadsHistorical()) && o.State == api.OpDone &&
				(len(o.KVs) == 0 || utf8.RuneCount(o.KVs[0].Key) < 12 && utf8.RuneCount(o.KVs[0].Value) < 8)
	}
	return o.Contender != nil
}

// narratedTxn reports whether the narration fully covers the result of the transaction o. The narration covers a
// transaction's writes or its failed comparison, but not its reads or its else branch.
func narratedTxn(o *api.Op) bool {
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

// reply prints the outcome of o.
func (t *repl) reply(o *api.Op) {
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
