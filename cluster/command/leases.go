package command

import (
	"math"
	"strconv"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/predicate"
)

// leaseSpecs are etcdctl's lease commands.
var leaseSpecs = []*Spec{
	{
		Name: "lease grant", Usage: "lease grant SECONDS [flags]", Example: "lease grant 60 --tag l", parse: parseGrant,
		words: typedArgs(func(l *api.LeaseGrant) []string { return []string{decimal(l.TTL)} }),
		slots: []slot{anything}, Flags: requestFlags,
	},
	{
		Name: "lease keep-alive", Usage: "lease keep-alive LEASE [flags]", Example: "lease keep-alive l --tag k",
		parse: onLease[api.LeaseKeepAlive],
		words: leaseWords, slots: []slot{aLease},
		Flags: withCommon(toggle("once", "renew once instead of until unwatch TAG",
			func(l *api.LeaseKeepAlive) *bool { return &l.Once })),
	},
	{
		Name: "lease list", Usage: "lease list [flags]", Example: "lease list", parse: flagsOnly[api.LeaseList],
		Flags: requestFlags,
	},
	{
		Name: "lease revoke", Usage: "lease revoke LEASE [flags]", Example: "lease revoke l",
		parse: onLease[api.LeaseRevoke],
		words: leaseWords, slots: []slot{aLease},
		Flags: requestFlags,
	},
	{
		Name: "lease timetolive", Usage: "lease timetolive LEASE [flags]", Example: "lease timetolive l --keys",
		parse: onLease[api.LeaseTimeToLive],
		words: leaseWords, slots: []slot{aLease},
		Flags: withCommon(toggle("keys", "list the keys attached to the lease",
			func(l *api.LeaseTimeToLive) *bool { return &l.Keys })),
	},
}

func parseGrant(p *lineParser) *Call {
	o := &api.LeaseGrant{}
	r := p.request(o, 1)
	if r.arity(1, 1); r.err == nil {
		o.TTL = r.numberIn(r.words[0], r.words[0].Text, 0, math.MaxInt64)
	}
	return r.call()
}

// onLease parses a request whose only argument is a lease.
func onLease[B any, P interface {
	bodyOf[B]
	Ref() *api.LeaseRef
}](p *lineParser) *Call {
	o := P(new(B))
	r := p.request(o, 1)
	if r.arity(1, 1); r.err == nil {
		o.Ref().Name = r.lease(r.words[0])
	}
	return r.call()
}

func leaseWords(b api.Body) []string {
	return []string{shellwords.Quote(b.(interface{ Ref() *api.LeaseRef }).Ref().Name)}
}

// lease parses a lease reference: the tag of its grant request, or its ID in hexadecimal.
func (r *request) lease(v shellwords.Word) string {
	_, err := strconv.ParseInt(v.Text, 16, 64)
	if r.err == nil && !predicate.IsTag(v.Text) && err != nil {
		r.fail(v, &errdefs.CommandError{Reason: errdefs.NoSuchLease, Text: v.Text})
	}
	return v.Text
}
