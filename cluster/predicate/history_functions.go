package predicate

import (
	"reflect"
	"slices"
)

// InvariantNames returns the sorted names that ok and violated accept: those of package invariant, the session's
// "panic", the lesson names ack_after_fsync and index_monotonic, and all_invariants.
func InvariantNames() []string {
	return []string{
		"ack_after_fsync",
		"all_invariants",
		"commit_monotonic",
		"conf_safety",
		"durability",
		"durable_quorum",
		"election_safety",
		"index_monotonic",
		"leader_append_only",
		"leader_completeness",
		"lease_keys",
		"lease_lifetime",
		"lease_remaining",
		"linearizable",
		"lock_fencing",
		"log_matching",
		"panic",
		"persist_before_send",
		"raft_contract",
		"read_values",
		"revision_dense",
		"same_conf",
		"same_state",
		"snapshot_safety",
		"state_machine_safety",
		"stop_on_disk_error",
		"vote_once",
		"vote_quorum",
		"wal_recovery",
		"watch_complete",
		"watch_ordered",
		"write_once",
		"write_rights",
	}
}

var historyFunctions = []Function{
	{
		Name: "count", Params: []param{EventArg}, result: 0, Example: "count(append_ok, by=n2) >= 1",
		Help: "The number of events with this name that match the filters.",
		call: func(s *evalContext, a []any) (any, error) {
			q := a[0].(*eventQuery)
			switch {
			case q.filters:
				return q.countAll(s), nil
			case s.since > 0:
				return len(s.eventsSince(q.name)), nil
			}
			return s.env.Count(q.name), nil
		},
	},
	{
		Name: "ticks_since", Params: []param{EventArg}, result: 0,
		Help:    "Ticks since the last event of this name; missing when there was none.",
		Example: "ticks_since(propose) < 5", call: func(s *evalContext, a []any) (any, error) {
			q := a[0].(*eventQuery)
			for _, e := range slices.Backward(s.env.EventsNamed(q.name)) {
				if !q.filters || q.count(s, e) > 0 {
					return s.ticks(int64(e.At), int64(s.view.At))
				}
			}
			return nil, errMissing
		},
	},
	{
		Name: "ok", Params: []param{InvariantArg}, result: false,
		Help: "Whether the invariant holds; all_invariants is all of them.", Example: "ok(election_safety)",
		call: func(s *evalContext, a []any) (any, error) { return !s.violated(a[0].(string)), nil },
	},
	{
		Name: "violated", Params: []param{InvariantArg}, result: false, Help: "Whether the invariant is violated.",
		Example: "violated(durability)",
		call:    func(s *evalContext, a []any) (any, error) { return s.violated(a[0].(string)), nil },
	},
}

func (s *evalContext) violated(name string) bool {
	list := s.env.Violations(s.since)
	if name == "all_invariants" {
		return len(list) > 0
	}
	return slices.Contains(list, name)
}

var lessonFunctions = []Function{
	{
		Name: "cmds", Params: []param{CommandArg}, result: 0,
		Help: "How often the command was issued since the lesson step began.", Example: "cmds(step) > 25 and cmds(next) == 0",
		call: func(s *evalContext, a []any) (any, error) { return s.env.Commands(a[0].(string)), nil },
	},
	{
		Name: "answer", Params: []param{TextArg}, optional: 1,
		Help:    "The user's answer to a quiz question (by default the latest): a number, a member or text.",
		Example: "answer() == term(leader)", call: func(s *evalContext, a []any) (any, error) {
			text, err := answerText(s, a)
			if err != nil {
				return nil, err
			}
			return answerValue(text.(string)), nil
		},
	},
	{
		Name: "rule", Params: []param{RuleArg}, result: false,
		Help: "Whether the rule is enabled. Quote names that contain a hyphen.", Example: `rule("vote-once")`,
		call: func(s *evalContext, a []any) (any, error) {
			return s.view.Config != nil && s.view.Config.On(a[0].(string)), nil
		},
	},
	{
		Name: "size", Params: []param{listArg}, result: 0, Help: "The length of a list or string.",
		Example: "size(leaders()) == 1",
		call: func(_ *evalContext, a []any) (any, error) {
			switch list := a[0].(type) {
			case []int:
				return len(list), nil
			case []any:
				return len(list), nil
			case string:
				return len(list), nil
			}
			if v := reflect.ValueOf(a[0]); v.Kind() == reflect.Slice || v.Kind() == reflect.Map {
				return v.Len(), nil
			}
			return nil, errMissing
		},
	},
}

// hiddenFunctions cannot be named in a predicate. The resolver generates calls to them.
var hiddenFunctions = []Function{
	{Name: "$leader", result: 0, call: func(s *evalContext, _ []any) (any, error) {
		m := s.view.Leader()
		if m == nil {
			return nil, errMissing
		}
		return int(m.ID), nil
	}},
	{Name: "$log_match_all", result: false, call: func(s *evalContext, _ []any) (any, error) { return s.logsMatch() }},
	{Name: "$answer_text", Params: []param{TextArg}, optional: 1, result: "", call: answerText},
}

// answerText returns the answer to a quiz question as text, or errMissing if it has not been answered.
func answerText(s *evalContext, a []any) (any, error) {
	id := ""
	if len(a) > 0 {
		id = a[0].(string)
	}
	text := s.env.Answer(id)
	if text == "" {
		return nil, errMissing
	}
	return text, nil
}
