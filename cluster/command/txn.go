package command

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc"
)

var txnSpec = &Spec{
	Name: "txn", Usage: "txn [if COMPARE [and COMPARE]...] [then OP [; OP]...] [else OP [; OP]...] [flags]",
	Example: `txn if mod(x) = 2 then put x 3; get y else get x --tag t`, parse: parseTxn,
	words: typedArgs(func(o *api.Txn) []string { return []string{txnText(&o.TxnRequest)} }), Flags: withCommon(hexFlag),
}

// parseTxn parses "if COMPARE and ... then OP; ... else OP; ...", with etcdctl's syntax for comparisons and operations.
// A nested transaction is enclosed in parentheses.
func parseTxn(p *lineParser) *Call {
	o := &api.Txn{}
	t := &txnParser{
		request{
			lineParser: p, command: control.Command{Kind: opcode.ClientTxn, ClientAction: &control.ClientAction{Body: o}},
		},
	}
	t.options()
	o.TxnRequest = *t.txn()
	if t.more() {
		t.invalid(t.peek(), p.spec.Usage)
	}
	return t.call()
}

// txnParser parses a transaction.
type txnParser struct{ request }

// txnWords are the keywords of a transaction. They must be quoted when used as keys or values.
var txnWords = []string{"if", "and", "then", "else", "put", "get", "del"}

// options parses and removes the flags that apply to the whole request.
func (t *txnParser) options() {
	var out []shellwords.Word
	for t.more() {
		w := t.take()
		f, value, hasValue := t.spec.flag(w.Text)
		if w.Unquoted && f != nil && (w.Text[0] == '-' || t.more()) {
			t.set(f, w, value, hasValue)
		} else {
			out = append(out, w)
		}
	}
	t.lineParser.words, t.pos = out, 0
}

// txn parses a transaction up to a closing parenthesis or the end of the line.
func (t *txnParser) txn() *mvcc.TxnRequest {
	r := &mvcc.TxnRequest{}
	if t.accept("if") {
		r.Compare = append(r.Compare, t.compare())
		for t.accept("and") {
			r.Compare = append(r.Compare, t.compare())
		}
	}
	named := false
	if t.accept("then") {
		r.Success, named = t.ops(), true
	}
	if t.accept("else") {
		r.Failure, named = t.ops(), true
	}
	if !named {
		t.missing()
	}
	return r
}

var compareTargets = []string{
	mvcc.CompareVersion: "version", mvcc.CompareCreate: "create", mvcc.CompareMod: "mod",
	mvcc.CompareValue: "value", mvcc.CompareLease: "lease",
}

var compareResults = []string{mvcc.Equal: "=", mvcc.Greater: ">", mvcc.Less: "<", mvcc.NotEqual: "!="}

// compare parses a comparison such as "mod(KEY) = 2".
func (t *txnParser) compare() (c mvcc.Compare) {
	w := t.take()
	name, key, ok := strings.Cut(w.Text, "(")
	target := slices.Index(compareTargets, name)
	switch {
	case t.err != nil:
		return c
	case name == "ver":
		target = int(mvcc.CompareVersion)
	case !ok || !strings.HasSuffix(key, ")"):
		t.invalid(w, "mod(x) = 2")
		return c
	}
	if target < 0 {
		t.unknown(shellwords.Word{Text: name, Col: w.Col}, errdefs.Value, compareTargets)
		return c
	}
	c.Target = mvcc.CompareTarget(target)
	if c.Key = []byte(strings.TrimSuffix(key, ")")); len(c.Key) == 0 {
		t.invalid(w, name+"(KEY)")
	}
	sign := t.take()
	result := slices.Index(compareResults, sign.Text)
	if result < 0 && t.err == nil {
		t.unknown(sign, errdefs.Value, compareResults)
		return c
	}
	c.Result = mvcc.CompareResult(max(result, 0))
	operand := t.take()
	switch c.Target {
	case mvcc.CompareValue:
		c.Value = []byte(operand.Text)
	case mvcc.CompareLease:
		c.Number = t.leaseID(operand)
	default:
		c.Number = t.numberIn(operand, operand.Text, 0, 1<<62)
	}
	return c
}

// leaseID parses a hexadecimal lease ID. Tags are not accepted inside a transaction.
func (t *txnParser) leaseID(w shellwords.Word) int64 {
	id, err := strconv.ParseInt(w.Text, 16, 64)
	if err != nil {
		t.invalid(w, "LEASE_ID")
	}
	return id
}

