package raft_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"etcdscope/cluster/config/rule"
	"etcdscope/raft"
)

// TestInteraction runs the scripts in testdata/interaction. Each line of a command block is one command:
//
//	nodes N [learners=K] [spare=K] [prevote] [checkquorum] [nonoop] [oneentry] [inflight=K] [manual] [lease]
//	        [singleton] [stepdown] [maxsize=B] [inflightbytes=B] [uncommitted=B] [off=RULE]
//	        [eager] (send Ready.Msgs without waiting for the disk)
//	log ID [from=I/T] TERM...   (restart with a log of these terms, after a snapshot at I)
//	campaign ID             tick ID [COUNT]            timer ID TICKS
//	propose ID DATA         read ID NUMBER...
//	deliver [A>B[#NTH]] [COUNT]   drop [A>B[#NTH]]     duplicate A>B[#NTH]   inflight
//	durable ID [COUNT]      apply ID [COUNT]           (with manual only; Readys or entries, default all)
//	crash ID                stabilize [ID...]          lose ID COUNT (remove the last entries from the disk)
//	restart ID [INDEX]      (the state machine has applied up to INDEX)
//	conf ID CHANGE... [implicit|explicit] [v1]         (v4 l5 r1 u2; no change leaves a joint configuration)
//	hold ID                 take ID                    (postpone and take a Ready, so that inputs share it)
//	clone ID                (continue with a clone, which changes to the original must not affect)
//	compact ID [INDEX]      snapshot ID                (at the applied index; compact also takes a snapshot)
//	transfer ID TO          forget ID                  unreachable ID PEER       arrived|failed ID PEER
//	state [ID...]           why-committed ID INDEX     why-leader ID             why-vote ID CANDIDATE [transfer]
//	inject TYPE A>B [term=] [index=] [logterm=] [commit=] [reject] [entries=I/T[/CHANGE],...] [snapshot=I/T] [at=ID]
//	raw-applied ID INDEX    raw-durable ID SEQ         raw-compact ID INDEX      raw-snapshot ID INDEX
//	quiet on|off            ticks N                    (tick all members, delivering all messages each time)
//	expect ID|all FIELD =|<|> VALUE                    mark (reset the message counters)
//	keep A>B (drop all other messages)                 broken (print the violations so far)
//	recover                 (end all faults and check that every member catches up)
//	rule NAME on|off [ID]   (all members by default)
func TestInteraction(t *testing.T) {
	seen := map[*raft.Rule]bool{}
	datadriven.Walk(t, "testdata/interaction", func(t *testing.T, path string) {
		e := newEnv()
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			for _, line := range append([]string{commandLine(d)}, strings.Split(d.Input, "\n")...) {
				if args := strings.Fields(line); len(args) > 0 {
					e.run(args)
				}
			}
			text := e.out.String()
			e.out.Reset()
			return text
		})
		for r := range e.rules {
			seen[r] = true
		}
	})
	for _, s := range switches {
		script := readScenario(t, "switches", s.Name)
		for _, off := range []bool{false, true} {
			for r := range script.play(off).rules {
				seen[r] = true
			}
		}
	}
	for _, r := range raft.AllRules() {
		if !seen[r] {
			t.Errorf("no script shows the rule %s", r.ID)
		}
	}
}

func commandLine(d *datadriven.TestData) string {
	words := []string{d.Cmd}
	for _, arg := range d.CmdArgs {
		words = append(words, arg.String())
	}
	return strings.Join(words, " ")
}

func (e *env) run(args []string) {
	id := numberAt(args, 1, 0)
	switch args[0] {
	case "nodes":
		e.start(args[1:])
	case "deliver", "drop", "duplicate":
		e.link(args)
	case "inflight":
		for _, m := range e.flight {
			e.printf("%v", m)
		}
	case "stabilize":
		e.stabilize(numbers(args[1:]))
	case "state":
		for _, m := range e.members {
			if ids := numbers(args[1:]); len(ids) == 0 || slices.Contains(ids, int(m.cfg.ID)) {
				e.state(m)
			}
		}
	case "inject":
		e.inject(args[1:])
	case "expect":
		e.expect(args[1:])
	case "rule":
		e.setRule(args[1], args[2] == "off", numberAt(args, 3, 0))
	case "broken":
		for _, what := range e.checker.violations {
			e.printf("%s", what)
		}
	case "mark":
		clear(e.counts)
	case "ticks":
		e.ticks(id)
	case "keep":
		e.keep(args[1])
	case "recover":
		e.recover()
	case "quiet":
		e.quiet = args[1] == "on"
	default:
		e.runOn(e.member(id), args)
		e.settleOne(e.member(id))
	}
}

