package tui

import (
	"cmp"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apitext"
	"etcdscope/cluster/etcdctl"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/reply"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// responses tracks the user's client requests and shows each response when it arrives.
type responses struct {
	*runs
	pending []pendingRequest
	etcdctl etcdctl.Printer // prints responses to requests typed in etcdctl syntax
	button  uint64          // ID of the event in which a button of the web page issued the last read or write
}

type pendingRequest struct {
	api.OpRange
	fromKey bool
}

func (r *responses) reset() { *r = responses{runs: r.runs} }

// track starts tracking the requests, if any, that the command in e has issued. The outcome of a button's request is
// shown as a sentence instead of a notice, because button users do not know the command syntax.
func (r *responses) track(e *event.Event, fromKey bool) {
	switch ops := r.etcdctl.Track(e); {
	case ops == api.OpRange{}:
	case fromKey && r.opt.Buttons && r.inFreePlay() && !r.hasTwin():
		r.button = r.session.Pos()
	default:
		r.pending = append(r.pending, pendingRequest{ops, fromKey})
	}
}

// buttonRequest returns the last read or write issued by a button, or nil.
func (r *responses) buttonRequest() *api.Op {
	if r.button == 0 {
		return nil
	}
	for _, op := range slices.Backward(r.session.View().Ops) {
		// Also check the operation's type, because after a rewind a different request may have the same event ID.
		if op.CallEvent == r.button && (op.IsGet() || op.Kind() == opcode.ClientPut) {
			return op
		}
	}
	return nil
}

// show shows the newest response to a tracked request as a notice. It stops tracking requests that are no
// longer in the history.
func (r *responses) show() {
	v, n, width := r.session.View(), &r.notices, r.w
	for _, out := range r.etcdctl.Print(v) {
		n.info("$ " + out.Command)
		printed := frame.WrapOutput(strings.Split(strings.TrimSuffix(out.Text, "\n"), "\n"), width-4)
		n.lines = append([]string{n.text}, printed...)
	}
	r.pending = slices.DeleteFunc(r.pending, func(p pendingRequest) bool {
		ops, complete := v.OpsInRange(p.OpRange)
		if !complete || len(ops) == 0 {
			return complete
		}
		if table := apitext.Table(ops); table != nil {
			n.info(requestName(n.look, ops[0]))
			n.lines = frame.Columns(table)
			return true
		}
		op := ops[len(ops)-1]
		n.info(responseLine(n.look, op))
		n.failed = op.State != api.OpDone
		n.echo = p.fromKey && op.Kind() == opcode.ClientPut
		return true
	})
}

// requestName returns the number of an operation and a summary of its command.
func requestName(look *appearance, op *api.Op) string {
	return i18n.Request(look.lang, &reply.Request{
		First: uint64(op.ID), Last: uint64(op.ID), Command: api.RequestName(op.Body), Key: frame.Safe(string(op.Key())),
	})
}

// responseLine formats the response to op as one line, with keys and values escaped.
func responseLine(look *appearance, op *api.Op) string {
	line := requestName(look, op) + look.t("word.colon")
	switch {
	case op.State == api.OpFailed:
		return line + op.Err
	case op.State == api.OpUnknown:
		line += look.t("answer.none")
		if text := apitext.EtcdctlError(op); text != "" {
			line += " (" + text + ")"
		}
		return line
	case op.Kind() == opcode.ClientGet:
		line += rangeResult(look, op)
	case op.Kind() == opcode.ClientDelete:
		line += look.t("answer.keys-deleted", "n", op.Count)
	default:
		line += cmp.Or(frame.Safe(apitext.Summary(op)), "OK")
	}
	return line + look.t("answer.revision", "rev", op.Rev)
}

// rangeResult formats the result of a get: one value, key-value pairs, or the number of keys.
func rangeResult(look *appearance, op *api.Op) string {
	const valueWidth = 40
	value := func(b []byte) string {
		return frame.Truncate(frame.Safe(string(b)), valueWidth, string(look.theme.Glyph.Ellipsis))
	}
	keysOnly := op.KVOp().Range.Options.KeysOnly
	switch {
	case op.Count == 0:
		return look.t("answer.no-such-key")
	case len(op.KVs) == 0:
		return look.t("answer.keys", "n", op.Count)
	case len(op.KVs) == 1 && op.End() == nil && !keysOnly:
		return value(op.KVs[0].Value)
	}
	pairs := make([]string, len(op.KVs))
	for i := range op.KVs {
		if pairs[i] = frame.Safe(string(op.KVs[i].Key)); !keysOnly {
			pairs[i] += "=" + value(op.KVs[i].Value)
		}
	}
	return strings.Join(pairs, " ")
}