// ops parses operations separated by semicolons.
func (t *txnParser) ops() (ops []mvcc.Op) {
	for t.err == nil {
		if !t.more() || t.at("else") || t.at(")") {
			return ops
		}
		ops = append(ops, t.oneOp())
		if !t.accept(";") {
			return ops
		}
	}
	return ops
}

func (t *txnParser) at(text string) bool {
	w := t.peek()
	return t.more() && w.Unquoted && w.Text == text
}

func (t *txnParser) oneOp() mvcc.Op {
	if t.accept("(") {
		t.accept("txn") // optional in a nested transaction
		inner := t.txn()
		if !t.accept(")") {
			t.fail(t.peek(), &errdefs.CommandError{Reason: errdefs.Missing, Hint: ")"})
		}
		return mvcc.Op{Txn: inner}
	}
	w := t.take()
	spec := find(t.table, w.Text)
	if t.err == nil && (spec == nil || !slices.Contains([]string{"put", "get", "del"}, spec.Name)) {
		t.unknown(w, errdefs.Command, []string{"put", "get", "del"})
	}
	if t.err != nil {
		return mvcc.Op{}
	}
	return t.operation(spec)
}

// operation parses one operation with the parser of the command of the same name.
func (t *txnParser) operation(spec *Spec) mvcc.Op {
	sub := *t.lineParser
	sub.words, sub.pos, sub.spec = nil, 0, spec
	for t.more() && !t.at(";") && !t.at(")") && !t.at("else") {
		sub.words = append(sub.words, t.take())
	}
	call := spec.parse(&sub)
	if t.err = sub.err; t.err != nil {
		return mvcc.Op{}
	}
	put, ok := call.Command.ClientAction.Body.(*api.Put)
	if ok && len(put.Value) > MaxValueLen { // the text of a transaction has its values in full
		t.fail(sub.words[0], errdefs.TooLongError(string(put.Value[:MaxValueLen+1]), MaxValueLen))
	}
	if ok && put.LeaseName != "" {
		put.Lease = t.leaseID(shellwords.Word{Text: put.LeaseName, Col: 1})
	}
	return api.TraitsOf(call.Command.ClientAction.Body).KVOp
}

// txnText formats a transaction in the syntax that parseTxn accepts.
func txnText(r *mvcc.TxnRequest) string {
	var parts []string
	for i := range r.Compare {
		lead := "and "
		if i == 0 {
			lead = "if "
		}
		parts = append(parts, lead+compareText(&r.Compare[i]))
	}
	if len(r.Success) > 0 || len(r.Failure) == 0 {
		parts = append(parts, "then "+opsText(r.Success))
	}
	if len(r.Failure) > 0 {
		parts = append(parts, "else "+opsText(r.Failure))
	}
	return strings.TrimSpace(strings.Join(parts, " "))
}

func compareText(c *mvcc.Compare) string {
	operand := strconv.FormatInt(c.Number, 10)
	switch c.Target {
	case mvcc.CompareValue:
		operand = txnQuote(string(c.Value))
	case mvcc.CompareLease:
		operand = strconv.FormatInt(c.Number, 16)
	}
	target, key := compareTargets[c.Target], txnQuote(string(c.Key))
	return fmt.Sprintf("%s(%s) %s %s", target, key, compareResults[c.Result], operand)
}

func opsText(ops []mvcc.Op) string {
	out := make([]string, len(ops))
	for i := range ops {
		out[i] = opText(&ops[i])
	}
	return strings.Join(out, "; ")
}

func opText(op *mvcc.Op) string {
	spec, body := getSpec, api.Body(nil)
	switch {
	case op.Txn != nil:
		return "(" + txnText(op.Txn) + ")"
	case op.Put != nil:
		put := &api.Put{PutOp: *op.Put}
		if op.Put.Lease != 0 {
			put.LeaseName = strconv.FormatInt(op.Put.Lease, 16)
		}
		spec, body = putSpec, put
	case op.Delete != nil:
		spec, body = deleteSpec, &api.Delete{DeleteOp: *op.Delete}
	case op.Range != nil:
		body = &api.Get{RangeOp: *op.Range}
	}
	words := append(spec.words(body), spec.flagWords(&command{ClientAction: &control.ClientAction{Body: body}})...)
	for i, w := range words {
		if !strings.HasPrefix(w, `"`) && !strings.HasPrefix(w, "--") {
			words[i] = txnQuote(w)
		}
	}
	return spec.Name + " " + strings.Join(words, " ")
}

// txnQuote is like shellwords.Quote but also quotes transaction keywords and punctuation.
func txnQuote(text string) string {
	if strings.ContainsAny(text, "();") || slices.Contains(txnWords, text) {
		return shellwords.ForceQuote(text)
	}
	return shellwords.Quote(text)
}
