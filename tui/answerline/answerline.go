// Package answerline writes what a client was answered as one line, for the row below the picture. It never lets a
// key or a value reach the terminal raw, and does not decide when an answer is told.
//
// Start reading at Writer.Line.
package answerline

import (
	"cmp"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apitext"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/reply"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// Writer writes in the language and with the signs of a screen.
type Writer struct {
	Lang     i18n.Lang
	Word     func(key string, args ...any) string // an entry of the book, with its arguments
	Ellipsis rune
}

// Name is how the line of an answer begins: the number of the operation and the words of its command.
func (w Writer) Name(o *api.Op) string {
	return i18n.Request(w.Lang, &reply.Request{
		First: uint64(o.ID), Last: uint64(o.ID), Command: api.RequestName(o.Body), Key: frame.Safe(string(o.Key())),
	})
}

// Line is the answer to an operation as one line.
func (w Writer) Line(o *api.Op) string {
	start := w.Name(o) + w.Word("word.colon")
	switch o.State {
	case api.OpFailed:
		return start + o.Err
	case api.OpUnknown:
		return start + w.Word("answer.none") + note(apitext.EtcdctlError(o))
	}
	switch o.Kind() {
	case opcode.ClientGet:
		start += w.found(o)
	case opcode.ClientDelete:
		start += w.Word("answer.keys-deleted", "n", o.Count)
	default:
		start += cmp.Or(frame.Safe(apitext.Summary(o)), "OK")
	}
	return start + w.Word("answer.revision", "rev", o.Rev)
}

func note(text string) string {
	if text == "" {
		return ""
	}
	return " (" + text + ")"
}

// found is what a get brought: one value, several keys with theirs, or how many there are.
func (w Writer) found(o *api.Op) string {
	switch {
	case o.Count == 0:
		return w.Word("answer.no-such-key")
	case len(o.KVs) == 0:
		return w.Word("answer.keys", "n", o.Count)
	case len(o.KVs) == 1 && o.End() == nil && !o.KVOp().Range.Options.KeysOnly:
		return w.value(o.KVs[0].Value)
	}
	pairs := make([]string, len(o.KVs))
	for i := range o.KVs {
		if pairs[i] = frame.Safe(string(o.KVs[i].Key)); !o.KVOp().Range.Options.KeysOnly {
			pairs[i] += "=" + w.value(o.KVs[i].Value)
		}
	}
	return strings.Join(pairs, " ")
}

// valueCells is how much of a value an answer shows.
const valueCells = 40

func (w Writer) value(bytes []byte) string {
	return frame.Truncate(frame.Safe(string(bytes)), valueCells, string(w.Ellipsis))
}
