package command

import (
	"bytes"
	"cmp"
	"math"
	"strconv"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command/shellwords"
)

var putSpec = &Spec{
	Name: "put", Usage: "put KEY VALUE [flags]", Example: "put x 1 --via n1 --tag w", parse: parsePut,
	words: typedArgs(putWords), slots: []slot{anything, anything}, Flags: putFlags,
}

var putFlags = withCommon(
	field("lease", "LEASE", "lease to attach to the key: the tag of its grant, or its ID in hex",
		func(p *api.Put) *string { return &p.LeaseName }, (*request).lease, asIs, aLease),
	toggle("ignore-value", "keep the key's current value; omit VALUE",
		func(p *api.Put) *bool { return &p.IgnoreValue }),
	toggle("ignore-lease", "keep the key's current lease", func(p *api.Put) *bool { return &p.IgnoreLease }),
	field("lock", "TAG", "write only if the client still holds the lock or election with this tag",
		func(p *api.Put) *string { return &p.LockTag }, (*request).tagOf, asIs, aLockTag),
	Flag{
		"val-size", "BYTES", "repeat the value to this length (etcd's default request limit is 1.5 MiB)",
		func(r *request, v shellwords.Word) { r.size = int(r.numberIn(v, v.Text, 1, maxFill)) },
		func(c *command) string {
			if p := part[api.Put](c); p.PatternLen != 0 {
				return strconv.Itoa(len(p.Value))
			}
			return ""
		}, nil,
	},
	field("max-request-bytes", "BYTES", "client-side request size limit (default 2 MiB)",
		func(p *api.Put) *int { return &p.MaxSendSize }, between[int](0, math.MaxInt32), decimal, nil),
	prevFlag(func(p *api.Put) *bool { return &p.PrevKV }), hexFlag,
)

func parsePut(p *lineParser) *Call {
	o := &api.Put{}
	r := p.request(o, 2)
	least := 2
	if o.IgnoreValue {
		least = 1
	}
	if r.arity(least, 2); r.err != nil {
		return nil
	}
	o.Key = r.key(r.words[0])
	if len(r.words) == 2 {
		o.Value = r.bytes(r.words[1])
		r.fill(o)
	}
	switch {
	case r.err != nil:
	case o.IgnoreValue && len(o.Value) > 0:
		r.conflict(r.words[1], "--ignore-value")
	case o.IgnoreLease && o.LeaseName != "":
		r.conflict(shellwords.Word{Text: "--lease", Col: 1}, "--ignore-lease")
	}
	return r.call()
}

// maxFill is the largest --val-size in bytes. It matches the largest request size that etcd recommends.
const maxFill = 10 << 20

// fill repeats or truncates the value to the length given by --val-size.
func (r *request) fill(o *api.Put) {
	switch n := len(o.Value); {
	case r.size == 0 || n == 0:
	case r.size <= n:
		o.Value = o.Value[:r.size]
	case r.charge(r.words[1], r.size):
		o.Value, o.PatternLen = bytes.Repeat(o.Value, r.size/n+1)[:r.size], n
	}
}

func putWords(o *api.Put) []string {
	words := []string{shellwords.Quote(string(o.Key))}
	if !o.IgnoreValue || len(o.Value) > 0 {
		words = append(words, shellwords.Quote(string(o.Value[:cmp.Or(o.PatternLen, len(o.Value))])))
	}
	return words
}
