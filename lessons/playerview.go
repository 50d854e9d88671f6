package lessons

import (
	"etcdscope/cluster/command/cue"
	"etcdscope/lessons/exercise"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/glossary"
	"etcdscope/raft"
)

// PlayerView is a snapshot of everything needed to render a lesson, in all its languages.
type PlayerView struct {
	ID                        string
	Title                     i18n.String
	Objective                 i18n.String
	Kind                      string
	StepID                    string // ID of the current step, or "" if the lesson is finished
	Step                      int    // number of the current step, from 1; Steps+1 if the lesson is finished
	Steps                     int
	Text                      i18n.String   // text of the step
	Segments                  []SegmentView // narration of a demo
	Do                        i18n.String   // tells the learner what to press or type
	ShellLine                 string        // next etcdctl command in a lesson with ports, or ""
	Choices                   []OptionView  // actions to choose from; replaces Do
	Choice                    i18n.String   // text of the latest choice
	CanUndoChoice             bool          // whether there is a choice to undo
	Question                  *QuestionView
	Goal                      []Condition
	CommandsUsed, MinCommands int           // commands used in this step, and the fewest known to suffice
	GoalMet                   bool          // whether the goal was reached, so that Next succeeds
	Since                     uint64        // ID of the last event before the learner could act in this step
	Failure                   Failure       // why the step can no longer succeed; zero if it still can
	Explain                   i18n.String   // the step's explanation, set once the goal is reached
	Hints                     []i18n.String // hints currently shown
	MoreHints                 int           // number of hints still available on request
	Waiting                   bool          // whether time and commands are blocked until the question is answered
	Pause                     bool          // see Step.Pause
	Hidden                    []string
	Focus                     []string // names of the views to display; see View.Focus
	Zoom                      string
	Client                    raft.ID // see Scene.Client
	Links                     []Link
	Note                      string      // speaker notes
	Violates                  string      // invariant that the step violates on purpose, or ""
	Writes                    []Line      // see Scene.Writes
	Finished                  bool        // whether all steps are complete
	End                       i18n.String // see Lesson.End
	InPractice                i18n.String // see Lesson.InPractice

	NewScene  bool // whether the step starts over with a new cluster
	Subtitle  i18n.String
	Terms     []*glossary.Concept // see Lesson.Terms
	Reading   []Reference
	Exercises exercise.Topic

	Member     raft.ID         // see View.Member
	Layers     []string        // see View.Layers
	QuietRules []string        // disabled rules not to name yet; see Player.Deviation
	Highlights []cue.Highlight // what the text on display is about

	Moves              []Move // see Step.Moves
	BudgetUsed, Budget int    // see Goal.Budget; Budget is 0 if there is none
}

// Condition is one line of the goal.
type Condition struct {
	Source string
	Met    bool // whether the condition currently holds
}

// QuestionView is a question and the learner's answer.
type QuestionView struct {
	ID       string
	Text     i18n.String
	Options  []OptionView // empty for a free-text question
	Answer   string       // option letter or free text; "" if unanswered
	Revealed bool         // whether ShowSolution supplied the answer
	Feedback *Feedback    // nil until the outcome is known
}

// OptionView is an option or choice with the letter that selects it.
type OptionView struct {
	Letter string
	Text   i18n.String
}

// Feedback compares a prediction with the outcome.
type Feedback struct {
	Given          i18n.String
	Expected       i18n.String
	Correct        bool
	Confirmed      bool        // whether the simulation confirmed Expected; false if it diverged from the lesson
	Reason         i18n.String // why the given answer is right or wrong
	ExpectedReason i18n.String // why Expected is correct, if the given answer was wrong
}

