package command

import (
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/predicate"
)

// MaxValue is the longest key or value in bytes.
const MaxValue = 4096

// maxClient is the largest client number: c1 to c99.
const maxClient = 99

// request is a client's request, or another command with flags, while it is read.
type request struct {
	*lineParser
	command control.Command   // flags write into it
	needs   int               // words before options without dashes may come
	words   []shellwords.Word // what flags leave
	prefix  bool
	fromKey bool
	listen  bool
	size    int  // of the value; 0: as it was written
	literal bool // behind --
}

// asks reads the flags of a request for body, and leaves the other words.
func (p *lineParser) asks(body api.Body, needs int) *request {
	return p.flagged(control.Command{
		Kind: api.TraitsOf(body).Kind, ClientAction: &control.ClientAction{Body: body},
	}, needs)
}

// flagged reads the flags of a command.
func (p *lineParser) flagged(c control.Command, needs int) *request {
	r := &request{lineParser: p, command: c, needs: needs}
	r.read()
	return r
}

// call is the whole request.
func (r *request) call() *Call { return world(r.command) }

// bodyOf is what points to a type of request.
type bodyOf[B any] interface {
	*B
	api.Body
}

// onNothing reads a request that has flags only.
func onNothing[B any, P bodyOf[B]](p *lineParser) *Call {
	r := p.asks(P(new(B)), 0)
	r.wants(0, 0)
	return r.call()
}

// read parts flags from keys and values.
func (r *request) read() {
	for r.more() {
		w := r.take()
		f, value, hasValue := r.spec.flag(w.Text)
		dashed := len(w.Text) > 1 && w.Text[0] == '-'
		switch {
		case r.literal || !w.Bare || !dashed && (f == nil || len(r.words) < r.needs || !r.more()):
			r.words = append(r.words, w)
		case w.Text == "--":
			r.literal = true
		case f != nil:
			r.set(f, w, value, hasValue)
		case strings.HasPrefix(w.Text, "--"):
			w.Text, _, _ = strings.Cut(w.Text, "=")
			r.unknown(w, errdefs.Flag, r.spec.flagNames())
		default:
			r.misfit(w, "-- "+w.Text)
		}
	}
}

// set reads the value of a flag. Like pflag, a switch takes =true and =false, never a word of its own.
func (r *request) set(f *Flag, w shellwords.Word, value string, hasValue bool) {
	v := shellwords.Word{Text: value, Col: w.Col + len([]rune(w.Text)) - len([]rune(value))}
	switch {
	case f.Value != "" && !hasValue && !r.more():
		r.refuse(r.peek(), &errdefs.CommandError{Reason: errdefs.Missing, Hint: "--" + f.Name + " " + f.Value})
	case f.Value != "" && !hasValue:
		v = r.take()
	case f.Value == "" && !hasValue:
		v = shellwords.Word{Text: "true", Col: w.Col}
	case f.Value == "" && value != "true" && value != "false":
		r.misfit(w, "--"+f.Name+", --"+f.Name+"=false")
	}
	if r.err == nil {
		f.read(r, v)
	}
}

// client reads c1, c2, …
func (p *lineParser) client(v shellwords.Word) int {
	id, ok := predicate.ClientNumber(v.Text)
	if !ok {
		p.refuse(v, &errdefs.CommandError{Reason: errdefs.NoSuchClient, Text: v.Text, N: maxClient})
	}
	return id
}

// keyRange turns key, range end, --prefix and --from-key into [key, end), as etcdctl does.
func (r *request) keyRange() (key, end []byte) {
	most := 2
	if r.prefix || r.fromKey {
		most = 1
	}
	switch {
	case r.prefix && r.fromKey:
		r.apart(shellwords.Word{Text: "--prefix", Col: 1}, "--from-key")
	case r.prefix && len(r.words) == 2:
		r.apart(r.words[1], "--prefix")
	case r.fromKey && len(r.words) == 2:
		r.apart(r.words[1], "--from-key")
	}
	r.wants(1, most)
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

// wants checks how many keys and values there are.
func (r *request) wants(least, most int) {
	switch {
	case len(r.words) < least:
		r.missing()
	case len(r.words) > most && most == 0:
		r.misfit(r.words[0], r.spec.Usage)
	case len(r.words) > most:
		w := r.words[most]
		r.refuse(w, &errdefs.CommandError{Reason: errdefs.TooManyArguments, Text: w.Text, Hint: r.spec.Usage})
	}
}

// apart refuses what etcdctl refuses together.
func (r *request) apart(w shellwords.Word, other string) {
	r.refuse(w, &errdefs.CommandError{Reason: errdefs.MutuallyExclusive, Text: w.Text, Hint: other})
}

func (r *request) key(w shellwords.Word) []byte {
	switch {
	case w.Text != "":
	case r.spec.takes("--prefix"):
		r.refuse(w, &errdefs.CommandError{Reason: errdefs.EmptyKey})
	default:
		r.misfit(w, r.spec.Usage)
	}
	return r.bytes(w)
}

func (p *lineParser) bytes(w shellwords.Word) []byte {
	if len(w.Text) > MaxValue {
		p.refuse(w, errdefs.TooLongError(w.Text, MaxValue))
	}
	if w.Text == "" {
		return nil // as in etcd's messages
	}
	return []byte(w.Text)
}
