package command

import (
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/predicate"
)

// MaxValueLen is the maximum length in bytes of a key or value on a command line.
const MaxValueLen = 4096

// maxClient is the largest client number: c1 to c99.
const maxClient = 99

// request holds the parser state for a client request or another command that takes flags.
type request struct {
	*lineParser
	command control.Command   // the command being built; flags set its fields
	minArgs int               // positional arguments required before "via" is read as "--via"
	words   []shellwords.Word // positional arguments
	prefix  bool
	fromKey bool
	listen  bool
	size    int  // value of --val-size, or 0
	literal bool // whether "--" has been seen
}

// request parses the flags of a client request into body and collects the positional arguments.
func (p *lineParser) request(body api.Body, needs int) *request {
	return p.flagged(control.Command{
		Kind: api.TraitsOf(body).Kind, ClientAction: &control.ClientAction{Body: body},
	}, needs)
}

// flagged parses the flags of c and collects the positional arguments.
func (p *lineParser) flagged(c control.Command, needs int) *request {
	r := &request{lineParser: p, command: c, minArgs: needs}
	r.read()
	return r
}

// call returns the parsed command as a Call.
func (r *request) call() *Call { return commandCall(r.command) }

// bodyOf constrains a type to *B, where *B is a request body.
type bodyOf[B any] interface {
	*B
	api.Body
}

// flagsOnly parses a request that has no positional arguments.
func flagsOnly[B any, P bodyOf[B]](p *lineParser) *Call {
	r := p.request(P(new(B)), 0)
	r.arity(0, 0)
	return r.call()
}

// read separates flags from positional arguments.
func (r *request) read() {
	for r.more() {
		w := r.take()
		f, value, hasValue := r.spec.flag(w.Text)
		dashed := len(w.Text) > 1 && w.Text[0] == '-'
		switch {
		case r.literal || !w.Unquoted || !dashed && (f == nil || len(r.words) < r.minArgs || !r.more()):
			r.words = append(r.words, w)
		case w.Text == "--":
			r.literal = true
		case f != nil:
			r.set(f, w, value, hasValue)
		case strings.HasPrefix(w.Text, "--"):
			w.Text, _, _ = strings.Cut(w.Text, "=")
			r.unknown(w, errdefs.Flag, r.spec.flagNames())
		default:
			r.invalid(w, "-- "+w.Text)
		}
	}
}

// set parses the value of a flag. As in pflag, a boolean flag accepts =true or =false but never consumes the next word.
func (r *request) set(f *Flag, w shellwords.Word, value string, hasValue bool) {
	v := shellwords.Word{Text: value, Col: w.Col + len([]rune(w.Text)) - len([]rune(value))}
	switch {
	case f.Value != "" && !hasValue && !r.more():
		r.fail(r.peek(), &errdefs.CommandError{Reason: errdefs.Missing, Hint: "--" + f.Name + " " + f.Value})
	case f.Value != "" && !hasValue:
		v = r.take()
	case f.Value == "" && !hasValue:
		v = shellwords.Word{Text: "true", Col: w.Col}
	case f.Value == "" && value != "true" && value != "false":
		r.invalid(w, "--"+f.Name+", --"+f.Name+"=false")
	}
	if r.err == nil {
		f.read(r, v)
	}
}

// client parses a client name such as c1.
func (p *lineParser) client(v shellwords.Word) int {
	id, ok := predicate.ClientNumber(v.Text)
	if !ok {
		p.fail(v, &errdefs.CommandError{Reason: errdefs.NoSuchClient, Text: v.Text, N: maxClient})
	}
	return id
}

// keyRange converts the key, range end, --prefix and --from-key into the range [key, end), as etcdctl does.
func (r *request) keyRange() (key, end []byte) {
	most := 2
	if r.prefix || r.fromKey {
		most = 1
	}
	switch {
	case r.prefix && r.fromKey:
		r.conflict(shellwords.Word{Text: "--prefix", Col: 1}, "--from-key")
	case r.prefix && len(r.words) == 2:
		r.conflict(r.words[1], "--prefix")
	case r.fromKey && len(r.words) == 2:
		r.conflict(r.words[1], "--from-key")
	}
	r.arity(1, most)
	if r.err != nil {
		return nil, nil
	}
	first := r.words[0]
	if most == 1 && first.Text == "" {
		return []byte{0}, []byte{}
	}
	key = r.key(first)
	switch {
	case r.prefix:
		end = api.PrefixEnd(key)
	case r.fromKey:
		end = []byte{}
	case len(r.words) == 2:
		end = api.DecodeRangeEnd(r.bytes(r.words[1]))
	}
	return key, end
}

// arity records an error unless the number of positional arguments is in [least, most].
func (r *request) arity(least, most int) {
	switch {
	case len(r.words) < least:
		r.missing()
	case len(r.words) > most && most == 0:
		r.invalid(r.words[0], r.spec.Usage)
	case len(r.words) > most:
		w := r.words[most]
		r.fail(w, &errdefs.CommandError{Reason: errdefs.TooManyArguments, Text: w.Text, Hint: r.spec.Usage})
	}
}

// conflict records that w and other are mutually exclusive.
func (r *request) conflict(w shellwords.Word, other string) {
	r.fail(w, &errdefs.CommandError{Reason: errdefs.MutuallyExclusive, Text: w.Text, Hint: other})
}

func (r *request) key(w shellwords.Word) []byte {
	switch {
	case w.Text != "":
	case r.spec.hasFlag("--prefix"):
		r.fail(w, &errdefs.CommandError{Reason: errdefs.EmptyKey})
	default:
		r.invalid(w, r.spec.Usage)
	}
	return r.bytes(w)
}

func (p *lineParser) bytes(w shellwords.Word) []byte {
	if len(w.Text) > MaxValueLen {
		p.fail(w, errdefs.TooLongError(w.Text, MaxValueLen))
	}
	if w.Text == "" {
		return nil // protobuf decodes empty bytes as nil
	}
	return []byte(w.Text)
}
