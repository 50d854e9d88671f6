package command

import (
	"strconv"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/control"
	"etcdscope/cluster/predicate"
	"etcdscope/raft"
)

// Text returns the canonical text of a simulation command, which Parse turns back into the same command. It returns ""
// if the command's kind is unknown.
func Text(c *control.Command) string {
	name := c.Kind.Name()
	switch {
	case c.ClientAction == nil:
	case c.ClientAction.RawRequest != "":
		name = callSpec.Name
	default:
		name = api.RequestName(c.ClientAction.Body)
	}
	if s := find(specs, name); s != nil {
		return format(s, &Call{Command: c})
	}
	return ""
}

// format returns the canonical text of a call: no aliases, members resolved, and flags last in declaration order.
func format(s *Spec, c *Call) string {
	words := []string{s.Name}
	switch {
	case c.Command != nil:
		words = append(append(words, s.commandArgs(c.Command)...), s.flagWords(c.Command)...)
	case c.Action == Help && s.Name != "help": // "rule" without arguments shows help
	default:
		words = append(words, actionWords(c)...)
	}
	return strings.Join(words, " ")
}

func actionWords(c *Call) []string {
	switch c.Action {
	case Step, Back, TickForward, TickBack:
		if c.N <= 1 {
			return nil
		}
		return []string{strconv.Itoa(c.N)}
	case Serve:
		if c.N != 0 {
			return []string{strconv.Itoa(c.N)}
		}
	case Recreate:
		return []string{c.Difference.Value}
	case Mark, Note, Ask:
		return cueWords(c)
	case Wait:
		return []string{c.Duration.Short()}
	case Expect:
		return []string{c.Until.Source}
	case Repeat:
		return []string{strconv.Itoa(c.N), strings.Join(c.Lines, "; ")}
	case RunFor:
		return []string{clock.FormatSpan(c.Duration, c.N)}
	case RunUntil:
		words := []string{"until", c.Until.Source}
		if c.Duration != 0 || c.N != 0 {
			words = append(words, "max", clock.FormatSpan(c.Duration, c.N))
		}
		if c.AllowTimeout {
			words = append(words, "anyway")
		}
		return words
	case Export:
		if c.N == 0 {
			return []string{"all", shellwords.Quote(c.Name)}
		}
		return []string{predicate.MemberName(raft.ID(c.N)), shellwords.Quote(c.Name)}
	case Save, Load, SnapshotStatus:
		return []string{shellwords.Quote(c.Name)}
	case Follow, Glossary:
		if c.Name != "" {
			return []string{shellwords.Quote(c.Name)}
		}
	}
	if c.Query != nil {
		return c.Query.words()
	}
	if c.Difference != nil {
		return c.Difference.words()
	}
	if c.Name == "" {
		return nil
	}
	return []string{c.Name}
}

// commandArgs formats the positional arguments of a simulation command.
func (s *Spec) commandArgs(c *control.Command) []string {
	switch {
	case c.Action != nil:
		return c.Action.Args()
	case c.ClientAction.RawRequest != "":
		return []string{c.ClientAction.RawRequest}
	case s.words != nil:
		return s.words(c.ClientAction.Body)
	}
	return memberWords(c.ClientAction.Endpoints)
}

// typedArgs adapts a formatter for one request type to api.Body.
func typedArgs[B api.Body](words func(B) []string) func(api.Body) []string {
	return func(b api.Body) []string { return words(b.(B)) }
}

// withArgs sets the argument formatter of every spec in list and returns list.
func withArgs(words func(api.Body) []string, list []*Spec) []*Spec {
	for _, s := range list {
		s.words = words
	}
	return list
}

func memberWords(ids []raft.ID) []string {
	out := make([]string, len(ids))
	for i, id := range ids {
		out[i] = predicate.MemberName(id)
	}
	return out
}

// rangeWords formats a key or key range. The range end is omitted if --prefix or --from-key implies it.
func rangeWords(b api.Body) []string {
	keys := api.TraitsOf(b)
	words := []string{shellwords.Quote(string(keys.Key))}
	if keys.End != nil && !keys.FromKey() && !keys.Prefix() {
		words = append(words, shellwords.Quote(string(keys.End)))
	}
	return words
}

func clientName(id int) string { return "c" + strconv.Itoa(id) }

// userWord formats the caller's credentials as NAME[:PASSWORD].
func userWord(a *api.Caller) string {
	if a.Password == "" {
		return shellwords.Quote(a.User)
	}
	return shellwords.Quote(a.User + ":" + a.Password)
}
