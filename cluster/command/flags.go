package command

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/etcdctl"
	"etcdscope/cluster/predicate"
	"etcdscope/raft"
)

// Flag is one option of the commands that name it: what help says, how it is read, how it is written, and what
// completes it. The table below is the only place that knows a flag.
type Flag struct {
	Name, Value, Help string // Value is empty for a switch

	read  func(*request, shellwords.Word) // a switch reads "true" or "false"
	write func(*command) string           // its value, "" when it need not be written; nil: never written
	offer slot
}

type command = control.Command

// part finds the T of which flags are fields: an order, or the asker or the body of a request. Where there is none, all
// is as usual.
func part[T any](c *command) *T {
	parts := []any{c.Action}
	if c.ClientAction != nil {
		parts = append(parts, &c.ClientAction.Caller, c.ClientAction.Body)
	}
	for _, p := range parts {
		if t, ok := p.(*T); ok {
			return t
		}
	}
	return new(T)
}

// Flags that any request takes.
var (
	viaFlag = field("via", "MEMBER", "ask this member; the client chooses otherwise",
		func(a *api.Caller) *raft.ID { return &a.Via },
		func(r *request, v shellwords.Word) raft.ID { return r.memberOf(v, v.Text) }, endName, (*completion).members)
	byFlag = field("by", "cN", "the client that asks; c1 otherwise", func(a *api.Caller) *int { return &a.Client },
		func(r *request, v shellwords.Word) int { return r.client(v) }, clientName, aClient)
	userFlag = Flag{
		"user", "NAME[:PASSWORD]", "who asks; the client remembers the password",
		func(r *request, v shellwords.Word) {
			r.command.ClientAction.User, r.command.ClientAction.Password = r.credentials(v)
		},
		func(c *command) string {
			return given(c.ClientAction.User, func(string) string { return userWord(&c.ClientAction.Caller) })
		},
		aUser,
	}
	tagFlag = field("tag", "NAME", "a name for predicates: resp(NAME), watch(NAME)",
		func(a *api.Caller) *string { return &a.Tag }, (*request).tagOf, asIs, nil)
	writeOutFlag = field("write-out", "FORMAT", "as etcdctl prints it: simple, json, table, fields",
		func(a *api.Caller) *string { return &a.WriteOut }, among(etcdctl.Formats), asIs, oneOf(etcdctl.Formats...))
	hexFlag = toggle("hex", "etcdctl prints keys and values in hex", func(a *api.Caller) *bool { return &a.Hex })

	claimFlags  = []Flag{viaFlag, byFlag, userFlag, tagFlag}
	memberFlags = []Flag{byFlag, userFlag, tagFlag, writeOutFlag} // of requests that name their members
	askFlags    = append([]Flag{viaFlag}, memberFlags...)
)

func withAsk(flags ...Flag) []Flag { return append(flags, askFlags...) }

// Flags about ranges of keys.
var (
	prefixFlag = Flag{
		"prefix", "", "all keys that begin with KEY", func(r *request, v shellwords.Word) { r.prefix = v.Text == "true" },
		func(c *command) string { return mark(api.TraitsOf(c.ClientAction.Body).Prefix()) }, nil,
	}
	fromKeyFlag = Flag{
		"from-key",
		"",
		"all keys from KEY on, in byte order",
		func(r *request, v shellwords.Word) { r.fromKey = v.Text == "true" },
		func(c *command) string { return mark(api.TraitsOf(c.ClientAction.Body).FromKey()) },
		nil,
	}
)

func prevFlag[T any](at func(*T) *bool) Flag {
	return toggle("prev-kv", "answer with what was there before", at)
}

func revFlag[T any](at func(*T) *int64) Flag {
	return number("rev", "N", "at revision N; 0 is the newest", at)
}

// readFlags say whether one member alone answers.
func readFlags[T any](alone func(*T) *bool) []Flag {
	return []Flag{
		{
			"consistency", "l|s", "l asks the majority, s the member alone", func(r *request, v shellwords.Word) {
				*alone(part[T](&r.command)) = among([]string{"l", "s"})(r, v) == "s"
			}, nil, oneOf("l", "s"),
		},
		toggle("serializable", "the same as --consistency s", alone),
	}
}

