package i18n

import (
	"strings"
	"unicode/utf8"

	"etcdscope/cluster/api"
	"etcdscope/lessons/explain"
)

// How much of a client's own words a sentence repeats.
const (
	keyRunes   = 12
	valueRunes = 8
)

// Key is the key of a value; of a range, its beginning.
func Key(v explain.Value) string {
	if !v.Range {
		return ElideMiddle(harmless.Replace(v.Key), keyRunes)
	}
	key := truncate(v.Key, keyRunes)
	if !strings.HasSuffix(key, "…") {
		key += "…"
	}
	return key
}

// ElideMiddle is a text of so many runes at most, without its middle where it is longer: names that begin alike differ at
// their end.
func ElideMiddle(s string, most int) string {
	at, head := 0, 0
	for n := 0; n < most && at < len(s); n++ {
		if n == most/2 {
			head = at
		}
		_, size := utf8.DecodeRuneInString(s[at:])
		at += size
	}
	if at == len(s) {
		return s
	}
	tail := len(s)
	for range most - most/2 - 1 {
		_, size := utf8.DecodeLastRuneInString(s[:tail])
		tail -= size
	}
	return s[:head] + "…" + s[tail:]
}

// Value is a write in a few characters: a=1, or what it deletes, and how many more come with it.
func Value(l Lang, v explain.Value) string {
	key := Key(v)
	switch {
	case v.IsZero():
		return ""
	case v.More > 0:
		n := Number(v.More)
		v.More = 0
		return Text("word.and-more").In(l, "value", Value(l, v), "n", n)
	case v.Unsaid:
		return key + "=?"
	case v.None:
		return Text("word.no")[l] + key
	case v.Gone:
		return Text("word.delete")[l] + key
	}
	return key + "=" + truncate(v.Value, valueRunes)
}

// seen is a change that has happened, where Value is what a client asks for: they differ where a key is deleted.
func changeText(l Lang, v explain.Value) string {
	if v.Gone {
		return Key(v) + Text("word.is-deleted")[l]
	}
	return Value(l, v)
}

// harmless are the signs that would end a line or look like a key to press.
var harmless = strings.NewReplacer("\n", `\x0a`, "`", "'")

// short is the beginning of a text of strangers, as it may stand in a sentence.
func truncate(s string, most int) string {
	s = harmless.Replace(s)
	n := 0
	for i := range s {
		if n == most-1 && len(s)-i > 1 && len([]rune(s[i:])) > 1 {
			return s[:i] + "…"
		}
		n++
	}
	return s
}

// KeyOf is the key that a request names, or where its range begins.
func KeyOf(o *api.Op) string {
	return Key(explain.Value{Key: string(o.Key()), Range: o.End() != nil})
}

// OpValue is what a request writes, or what it read: a=1. A read without an answer is called by its key.
func OpValue(l Lang, o *api.Op) string {
	v, read := explain.ValueOf(o), o.KVOp().Range
	switch {
	case read == nil:
	case o.State != api.OpDone:
		return KeyOf(o)
	case o.Count > 1 || read.Options.CountOnly:
		return Text("word.keys-read").In(l, "n", Number(o.Count))
	case len(o.KVs) == 0:
		v = explain.Value{Key: string(read.Key), Range: read.End != nil, None: true}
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
