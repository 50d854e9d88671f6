package predicate

import (
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
)

// askedFunction looks up a request by its command text, since requests from external clients have no tag.
var askedFunction = Function{
	Name: "asked", Params: []param{TextArg}, result: (*respObject)(nil), Example: `asked("put x").ok`,
	Help: "The result of the latest request, from any client, whose command contains all these words. " +
		"It has the same fields as resp.",
	call: func(s *evalContext, a []any) (any, error) {
		wanted := strings.Fields(a[0].(string))
		for _, e := range slices.Backward(s.env.EventsNamed(event.UserCommand.String())) {
			if e.Op == 0 || !hasWords(e, wanted) {
				continue
			}
			ops, _ := s.view.OpsInRange(e.StartedOps())
			if len(ops) == 0 { // the operation has been evicted from the view
				break
			}
			// If the command was sent to several members, prefer an operation that has not succeeded.
			i := slices.IndexFunc(ops, func(o *api.Op) bool { return o.State != api.OpDone })
			return s.response(ops[max(i, 0)])
		}
		return nil, errMissing
	},
}

// hasWords reports whether the command of e contains all wanted words. It also matches the request's name and key,
// because the command text of an external request may hold only the encoded message.
func hasWords(e *event.Event, wanted []string) bool {
	words := strings.Fields(e.CommandLine())
	if r := e.Request(); r.Body != nil {
		words = append(words, string(api.TraitsOf(r.Body).Key))
		words = append(words, strings.Fields(api.RequestName(r.Body))...)
	}
	return !slices.ContainsFunc(wanted, func(w string) bool { return !slices.Contains(words, w) })
}
