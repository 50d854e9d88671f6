package explain

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/invariant"
	"etcdscope/raft"
)

// violation summarizes how an invariant came to be violated. For a lost write it lists the events after the write;
// otherwise it lists the causes of the violating event.
func (q *explainer) violation() {
	if q.a.Situation.Violation.Name == "" {
		q.a.Situation.Violation = q.s.Violation
	}
	q.a.Situation.Diagnosis = q.r.diagnosis(q.s, &q.a.Situation)
	if x := &q.a.Situation.Diagnosis; x.Cause == RuleDisabled {
		q.add(Fails, RuleOff, Evidence{Text: x.Rule})
	}
	ordered := q.causeCommand(&q.a.Situation.Diagnosis)
	if op := q.lostOp(); op != nil {
		q.clientStatus(op)
		q.since(op)
		if have := q.r.holders(op); have.Len() > 0 {
			q.add(Neutral, RemainingReplicas, Evidence{Value: q.a.Situation.Value, Members: have})
			return
		}
		q.add(Fails, NotInAnyLog, Evidence{Value: q.a.Situation.Value})
		return
	}
	b := &q.a.Situation.Violation
	if b.Kind == invariant.ElectedWithoutQuorum {
		q.fewVotes(b)
		return
	}
	if !q.emptied(b.Member) && !ordered {
		q.causalChain()
	}
}

// rulesOff lists the safety rules that are disabled.
func (q *explainer) rulesOff() {
	c := q.g.View.Config
	if c == nil {
		return
	}
	for _, r := range config.Rules() {
		if r.Safety && slices.Contains(c.Off, r.Name) {
			q.add(Fails, RuleOff, Evidence{Text: r.Name})
		}
	}
}

// causeCommand adds the command that introduced the diagnosed cause x to the evidence, and reports whether it added
// one. A disabled rule is reported as such instead.
func (q *explainer) causeCommand(x *Diagnosis) bool {
	e := q.event(x.Event)
	if e == nil || e.Command() == nil || x.Cause == RuleDisabled {
		return false
	}
	q.add(Fails, CommandIssued, Evidence{Text: e.CommandLine()})
	return true
}

// fewVotes adds evidence that a leader was elected with too few votes: the votes it received and the number that a
// majority requires.
func (q *explainer) fewVotes(b *invariant.Violation) {
	var yes Members
	if m := q.g.Member(b.Member); m != nil && m.Raft.Term == b.Term {
		for _, id := range byArrival(m.Raft.Votes) {
			yes.Add(id)
		}
	}
	q.group(Neutral, GrantedBy, &yes)
	q.add(Fails, VoteCount, Evidence{N: b.N, Quorum: b.Total/2 + 1})
	q.add(Fails, BecameLeader, Evidence{Member: b.Member})
}

// maxSteps is the maximum number of steps in the explanation of a violation.
const maxSteps = 4

// since lists the latest crashes, restarts and elections after a write.
func (q *explainer) since(op *api.Op) {
	var steps []Evidence
	for id := q.began(op.ID) + 1; id <= q.s.Pos; id++ {
		e := q.event(id)
		if e == nil {
			break
		}
		if p := lossStep(e); p.Statement != NoStatement {
			steps = append(steps, p)
		}
	}
	q.a.Evidence = append(q.a.Evidence, steps[max(0, len(steps)-maxSteps+1):]...)
}

// faultStatements maps the changes that can contribute to a lost write to statements.
var faultStatements = map[fault.Kind]Statement{
	fault.Killed: MembersKilled, fault.PowerLost: LostPower, fault.Started: MembersRestarted,
}

// lossStep returns e as a step in the loss of a write, or the zero Evidence if e is irrelevant.
func lossStep(e *event.Event) Evidence {
	for i := range e.Changes {
		p := Evidence{Statement: faultStatements[e.Changes[i].Kind]}
		if p.Statement == NoStatement {
			continue
		}
		for _, id := range e.Changes[i].Members {
			p.Members.Add(id)
		}
		return p
	}
	if slices.ContainsFunc(e.Trace, func(f raft.TraceEvent) bool { return f.Kind == raft.TraceElected }) {
		return Evidence{Statement: BecameLeader, Member: e.Member}
	}
	return Evidence{}
}

// eventStatements maps the kinds of events shown in a causal chain to statements.
var eventStatements = map[event.Kind]Statement{
	event.UserCommand: CommandIssued, event.ClientRequest: RequestSent, event.Handle: MessageReceived,
	event.WALWrite:  WALWritten,
	event.FsyncDone: WALSynced, event.Apply: EntryApplied, event.ClientResponse: ResponseReceived,
}

// causalChain lists the events that led to the violation, oldest first.
func (q *explainer) causalChain() {
	var steps []Evidence
	for e := q.event(q.a.Situation.Event); e != nil && len(steps) < maxSteps; e = q.before(e) {
		if stmt := eventStatements[e.EffectiveKind()]; stmt != NoStatement {
			steps = append(steps, q.eventEvidence(e, stmt))
		}
	}
	if len(steps) > 0 {
		steps[0].Mark = Fails
	}
	slices.Reverse(steps)
	q.a.Evidence = append(q.a.Evidence, steps...)
}

func (q *explainer) eventEvidence(e *event.Event, stmt Statement) Evidence {
	p := Evidence{Statement: stmt, Member: e.Member}
	if o := find(q.g.View, e.Op); o != nil {
		p.Client = o.Client()
	}
	if e.Msg != nil {
		p.Members.Add(e.Msg.From)
	}
	if c := e.Command(); c != nil {
		p.Text = c.Text
	}
	return p
}

// lostOp returns the operation whose write was lost, or nil.
func (q *explainer) lostOp() *api.Op {
	m := &q.a.Situation
	if m.Kind != LostWrite {
		return nil
	}
	for _, o := range slices.Backward(q.g.View.Ops) {
		if o.State != api.OpDone || o.Index == 0 || ValueOf(o) != m.Value || o.Client() != m.Client {
			continue
		}
		if _, lost := q.r.lost(o); lost {
			return o
		}
	}
	return nil
}

// began returns the ID of the command event that started an operation.
func (q *explainer) began(op api.OpID) uint64 {
	for id := q.s.Pos; id > 0; id-- {
		if e := q.event(id); e == nil || e.Kind == event.UserCommand && e.Op == op {
			return id
		}
	}
	return 1
}
