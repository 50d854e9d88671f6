package command

import (
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/config"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/predicate"
	"etcdscope/cluster/state"
	"etcdscope/mvcc/auth"
)

// Complete returns the sorted completions for the last word of line: commands, flags, members, message IDs and tags,
// and in predicates functions and event names. A word that is already complete is included. v may be nil.
func Complete(line string, v *state.View) []string {
	if v == nil {
		v = &state.View{}
	}
	words := strings.FieldsFunc(line, shellwords.IsSpace)
	last := ""
	if end, _ := utf8.DecodeLastRuneInString(line); len(words) > 0 && !shellwords.IsSpace(end) {
		last = words[len(words)-1]
		words = words[:len(words)-1]
	}
	if strings.ContainsAny(last, "\"'\\") && (len(words) < 2 || words[1] != "until") {
		return nil
	}
	c := &completion{table: specs, view: v, words: words, last: last}
	return c.matching(c.candidates())
}

// completion is a partial line, split into its complete words and the word being typed.
type completion struct {
	table []*Spec
	view  *state.View
	words []string
	last  string
}

// matching returns the sorted candidates that have the last word as a prefix.
func (c *completion) matching(all []string) []string {
	var out []string
	for _, s := range all {
		if strings.HasPrefix(s, c.last) {
			out = append(out, s)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

func (c *completion) candidates() []string {
	for len(c.words) > 0 && (c.words[0] == apiVersion || slices.Contains(programs, c.words[0])) {
		c.words = c.words[1:]
	}
	if len(c.words) > 1 && c.words[0] == "twin" && len(c.changed()) == 0 && IsCommandWord(c.words[1]) {
		c.words = c.words[1:] // complete the nested command
	}
	if len(c.words) == 0 {
		return firstWords(specs)
	}
	if second := subcommands(specs, c.words[0]); len(second) > 0 {
		if len(c.words) == 1 {
			return second
		}
		c.words = append([]string{c.words[0] + " " + c.words[1]}, c.words[2:]...)
	}
	spec := find(specs, c.words[0])
	switch {
	case spec == nil:
		return nil
	case spec.Name == "run" && len(c.words) > 1 && c.words[1] == "until":
		return c.predicate()
	case (spec.Name == "find" || spec.Name == "break") && len(c.words) > 1:
		return c.condition(spec)
	case len(spec.slots) > 0 && len(c.words) <= len(spec.slots) && !strings.HasPrefix(c.last, "-"):
		return c.list(spec.slots[len(c.words)-1])
	case len(spec.Flags) > 0:
		return c.request(spec)
	case len(spec.slots) == 0:
		return nil
	}
	return c.list(spec.slots[min(len(c.words)-1, len(spec.slots)-1)])
}

// firstWords returns the first word of every command name and alias.
func firstWords(table []*Spec) []string {
	out := names(table)
	for i, name := range out {
		out[i], _, _ = strings.Cut(name, " ")
	}
	return slices.Compact(out)
}

// request completes a client request: a flag's value if one is expected, otherwise the flags not yet used.
func (c *completion) request(spec *Spec) []string {
	if len(c.words) > 1 {
		if f, _, hasValue := spec.flag(c.words[len(c.words)-1]); f != nil && f.Value != "" && !hasValue {
			return c.list(f.offer)
		}
	}
	if len(spec.slots) == 0 && len(c.words) == 1 && !strings.HasPrefix(c.last, "-") {
		return nil // keys are not completed
	}
	var out []string
	for _, flag := range spec.flagNames() {
		if !slices.Contains(c.words, flag) {
			out = append(out, flag)
		}
	}
	return out
}

func (c *completion) clients() []string {
	out := []string{"c1"}
	for _, cl := range c.view.Clients {
		out = append(out, "c"+strconv.Itoa(cl.ID))
	}
	return out
}

// A slot returns the completions for one argument position. A nil slot has none.
type slot func(*completion) []string

var (
	anything  slot
	aMemberOf slot = func(c *completion) []string { return c.unused(append(c.members(), "all")) }
	aGroup    slot = func(c *completion) []string { return append(c.unused(c.members()), "/") }
	anEnd     slot = (*completion).ends
	aMessage  slot = func(c *completion) []string { return c.messages(false) }
	aLink     slot = func(c *completion) []string { return append(c.messages(false), c.arrows()...) }
	aHeld     slot = func(c *completion) []string { return append(c.messages(true), c.arrows()...) }
	aKind     slot = (*completion).kinds
	aTag      slot = func(c *completion) []string { return c.tags(opcode.ClientWatch) }
	aWrite    slot = (*completion).writes
	aCommand  slot = func(c *completion) []string { return names(c.table) }
	aRuleName slot = func(*completion) []string { return predicate.RuleNames() }
	onOrOff        = oneOf("off", "on")
	aPreset        = oneOf(config.PresetNames()...)
	anUntil        = oneOf("until")
	aDiskVerb slot = func(*completion) []string { return diskVerbNames() }
	aDiskFile      = oneOf(diskFiles...)
	aLease    slot = func(c *completion) []string { return append(c.tags(opcode.ClientLeaseGrant), c.lockTags()...) }
	aFlag     slot = func(*completion) []string { return config.FlagNames() }
	aClient   slot = (*completion).clients
	aLockTag  slot = (*completion).lockTags
	aUser     slot = (*completion).users
	aRole     slot = (*completion).roles
	anAccess       = oneOf(permissionTypes...)
)

func oneOf(words ...string) slot { return func(*completion) []string { return slices.Clone(words) } }

func (c *completion) list(s slot) []string {
	if s == nil {
		return nil
	}
	return s(c)
}

// users returns the user names known to the first running member.
func (c *completion) users() (names []string) {
	for _, u := range c.view.Auth().Users {
		names = append(names, u.Name)
	}
	return names
}

func (c *completion) roles() []string {
	names := []string{auth.Root}
	for _, r := range c.view.Auth().Roles {
		names = append(names, r.Name)
	}
	return names
}

func (c *completion) members() []string {
	out := predicate.MemberNames(len(c.view.Members))
	if c.view.Leader() != nil {
		out = append(out, "leader")
	}
	return out
}

// unused removes from list the members that the line already mentions.
func (c *completion) unused(list []string) []string {
	return slices.DeleteFunc(list, func(s string) bool {
		return slices.ContainsFunc(c.words[1:], func(w string) bool {
			return slices.Contains(
				strings.FieldsFunc(w, func(r rune) bool { return strings.ContainsRune(",/|", r) }),
				s,
			)
		})
	})
}

// ends completes the two members of a link, written "A B" or "A->B". It returns nil once both have been typed.
func (c *completion) ends() []string {
	given := c.words[1:]
	switch {
	case len(given) >= 2, len(given) == 1 && strings.Contains(given[0], "->"):
		return nil
	case len(given) == 1:
		return c.unused(append(c.members(), "any"))
	}
	return append(append(c.members(), "any"), c.arrows()...)
}

// arrows completes "A->B": first the source with its arrow, then the possible destinations.
func (c *completion) arrows() []string {
	ends := append(c.members(), "any")
	from, _, arrow := strings.Cut(c.last, "->")
	if !arrow && !slices.Contains(ends, from) {
		out := slices.Clone(ends)
		for i := range out {
			out[i] += "->"
		}
		return out
	}
	var out []string
	for _, to := range ends {
		if to != from && c.nameOf(to) != c.nameOf(from) {
			out = append(out, from+"->"+to)
		}
	}
	return out
}

// nameOf resolves "leader" to the current leader's name and returns any other word unchanged.
func (c *completion) nameOf(word string) string {
	if m := c.view.Leader(); m != nil && word == "leader" {
		return predicate.MemberName(m.ID)
	}
	return word
}

func (c *completion) messages(held bool) []string {
	var out []string
	for i := range c.view.InFlight {
		if f := &c.view.InFlight[i]; f.Held || !held {
			out = append(out, "#"+strconv.FormatUint(f.ID, 10))
		}
	}
	return out
}

func (c *completion) kinds() []string {
	if strings.HasPrefix(c.words[1], "#") {
		return nil
	}
	return slices.DeleteFunc(predicate.KindNames(), func(s string) bool { return slices.Contains(c.words[2:], s) })
}

// tags returns the tags of the operations of the given kind, or of all operations if kind is 0.
func (c *completion) tags(kind opcode.Code) []string {
	var out []string
	for _, op := range c.view.Ops {
		if op.Caller.Tag != "" && (kind == 0 || op.Kind() == kind) {
			out = append(out, op.Caller.Tag)
		}
	}
	return out
}

// writes returns the labels of the write requests.
func (c *completion) writes() []string {
	var out []string
	for _, o := range c.view.Writes() {
		out = append(out, o.Label())
	}
	return out
}

// lockTags returns the tags of lock and election operations.
func (c *completion) lockTags() []string {
	return append(c.tags(opcode.ClientLock), c.tags(opcode.ClientElect)...)
}

// predicate completes the identifier at the end of the last word and preserves the text before it.
func (c *completion) predicate() []string {
	cut := strings.LastIndexFunc(c.last,
		func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '_' }) + 1
	head := c.last[:cut]
	var out []string
	for _, word := range c.predicateWords(head) {
		out = append(out, head+word)
	}
	return out
}

// predicateWords returns the identifiers that may follow head, based on the next parameter of the innermost unclosed
// call.
func (c *completion) predicateWords(head string) []string {
	f, arg := predicate.EnclosingCall(strings.Join(append(slices.Clone(c.words[1:]), head), " "))
	if f != nil && arg < len(f.Params) {
		switch f.Params[arg] {
		case predicate.EventArg:
			return predicate.EventNames()
		case predicate.InvariantArg:
			return predicate.InvariantNames()
		case predicate.RuleArg:
			return predicate.QuotedRules()
		case predicate.CommandArg:
			return names(c.table)
		case predicate.MessageArg:
			return predicate.KindNames()
		case predicate.MemberArg:
			return append(c.members(), predicate.Quantifiers()...)
		case predicate.TextArg:
			return c.texts(f)
		}
	}
	out := append(c.members(), "and", "or", "not")
	if c.words[0] == "run" {
		out = append(out, "max", "anyway")
	}
	for _, name := range predicate.FunctionNames() {
		out = append(out, name+"(")
	}
	return out
}

// texts returns the request tags that are valid string arguments of the predicate function f, or nil if f accepts any
// string.
func (c *completion) texts(f *predicate.Function) []string {
	switch f.Name {
	case "resp":
		return c.tags(0)
	case "claim", "holds", "waits_for":
		return append(c.lockTags(), c.tags(opcode.ClientObserve)...)
	case "watch":
		return c.tags(opcode.ClientWatch)
	}
	return nil
}
