package predicate

import (
	"etcdscope/mvcc/auth"
)

var authFunctions = []Function{
	{
		Name: "auth_enabled", Params: []param{MemberArg}, result: false, Example: "not auth_enabled(n1)",
		Help: "Whether authentication is enabled in the member's applied state.",
		call: ofAuth(func(v *auth.View) any { return v.Enabled }),
	},
	{
		Name: "auth_revision", Params: []param{MemberArg}, result: 0, Example: "auth_revision(n1) == 1",
		Help: "The member's auth revision, which starts at 1 and increases when users or roles change.",
		call: ofAuth(func(v *auth.View) any { return int(v.Revision) }),
	},
}

// ofAuth returns a function that applies read to the auth store of a running member.
func ofAuth(read func(*auth.View) any) func(*evalContext, []any) (any, error) {
	return func(s *evalContext, a []any) (any, error) {
		m, err := s.running(a[0])
		if err != nil {
			return nil, err
		}
		return read(m.Auth), nil
	}
}
