package predicate

import (
	"slices"
	"strconv"

	"etcdscope/cluster/api"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/mvcc"
)

// leaseObject is the result of the lease function.
type leaseObject struct {
	Alive     bool     `expr:"alive"`
	TTL       int      `expr:"ttl"`
	Remaining int      `expr:"remaining"`
	Keys      []string `expr:"keys"`
}

var alarmNames = []string{"CORRUPT", "NOSPACE"}

var leaseFunctions = []Function{
	{
		Name: "alarm", Params: []param{TextArg}, result: false, Example: "not alarm(NOSPACE)",
		Help: "Whether the alarm (NOSPACE or CORRUPT) is active on any running member.",
		call: func(s *evalContext, a []any) (any, error) {
			kind := slices.Index(alarmNames, a[0].(string))
			if kind < 0 {
				return nil, errMissing
			}
			return slices.ContainsFunc(s.view.Members, func(m *state.MemberView) bool {
				return m.Up && slices.ContainsFunc(m.Alarms, func(x api.Alarm) bool {
					return x.Kind.String() == alarmNames[kind]
				})
			}), nil
		},
	},
	{
		Name: "db_in_use", Params: []param{MemberArg}, result: 0, Example: "db_in_use(n1) <= db_size(n1)",
		Help: "The number of bytes in use in the member's db file.",
		call: ofStore(func(v *mvcc.View) int { return int(v.SizeInUse) }),
	},
	{
		Name: "db_size", Params: []param{MemberArg}, result: 0, Example: "db_size(n1) >= 20480",
		Help: "The size of the member's db file, in bytes.",
		call: ofStore(func(v *mvcc.View) int { return int(v.Size) }),
	},
	{
		Name: "hash", Params: []param{MemberArg}, result: 0, Example: "hash(n1) == hash(n2)",
		Help: "A hash of the member's keys and their history; equal on members that applied the same entries.",
		call: ofStore(func(v *mvcc.View) int { return int(v.Digest >> 12) }),
	},
	{
		Name: "lease", Params: []param{TextArg}, result: (*leaseObject)(nil), Example: "lease(l).remaining >= 1",
		Help: "The lease with this tag of its grant, or this ID in hex, as the leader sees it: alive, ttl and " +
			"remaining (seconds), keys.",
		call: func(s *evalContext, a []any) (any, error) { return s.lease(a[0].(string)) },
	},
}

// lease describes the lease with the given tag or hexadecimal ID. Alive is false if the leader does not have it.
func (s *evalContext) lease(name string) (any, error) {
	lead := s.view.Leader()
	if lead == nil {
		return nil, errMissing
	}
	id, err := strconv.ParseInt(name, 16, 64)
	if op := s.view.OpByTag(name); op != nil && op.Kind() == opcode.ClientLeaseGrant && op.Lease != nil {
		id, err = int64(op.Lease.ID), nil
	}
	if err != nil {
		return nil, errMissing
	}
	for _, l := range lead.LeaseList(s.view.At) {
		if int64(l.ID) == id {
			return &leaseObject{true, int(l.TTL), int(l.Remaining), append([]string{}, l.Keys...)}, nil
		}
	}
	return &leaseObject{}, nil
}
