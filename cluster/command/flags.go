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

// Flag describes a command flag: its help text and how it is parsed, formatted and completed.
type Flag struct {
	Name, Value, Help string // Value is the placeholder shown in help, or "" for a boolean flag

	read  func(*request, shellwords.Word) // parses the value; "true" or "false" for a boolean flag
	write func(*command) string           // formats the value, or returns "" to omit the flag; may be nil
	offer slot
}

type command = control.Command

// part returns the component of the command c that has type *T: the cluster action, the caller or the request body. If
// c has no such component, part returns a new zero T, so that flags bound to T read their default values.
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

// Flags common to all client requests.
var (
	viaFlag = field("via", "MEMBER", "member to send the request to (default: the client's choice)",
		func(a *api.Caller) *raft.ID { return &a.Via },
		func(r *request, v shellwords.Word) raft.ID { return r.memberOf(v, v.Text) }, endName, (*completion).members)
	byFlag = field("by", "cN", "client that sends the request (default c1)", func(a *api.Caller) *int { return &a.Client },
		func(r *request, v shellwords.Word) int { return r.client(v) }, clientName, aClient)
	userFlag = Flag{
		"user", "NAME[:PASSWORD]", "user to authenticate as; the client caches the password",
		func(r *request, v shellwords.Word) {
			r.command.ClientAction.User, r.command.ClientAction.Password = r.credentials(v)
		},
		func(c *command) string {
			return nonZero(c.ClientAction.User, func(string) string { return userWord(&c.ClientAction.Caller) })
		},
		aUser,
	}
	tagFlag = field("tag", "NAME", "tag for use in predicates: resp(NAME), watch(NAME)",
		func(a *api.Caller) *string { return &a.Tag }, (*request).tagOf, asIs, nil)
	writeOutFlag = field("write-out", "FORMAT", "etcdctl output format: simple, json, table, fields",
		func(a *api.Caller) *string { return &a.WriteOut }, among(etcdctl.Formats), asIs, oneOf(etcdctl.Formats...))
	hexFlag = toggle("hex", "print keys and values in hex", func(a *api.Caller) *bool { return &a.Hex })

	lockFlags    = []Flag{viaFlag, byFlag, userFlag, tagFlag}
	memberFlags  = []Flag{byFlag, userFlag, tagFlag, writeOutFlag} // for requests that take members as arguments
	requestFlags = append([]Flag{viaFlag}, memberFlags...)
)

func withCommon(flags ...Flag) []Flag { return append(flags, requestFlags...) }

// Flags that select a key range.
var (
	prefixFlag = Flag{
		"prefix", "", "select the keys with prefix KEY", func(r *request, v shellwords.Word) { r.prefix = v.Text == "true" },
		func(c *command) string { return boolText(api.TraitsOf(c.ClientAction.Body).Prefix()) }, nil,
	}
	fromKeyFlag = Flag{
		"from-key",
		"",
		"select the keys greater than or equal to KEY in byte order",
		func(r *request, v shellwords.Word) { r.fromKey = v.Text == "true" },
		func(c *command) string { return boolText(api.TraitsOf(c.ClientAction.Body).FromKey()) },
		nil,
	}
)

func prevFlag[T any](at func(*T) *bool) Flag {
	return toggle("prev-kv", "return the previous key-value pairs", at)
}

func revFlag[T any](at func(*T) *int64) Flag {
	return number("rev", "N", "read at revision N (0 means the latest)", at)
}

// readFlags returns the flags that choose between a linearizable and a serializable read.
func readFlags[T any](serializable func(*T) *bool) []Flag {
	return []Flag{
		{
			"consistency", "l|s", "linearizable (l) or serializable (s)", func(r *request, v shellwords.Word) {
				*serializable(part[T](&r.command)) = among([]string{"l", "s"})(r, v) == "s"
			}, nil, oneOf("l", "s"),
		},
		toggle("serializable", "same as --consistency s", serializable),
	}
}

// field returns a flag bound to a field of a request or action. The zero value is the default and is omitted when the
// command is formatted.
func field[T any, V comparable](
	name, value, help string, at func(*T) *V, read func(*request, shellwords.Word) V, write func(V) string, offer slot,
) Flag {
	return Flag{
		name, value, help, func(r *request, v shellwords.Word) { *at(part[T](&r.command)) = read(r, v) },
		func(c *command) string { return nonZero(*at(part[T](c)), write) }, offer,
	}
}

// toggle returns a boolean flag bound to a field of a request or action.
func toggle[T any](name, help string, at func(*T) *bool) Flag {
	return Flag{
		name, "", help, func(r *request, v shellwords.Word) { *at(part[T](&r.command)) = v.Text == "true" },
		func(c *command) string { return boolText(*at(part[T](c))) }, nil,
	}
}

// number returns a flag whose value is a non-negative integer.
func number[T any](name, value, help string, at func(*T) *int64) Flag {
	return field(name, value, help, at, between[int64](0, math.MaxInt64), decimal, nil)
}

// choice returns a flag whose value is one of words, stored as its index. Index 0 is the default; empty words are not
// accepted as values.
func choice[T any, V ~int8 | ~uint8](name, value, help string, words []string, at func(*T) *V) Flag {
	known := slices.DeleteFunc(slices.Clone(words), func(w string) bool { return w == "" })
	slices.Sort(known)
	read := among(known)
	return field(name, value, help, at, func(r *request, v shellwords.Word) V {
		return V(max(0, slices.Index(words, read(r, v))))
	},
		func(n V) string { return words[n] }, oneOf(known...))
}

// between returns a parser for an integer in [lo, hi].
func between[V int | int64](lo, hi int64) func(*request, shellwords.Word) V {
	return func(r *request, v shellwords.Word) V { return V(r.numberIn(v, v.Text, lo, hi)) }
}

// among returns a parser that accepts only the words in known.
func among(known []string) func(*request, shellwords.Word) string {
	return func(r *request, v shellwords.Word) string {
		if !slices.Contains(known, v.Text) {
			r.unknown(v, errdefs.Value, known)
		}
		return v.Text
	}
}

// tagOf parses a request tag.
func (r *request) tagOf(v shellwords.Word) string { return r.identifier(v, predicate.IsTag) }

func asIs(text string) string { return text }

// nonZero formats v with write, or returns "" if v is the zero value.
func nonZero[T comparable](v T, write func(T) string) string {
	var usual T
	if v == usual {
		return ""
	}
	return write(v)
}

func decimal[V int | int64](n V) string { return strconv.FormatInt(int64(n), 10) }

func boolText(on bool) string {
	if on {
		return "true"
	}
	return ""
}

// flag looks up the flag named by text, such as "--rev", "--rev=3" or the dashless "via". f is nil if there is none.
func (s *Spec) flag(text string) (f *Flag, value string, hasValue bool) {
	if text == "-l" { // the only etcdctl shorthand supported besides -w
		text = "--listen"
	}
	name, value, hasValue := strings.Cut(text, "=")
	named := func(f Flag) bool { return name == "--"+f.Name || text == f.Name && shellwords.IsOption(text) }
	if i := slices.IndexFunc(s.Flags, named); i >= 0 {
		return &s.Flags[i], value, hasValue
	}
	unlisted := s.unlistedFlags()
	if i := slices.IndexFunc(unlisted, named); i >= 0 {
		return &unlisted[i], value, hasValue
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

// flagWords formats the non-default flags of c in the order in which s declares them.
func (s *Spec) flagWords(c *command) (words []string) {
	for _, f := range slices.Concat(s.Flags, s.unlistedFlags()) {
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