// View returns the current state of the lesson.
func (p *Player) View() PlayerView {
	l := p.lesson
	v := PlayerView{
		ID: l.ID, Title: l.Title, Objective: l.Goal, Kind: l.Kind, Step: p.at + 1, Steps: len(l.Steps),
		End: l.End, InPractice: l.InPractice, Subtitle: l.Subtitle, Terms: l.Terms, Reading: l.Reading,
		Exercises: l.Exercises,
		Client:    p.stage().scene.Client, Writes: p.stage().scene.Writes, Finished: p.at == len(l.Steps),
	}
	v.QuietRules = p.quietRules()
	look := p.look()
	v.Focus, v.Zoom, v.Member, v.Layers = look.Focus, look.Zoom, look.Member, look.Layers
	if n := len(l.Steps); p.at == n && n > 0 { // keep the outcome of the last step visible
		v.conclude(&l.Steps[n-1], &p.runs[n-1])
	}
	step, run, _, ok := p.step()
	if !ok {
		return v
	}
	v.conclude(step, run)
	v.StepID, v.Text, v.Do, v.Note = step.ID, step.Text, step.Do, step.Note
	v.Moves, v.BudgetUsed, v.Budget = step.Moves, p.spent(step), max(step.Goal.Budget, 0)
	v.NewScene = step.Scene != nil && p.at > 0
	highlights := step.Highlights
	if run.met && step.HighlightsAfter != nil {
		highlights = step.HighlightsAfter
	}
	for _, h := range highlights {
		v.Highlights = append(v.Highlights, h.Highlight)
	}
	v.ShellLine = p.shellLine(step, run)
	v.Links, v.Pause, v.GoalMet, v.Failure = step.Links, step.Pause, run.met, run.failure
	if v.CanUndoChoice = len(run.chosen) > 0; v.CanUndoChoice {
		v.Choice = run.choice
	}
	v.Waiting, v.CommandsUsed, v.MinCommands = run.waits(step), p.commands()-run.commands, step.Goal.MinCommands
	for i, c := range step.Choices {
		v.Choices = append(v.Choices, OptionView{letter(i), c.Text})
	}
	if run.met {
		v.Explain = step.Explain
	}
	if step.Question != nil {
		v.Question = viewQuestion(step.Question, run.answer, run.met && run.answer != "", run.proved)
		v.Question.Revealed = run.revealed
		if run.answer == "" && !run.met {
			v.Hidden = step.Hidden
		}
	}
	for i, c := range step.Goal.Conditions {
		v.Goal = append(v.Goal, Condition{c.Text, run.conditions[i]})
	}
	for i, h := range step.Hints {
		if run.hinted(step, i) {
			v.Hints = append(v.Hints, h.Text)
		} else if h.Kind != HintWhen {
			v.MoreHints++
		}
	}
	return v
}

// AwaitsChoice reports whether the learner has made a prediction and must now make a choice to test it.
func (v *PlayerView) AwaitsChoice() bool {
	return v.Question != nil && v.Question.Answer != "" && len(v.Choices) > 0 && !v.CanUndoChoice && !v.GoalMet
}

// FellShort reports whether the learner has acted in this step without reaching its goal.
func (v *PlayerView) FellShort() bool {
	return !v.GoalMet && !v.Finished && v.ShellLine == "" && (v.CanUndoChoice || v.CommandsUsed > 0)
}

// Explanations returns the explanations of the completed steps, newest first.
func (p *Player) Explanations() (out []i18n.String) {
	for i := min(p.at, len(p.runs)-1); i >= 0; i-- {
		if text := p.lesson.Steps[i].Explain; p.runs[i].met && !text.Empty() {
			out = append(out, text)
		}
	}
	return out
}

// conclude sets the fields of v that describe the outcome of a step.
func (v *PlayerView) conclude(step *Step, run *stepRun) {
	if v.Since = run.start.event; step.Violates != nil {
		v.Violates = step.Violates.Invariant
	}
	if v.Segments = run.segments; len(v.Segments) > 0 {
		v.Since = v.Segments[len(v.Segments)-1].From
	}
}

// look returns the View in effect at the current step.
func (p *Player) look() View {
	look := p.lesson.View
	for i := range p.lesson.Steps[:min(p.at+1, len(p.lesson.Steps))] {
		if v := p.lesson.Steps[i].View; v != nil {
			look = *v
		}
	}
	return look
}

func viewQuestion(q *Question, answer string, known, proved bool) *QuestionView {
	v := &QuestionView{ID: q.ID, Text: q.Text, Answer: answer}
	for i, o := range q.Options {
		v.Options = append(v.Options, OptionView{letter(i), o.Text})
	}
	if !known {
		return v
	}
	right := q.right()
	v.Feedback = &Feedback{
		Given: q.words(answer), Expected: q.words(right), Correct: q.isRight(answer), Confirmed: proved,
		Reason: q.reason(answer),
	}
	if len(q.Options) == 0 {
		v.Feedback.Expected = q.Answer
	}
	if !v.Feedback.Correct {
		v.Feedback.ExpectedReason = q.reason(right)
	}
	return v
}

// AwaitsText reports whether an unanswered question expects free text.
func (v *PlayerView) AwaitsText() bool {
	return v.Question != nil && v.Question.Answer == "" && len(v.Question.Options) == 0
}

// Screen returns the name of the view that the step displays, as accepted by the show command.
func (v *PlayerView) Screen() string { return View{Focus: v.Focus, Zoom: v.Zoom}.Screen() }