// runOn runs a command that targets one member.
func (e *env) runOn(m *member, args []string) {
	var err error
	number := numberAt(args, 2, 1)
	if m.down && !slices.Contains([]string{"restart", "log", "lose"}, args[0]) {
		return
	}
	switch args[0] {
	case "campaign":
		m.node.Campaign()
	case "tick":
		for range number {
			m.node.Tick()
			e.settle()
		}
	case "timer":
		m.node.SetTimer(number)
	case "transfer":
		err = m.node.TransferLeader(raft.ID(number))
	case "forget":
		m.node.ForgetLeader()
	case "clone":
		m.replaceByClone()
	case "hold", "take":
		m.held = args[0] == "hold"
	case "unreachable":
		m.node.ReportUnreachable(raft.ID(number))
	case "arrived", "failed":
		m.node.ReportSnapshot(raft.ID(number), args[0] == "arrived")
	case "conf":
		err = m.node.ProposeConfChange(parseConf(args[2:]))
	case "propose":
		err = m.node.Propose([]byte(args[2]))
	case "read":
		for _, context := range numbers(args[2:]) {
			e.checker.readBegins(uint64(context))
			err = m.node.ReadIndex(uint64(context))
		}
	case "durable":
		e.durable(m, min(len(m.queue), numberAt(args, 2, len(m.queue))))
	case "apply":
		e.apply(m, numberAt(args, 2, len(m.pending)))
	case "crash":
		e.crash(m)
	case "restart":
		err = e.restart(m, raft.Index(numberAt(args, 2, 0)))
	default:
		err = e.inspect(m, args, number)
	}
	if err != nil {
		e.printf("n%d: %v", m.cfg.ID, err)
	}
}

// inspect runs the query commands and those that simulate a faulty driver.
func (e *env) inspect(m *member, args []string, number int) error {
	v := m.node.View()
	switch args[0] {
	case "log":
		m.disk = diskOfTerms(v.Conf, args[2:])
		return e.restart(m, 0)
	case "why-committed":
		e.printConditions(raft.WhyNotCommitted(&v, raft.Index(number)))
	case "why-leader":
		e.printConditions(raft.WhyNotLeader(&v))
	case "compact", "snapshot":
		m.snapshot()
		if args[0] == "compact" {
			m.node.Compact(min(m.disk.Snapshot.Index, raft.Index(numberAt(args, 2, int(m.at.Index)))))
		}
	case "why-vote":
		last := args[len(args)-1]
		candidate := e.member(number).node.View()
		request := raft.Message{
			Type: raft.MsgVote, From: candidate.ID, To: v.ID, Term: candidate.Term + 1, Transfer: last == "transfer",
			Index: candidate.Last, LogTerm: candidate.LastTerm(),
		}
		if candidate.Role == raft.Candidate {
			request.Term--
		}
		e.printConditions(raft.WhyVoteRejected(&v, request))
	case "lose": // remove the last entries from the disk
		m.disk.Entries = slices.Clip(m.disk.Entries[:len(m.disk.Entries)-number])
	case "raw-compact":
		m.node.Compact(raft.Index(number))
	case "raw-snapshot":
		m.node.OfferSnapshot(raft.SnapshotMeta{Index: raft.Index(number), Term: 1})
	case "raw-applied":
		m.node.Applied(raft.Index(number))
	case "raw-durable":
		m.node.Durable(uint64(number))
	default:
		return fmt.Errorf("unknown command %q", args[0])
	}
	return nil
}

// inject creates a message and delivers it immediately.
func (e *env) inject(args []string) {
	last := len(args) - 1
	if at, found := strings.CutPrefix(args[last], "at="); found {
		_ = e.member(numbers([]string{at})[0]).node.Step(parseMessage(args[:last]))
		e.settle()
		return
	}
	e.flight = append(e.flight, parseMessage(args))
	e.deliver(len(e.flight) - 1)
}

