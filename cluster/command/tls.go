package command

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command/shellwords"
)

// tlsFlags are etcdctl's certificate flags. Every request that has an etcdctl output format accepts them.
var tlsFlags = []Flag{
	fileFlag("cacert", func(a *api.Caller) *string { return &a.CACert }),
	fileFlag("cert", func(a *api.Caller) *string { return &a.Cert }),
	fileFlag("key", func(a *api.Caller) *string { return &a.KeyFile }),
}

func fileFlag(name string, at func(*api.Caller) *string) Flag {
	return field(name, "FILE", "", at, func(_ *request, v shellwords.Word) string { return v.Text }, shellwords.Quote, nil)
}

// unlistedFlags returns the flags that the command accepts but that its help does not list.
func (s *Spec) unlistedFlags() []Flag {
	if slices.ContainsFunc(s.Flags, func(f Flag) bool { return f.Name == "write-out" }) {
		return etcdctlFlags
	}
	return externalFlags
}

var etcdctlFlags = slices.Concat(externalFlags, tlsFlags)
