package predicate

import (
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
)

// askedFunction finds a request by its words: those of real programs have no tag.
var askedFunction = Function{
	Name: "asked", Params: []param{AText}, result: (*respObject)(nil), Example: `asked("put x").ok`,
	Help: "What became of the newest request whose command has all these words, whoever sent it: " +
		"the same parts as resp.",
	call: func(s *scene, a []any) (any, error) {
		wanted := strings.Fields(a[0].(string))
		for _, e := range slices.Backward(s.world.EventsNamed(event.UserCommand.String())) {
			if e.Op == 0 || !hasWords(e, wanted) {
				continue
			}
			ops, _ := s.view.OpsInRange(e.StartedOps())
			if len(ops) == 0 { // it is so old that its answer is forgotten
				break
			}
			// Of several members, the one that has not agreed says more.
			i := slices.IndexFunc(ops, func(o *api.Op) bool { return o.State != api.OpDone })
			return s.response(ops[max(i, 0)])
		}
		return nil, errMissing
	},
}

// hasWords looks at the name and the key of a request, too: the line of a real program may hold only its message.
func hasWords(e *event.Event, wanted []string) bool {
	words := strings.Fields(e.CommandLine())
	if r := e.Request(); r.Body != nil {
		words = append(words, string(api.TraitsOf(r.Body).Key))
		words = append(words, strings.Fields(api.RequestName(r.Body))...)
	}
	return !slices.ContainsFunc(wanted, func(w string) bool { return !slices.Contains(words, w) })
}