// diskOfTerms returns persisted state whose log has entries of the given terms.
func diskOfTerms(conf raft.ConfState, args []string) raft.Persisted {
	p := raft.Persisted{Snapshot: raft.SnapshotMeta{Conf: conf}}
	if from, found := strings.CutPrefix(args[0], "from="); found {
		index, term, _ := strings.Cut(from, "/")
		n := numbers([]string{index, term})
		p.Snapshot.Index, p.Snapshot.Term = raft.Index(n[0]), raft.Term(n[1])
		args = args[1:]
	}
	for i, t := range numbers(args) {
		p.Entries = append(p.Entries, raft.Entry{Index: p.Snapshot.Index + raft.Index(i+1), Term: raft.Term(t)})
		p.HardState.Term = raft.Term(t)
	}
	return p
}

func (e *env) printConditions(list []raft.ConditionCheck) {
	for _, c := range list {
		e.printf("%v", c)
	}
}

func (e *env) start(args []string) {
	cfg := raft.Config{
		ElectionTick: 10, HeartbeatTick: 1,
		Timeout: func(id raft.ID, term raft.Term) int { return 10 + int(3*uint64(id)+uint64(term))%10 },
	}
	learners, spare := 0, 0
	for _, arg := range args[1:] {
		name, value, _ := strings.Cut(arg, "=")
		number, _ := strconv.Atoi(value)
		switch name {
		case "learners":
			learners = number
		case "spare":
			spare = number
		case "manual":
			e.manual = true
		case "eager":
			e.eager = true
		case "off":
			e.switchRule(&cfg.Rules, value, false)
		default:
			if !option(&cfg, name, number) {
				e.printf("unknown option %q", arg)
			}
		}
	}
	for _, name := range e.off {
		e.switchRule(&cfg.Rules, name, false)
	}
	n := numberAt(args, 0, 0)
	conf := confOf(n-learners-spare, learners)
	for i := range n {
		cfg.ID = raft.ID(i + 1)
		if err := e.add(cfg, raft.Persisted{Snapshot: raft.SnapshotMeta{Conf: conf}}); err != nil {
			e.printf("%v", err)
		}
	}
}

// option sets the named configuration field and reports whether it exists.
func option(cfg *raft.Config, name string, number int) bool {
	switch name {
	case "prevote":
		cfg.PreVote = true
	case "checkquorum":
		cfg.CheckQuorum = true
	case "nonoop":
		cfg.Rules.NoNoop = true
	case "oneentry":
		cfg.OneEntryPerMsg = true
	case "inflight":
		cfg.MaxInflight = number
	case "inflightbytes":
		cfg.MaxInflightBytes = uint64(number)
	case "maxsize":
		cfg.MaxSizePerMsg = uint64(number)
	case "uncommitted":
		cfg.MaxUncommittedSize = uint64(number)
	case "lease":
		cfg.ReadOnly = raft.ReadOnlyLeaseBased
	case "singleton":
		cfg.SingletonReads = true
	case "stepdown":
		cfg.StepDownOnRemoval = true
	default:
		return false
	}
	return true
}

// switchRule enables or disables the named rule.
func (e *env) switchRule(rules *raft.Switches, name string, on bool) {
	if err := rule.Switch(rules, name, on); err != nil {
		e.printf("%v", err)
	}
}

// setRule enables or disables a rule on one member, or on all if id is 0.
func (e *env) setRule(name string, off bool, id int) {
	for _, m := range e.members {
		if id != 0 && m != e.member(id) {
			continue
		}
		e.switchRule(&m.cfg.Rules, name, !off)
		m.node.SetRules(m.cfg.Rules)
	}
	e.settle()
}

// link delivers, drops or duplicates the selected in-flight messages, on one link or on all.
func (e *env) link(args []string) {
	from, to, nth, count := raft.None, raft.None, 0, len(e.flight)
	if len(args) > 1 {
		from, to, nth = parseLink(args[1])
		count = numberAt(args, 2, 1)
		if args[0] == "drop" && nth == 0 {
			count = numberAt(args, 2, len(e.flight))
		}
	}
	for range count {
		at := e.find(from, to, nth)
		if at < 0 {
			return
		}
		switch args[0] {
		case "deliver":
			e.deliver(at)
		case "drop":
			e.flight = slices.Delete(e.flight, at, at+1)
		default:
			e.flight = append(e.flight, e.flight[at])
		}
	}
}

// find returns the position in e.flight of the nth message on a link. Both 0 and 1 select the oldest.
func (e *env) find(from, to raft.ID, nth int) int {
	for at := range e.flight {
		if m := &e.flight[at]; from == raft.None || m.From == from && m.To == to {
			if nth--; nth <= 0 {
				return at
			}
		}
	}
	return -1
}