// field is a flag that is a field of a request or an order. What is zero is usual, and is not written.
func field[T any, V comparable](
	name, value, help string, at func(*T) *V, read func(*request, shellwords.Word) V, write func(V) string, offer slot,
) Flag {
	return Flag{
		name, value, help, func(r *request, v shellwords.Word) { *at(part[T](&r.command)) = read(r, v) },
		func(c *command) string { return given(*at(part[T](c)), write) }, offer,
	}
}

// toggle is a switch that is a field of a request or an order.
func toggle[T any](name, help string, at func(*T) *bool) Flag {
	return Flag{
		name, "", help, func(r *request, v shellwords.Word) { *at(part[T](&r.command)) = v.Text == "true" },
		func(c *command) string { return mark(*at(part[T](c))) }, nil,
	}
}

// number is a flag whose value is a number from 0 on, most of them revisions.
func number[T any](name, value, help string, at func(*T) *int64) Flag {
	return field(name, value, help, at, between[int64](0, math.MaxInt64), decimal, nil)
}

// choice is a flag whose value is one of a few words; the first one, or none, is usual.
func choice[T any, V ~int8 | ~uint8](name, value, help string, words []string, at func(*T) *V) Flag {
	known := slices.DeleteFunc(slices.Clone(words), func(w string) bool { return w == "" })
	slices.Sort(known)
	read := among(known)
	return field(name, value, help, at, func(r *request, v shellwords.Word) V {
		return V(max(0, slices.Index(words, read(r, v))))
	},
		func(n V) string { return words[n] }, oneOf(known...))
}

// between reads a number.
func between[V int | int64](lo, hi int64) func(*request, shellwords.Word) V {
	return func(r *request, v shellwords.Word) V { return V(r.numberIn(v, v.Text, lo, hi)) }
}

// among reads one of a few words.
func among(known []string) func(*request, shellwords.Word) string {
	return func(r *request, v shellwords.Word) string {
		if !slices.Contains(known, v.Text) {
			r.unknown(v, errdefs.Value, known)
		}
		return v.Text
	}
}

// tagOf reads the tag of a request.
func (r *request) tagOf(v shellwords.Word) string { return r.called(v, predicate.IsTag) }

func asIs(text string) string { return text }

// given writes a value that is not the usual one.
func given[T comparable](v T, write func(T) string) string {
	var usual T
	if v == usual {
		return ""
	}
	return write(v)
}

func decimal[V int | int64](n V) string { return strconv.FormatInt(int64(n), 10) }

func mark(on bool) string {
	if on {
		return "true"
	}
	return ""
}

// flag finds the flag that a word gives: --rev, --rev=3, or via without dashes.
func (s *Spec) flag(text string) (f *Flag, value string, hasValue bool) {
	if text == "-l" { // etcdctl's only short flag beside -w
		text = "--listen"
	}
	name, value, hasValue := strings.Cut(text, "=")
	named := func(f Flag) bool { return name == "--"+f.Name || text == f.Name && shellwords.IsOption(text) }
	if i := slices.IndexFunc(s.Flags, named); i >= 0 {
		return &s.Flags[i], value, hasValue
	}
	if i := slices.IndexFunc(outsideFlags, named); i >= 0 {
		return &outsideFlags[i], value, hasValue
	}
	return nil, "", false
}

func (s *Spec) flagNames() []string {
	out := make([]string, len(s.Flags))
	for i, f := range s.Flags {
		out[i] = "--" + f.Name
	}
	return out
}

// flagWords writes the flags of a command in the order of its list.
func (s *Spec) flagWords(c *command) (words []string) {
	for _, f := range slices.Concat(s.Flags, outsideFlags) {
		if f.write == nil {
			continue
		}
		switch value := f.write(c); {
		case value == "":
		case f.Value == "":
			words = append(words, "--"+f.Name)
		default:
			words = append(words, "--"+f.Name, value)
		}
	}
	return words
}
