package i18n

import (
	"strings"
	"unicode/utf8"

	"etcdscope/cluster/api"
	"etcdscope/lessons/explain"
)

// The maximum lengths, in runes, of keys and values that are quoted in a sentence.
const (
	keyRunes   = 12
	valueRunes = 8
)

// Key returns the key of v, shortened. For a range it returns the start, followed by an ellipsis.
func Key(v explain.Value) string {
	if !v.Range {
		return ElideMiddle(neutralizer.Replace(v.Key), keyRunes)
	}
	key := truncate(v.Key, keyRunes)
	if !strings.HasSuffix(key, "…") {
		key += "…"
	}
	return key
}

// ElideMiddle shortens s to at most limit runes by replacing its middle with an ellipsis. It keeps the end because keys
// often share a prefix.
func ElideMiddle(s string, limit int) string {
	at, head := 0, 0
	for n := 0; n < limit && at < len(s); n++ {
		if n == limit/2 {
			head = at
		}
		_, size := utf8.DecodeRuneInString(s[at:])
		at += size
	}
	if at == len(s) {
		return s
	}
	tail := len(s)
	for range limit - limit/2 - 1 {
		_, size := utf8.DecodeLastRuneInString(s[:tail])
		tail -= size
	}
	return s[:head] + "…" + s[tail:]
}

// Value returns a short form of a write, such as "a=1", "del a" or "a=1 and 2 more".
func Value(l Lang, v explain.Value) string {
	key := Key(v)
	switch {
	case v.IsZero():
		return ""
	case v.OtherWrites > 0:
		n := Number(v.OtherWrites)
		v.OtherWrites = 0
		return Text("word.and-more").In(l, "value", Value(l, v), "n", n)
	case v.IgnoreValue:
		return key + "=?"
	case v.NotFound:
		return Text("word.no")[l] + key
	case v.Deleted:
		return Text("word.delete")[l] + key
	}
	return key + "=" + truncate(v.Value, valueRunes)
}

// changeText is like Value, but describes a deletion as an event that happened rather than as a request.
func changeText(l Lang, v explain.Value) string {
	if v.Deleted {
		return Key(v) + Text("word.is-deleted")[l]
	}
	return Value(l, v)
}

// neutralizer replaces the characters that have a special meaning in messages: line breaks and the markers around
// keyboard keys.
var neutralizer = strings.NewReplacer("\n", `\x0a`, "`", "'")

// truncate returns at most limit runes of untrusted text, neutralized for use in a sentence.
func truncate(s string, limit int) string {
	s = neutralizer.Replace(s)
	n := 0
	for i := range s {
		if n == limit-1 && len(s)-i > 1 && len([]rune(s[i:])) > 1 {
			return s[:i] + "…"
		}
		n++
	}
	return s
}

// KeyOf returns the key of a request, as Key does.
func KeyOf(o *api.Op) string {
	return Key(explain.Value{Key: string(o.Key()), Range: o.End() != nil})
}

// OpValue returns what a request writes or what it read, such as "a=1". For a read that has not succeeded it returns
// the key.
func OpValue(l Lang, o *api.Op) string {
	v, read := explain.ValueOf(o), o.KVOp().Range
	switch {
	case read == nil:
	case o.State != api.OpDone:
		return KeyOf(o)
	case o.Count > 1 || read.Options.CountOnly:
		return Text("word.keys-read").In(l, "n", Number(o.Count))
	case len(o.KVs) == 0:
		v = explain.Value{Key: string(read.Key), Range: read.End != nil, NotFound: true}
	case read.Options.KeysOnly:
		return Key(explain.Value{Key: string(o.KVs[0].Key)})
	default:
		v = explain.Value{Key: string(o.KVs[0].Key), Value: string(o.KVs[0].Value)}
	}
	if v.IsZero() {
		return o.Label()
	}
	return Value(l, v)
}
