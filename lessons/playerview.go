package lessons

import (
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// PlayerView is everything that is drawn of a lesson, as plain values in both languages.
type PlayerView struct {
	ID        string
	Title     i18n.String
	Objective i18n.String
	Kind      string
	StepID    string // "" at the end
	Step      int    // from 1; Steps+1 at the end
	Steps     int
	Text      i18n.String  // what to read
	Story     []ShotView   // of a demo
	Do        i18n.String  // what to press or type
	ShellLine string       // of a lesson with ports: what to type now, or ""
	Choices   []OptionView // or the actions to choose from
	Choice    i18n.String  // what was chosen last
	Chosen    bool         // one was chosen, and can be taken back
	Question  *QuestionView
	Goal      []Condition
	Used, Par int           // commands of the learner in this step, and how few would do; Par 0: not counted
	Met       bool          // the goal was reached; Next goes on
	Since     uint64        // the last event before the learner's part: what the film of the step ended with
	Failure   Failure       // why the step cannot succeed without going back
	Explain   i18n.String   // once the goal is reached
	Hints     []i18n.String // those on the screen
	MoreHints int           // how many the learner may still ask for
	Waiting   bool          // the question comes first: time stands still and commands are refused
	Pause     bool          // a class stops here
	Covered   []string
	Focus     []string // see View
	Zoom      string
	Client    raft.ID // the member that the client of key c asks; 0 lets it choose
	Links     []Link
	Note      string      // for the speaker
	Breaks    string      // the promise that this step is meant to break, or ""
	Writes    []Line      // what the client of key c writes, in turn
	Finished  bool        // every step is done
	End       i18n.String // what can be explained now, and the next question
	Work      i18n.String // how one does it with a real etcd
}

// Condition is one line of the goal.
type Condition struct {
	Source string
	Met    bool // at the present moment
}

// QuestionView is a question with what was answered.
type QuestionView struct {
	ID       string
	Text     i18n.String
	Options  []OptionView // empty: the answer is typed
	Answer   string       // a letter or what was typed; "" is unanswered
	Told     bool         // ShowMe answered it
	Feedback *Feedback    // once the outcome is known
}

// OptionView is an answer to choose.
type OptionView struct {
	Letter string
	Text   i18n.String
}

// Feedback compares a prediction with the outcome.
type Feedback struct {
	Said   i18n.String
	Was    i18n.String
	Right  bool
	Proved bool        // the state of the world proved Was; if not, this run went another way than the lesson's
	Reason i18n.String // why what was said is right or wrong
	Rule   i18n.String // why what was is right, when something else was said
}

// View is the lesson at the present moment.
func (p *Player) View() PlayerView {
	l := p.lesson
	v := PlayerView{
		ID: l.ID, Title: l.Title, Objective: l.Goal, Kind: l.Kind, Step: p.at + 1, Steps: len(l.Steps),
		End: l.End, Work: l.Work,
		Client: p.stage().scene.Client, Writes: p.stage().scene.Writes, Finished: p.at == len(l.Steps),
	}
	look := p.look()
	v.Focus, v.Zoom = look.Focus, look.Zoom
	if n := len(l.Steps); p.at == n && n > 0 { // what the last step led to stays in sight
		v.conclude(&l.Steps[n-1], &p.runs[n-1])
	}
	step, run, _, ok := p.step()
	if !ok {
		return v
	}
	v.conclude(step, run)
	v.StepID, v.Text, v.Do, v.Note = step.ID, step.Text, step.Do, step.Note
	v.ShellLine = p.shellLine(step, run)
	v.Links, v.Pause, v.Met, v.Failure = step.Links, step.Pause, run.met, run.failure
	if v.Chosen = len(run.chosen) > 0; v.Chosen {
		v.Choice = run.choice
	}
	v.Waiting, v.Used, v.Par = run.waits(step), p.commands()-run.commands, step.Goal.Par
	for i, c := range step.Choices {
		v.Choices = append(v.Choices, OptionView{letter(i), c.Text})
	}
	if run.met {
		v.Explain = step.Explain
	}
	if step.Question != nil {
		v.Question = viewQuestion(step.Question, run.answer, run.met && run.answer != "", run.proved)
		v.Question.Told = run.told
		if run.answer == "" && !run.met {
			v.Covered = step.Curtain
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

// TriesBet says whether the learner has bet and now finds out by choosing what happens.
func (v *PlayerView) TriesBet() bool {
	return v.Question != nil && v.Question.Answer != "" && len(v.Choices) > 0 && !v.Chosen && !v.Met
}

// Explained is what the steps have explained so far, the newest first.
func (p *Player) Explained() (out []i18n.String) {
	for i := min(p.at, len(p.runs)-1); i >= 0; i-- {
		if text := p.lesson.Steps[i].Explain; p.runs[i].met && !text.Empty() {
			out = append(out, text)
		}
	}
	return out
}

// conclude says what the outcome of a step is about.
func (v *PlayerView) conclude(step *Step, run *stepRun) {
	if v.Since = run.start.event; step.Breaks != nil {
		v.Breaks = step.Breaks.Promise
	}
	if v.Story = run.story; len(v.Story) > 0 {
		v.Since = v.Story[len(v.Story)-1].From
	}
}

// look is the newest view that the lesson asks for up to the present step.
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
		Said: q.words(answer), Was: q.words(right), Right: q.isRight(answer), Proved: proved, Reason: q.reason(answer),
	}
	if len(q.Options) == 0 {
		v.Feedback.Was = q.Answer
	}
	if !v.Feedback.Right {
		v.Feedback.Rule = q.reason(right)
	}
	return v
}

// Typed says whether the open question wants an answer that is typed.
func (v *PlayerView) Typed() bool {
	return v.Question != nil && v.Question.Answer == "" && len(v.Question.Options) == 0
}

// Screen returns the name of what the step shows, as in the show command.
func (v *PlayerView) Screen() string { return View{v.Focus, v.Zoom}.Screen() }
