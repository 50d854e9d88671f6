package lessons

import (
	"slices"
	"strings"

	"etcdscope/cluster/command"
	"etcdscope/lessons/i18n"
)

// MemberSlot is the placeholder in a Move for a member that the learner picks.
const MemberSlot = "MEMBER"

// Move is a kind of action with which a puzzle may be solved.
type Move struct {
	LineNumber int
	Template   string // a command, in which each MemberSlot stands for a member
	Text       i18n.String
}

// readMoves parses the moves of a puzzle, such as "- cut MEMBER MEMBER | en: … | zh: …".
func (r *reader) readMoves(f fenceBlock) {
	for _, l := range meaningful(f.lines) {
		item, isItem := strings.CutPrefix(l.Text, "- ")
		template, words, _ := strings.Cut(item, "|")
		o := Option{LineNumber: l.LineNumber}
		r.shortOption(&o, "|"+words, nil)
		m := Move{l.LineNumber, strings.TrimSpace(template), o.Reason}
		if !isItem || m.Template == "" || !r.whole(m.Text) {
			r.problem(l.LineNumber, i18n.Text("fix.choice"))
			continue
		}
		r.countCommands([]Line{l})
		r.step.Moves = append(r.step.Moves, m)
	}
}

// parse parses the move with the members n1, n2, … in its slots.
func (m *Move) parse(members int) (*command.Call, error) {
	line := m.Template
	for i := 0; strings.Contains(line, MemberSlot); i++ {
		line = strings.Replace(line, MemberSlot, "n"+i18n.Number(i%members+1), 1)
	}
	return command.Parse(line, members, 1)
}

// moveNames returns the names of the commands that may change the cluster in a puzzle: those of its moves and of its
// allow block.
func (s *Step) moveNames(members int) []string {
	names := texts(s.Allow)
	for i := range s.Moves {
		if call, err := s.Moves[i].parse(members); err == nil && call != nil && !slices.Contains(names, call.Spec.Name) {
			names = append(names, call.Spec.Name)
		}
	}
	return names
}

// moves checks that each move of a puzzle is a valid command.
func (h *verifier) moves(step *Step) {
	for i := range step.Moves {
		if _, err := step.Moves[i].parse(len(h.player.Session().View().Members)); err != nil {
			h.take(err, step.Moves[i].LineNumber)
		}
	}
}

// spent returns how much of the current step's budget is used: every command in a puzzle, and otherwise only faults.
func (p *Player) spent(step *Step) int {
	if len(step.Moves) > 0 {
		return p.commands() - p.runs[p.at].commands
	}
	return p.Session().FaultCount()
}

// AwaitsMove reports whether the step is a puzzle in which the learner can make a move.
func (v *PlayerView) AwaitsMove() bool {
	return len(v.Moves) > 0 && !v.Waiting && !v.GoalMet && !v.Failure.Failed()
}
