package lessons

import (
	"cmp"

	"etcdscope/cluster/command/cue"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// Line is one line of a file: a command, a predicate, a name.
type Line struct {
	Text string
	At   int // line number, from 1
}

// Lesson is one parsed file.
type Lesson struct {
	File    string // as given to Parse; stands in errors
	ID      string // "election"
	Title   i18n.String
	TitleAt int    // its line
	Kind    string // one of kinds
	Form    string // one of forms: what the learner is asked to do most
	Minutes int
	Needs   []Line     // IDs of the lessons that come before
	Leads   string     // ID of the lesson that a demo is the beginning of
	Covers  []Line     // rows of the curriculum's inventory, such as "EL01"
	Clients i18n.Names // what the clients are called: c1, c2, …
	Ports   bool       // it is played from another terminal: see terminal.go
	BuiltIn bool       // it comes with the program, and not from a stranger
	Scene   Scene
	View    View
	Goal    i18n.String // what the learner can do afterwards
	End     i18n.String // what the learner can explain now, and the next question
	Work    i18n.String // how one does it with a real etcd: a command, a flag, a metric
	Steps   []Step
	Review  []Question // they come back days later
}

// The kinds of lessons.
const (
	KindLesson    = "lesson"
	KindChallenge = "challenge" // a goal, and no way to it is shown
	KindDemo      = "demo"      // one step that answers the question in its title
)

var (
	kinds = []string{KindLesson, KindChallenge, KindDemo}
	forms = []string{"bet", "detective", "sabotage", "repair", "score", "scheduler"}
)

// Scene is the world in which a lesson, or a step, begins.
type Scene struct {
	At       int // line number
	Nodes    int
	Profile  string
	Seed     uint64
	Off      []string // rules that are switched off, sorted
	Leader   raft.ID  // this member is made leader before the scene begins; 0: none is
	Client   raft.ID  // the member that the client of key c asks; 0 lets the client choose
	Writes   []Line   // what the client of key c writes, in turn: "seat=ana"
	Commands []Line   // carried out after the leader is there
}

// View is what a lesson puts before the learner's eyes.
type View struct {
	Focus []string // names of views, as in the show command; the first is shown
	Zoom  string   // a view that takes precedence over Focus, or ""
}

// Step is one section of a lesson: something happens, a question, an action or a look at what follows, an explanation.
type Step struct {
	ID       string
	At       int
	Film     []Line // commands that are carried out before the learner reads and acts
	Text     i18n.String
	Question *Question   // asked before anything else goes on, or nil
	Do       i18n.String // what to press or type
	Choices  []Choice    // or the actions to choose from, again and again
	Solution []Line      // reaches the goal; a step without Do and Choices plays it
	Story    []Shot      // of a demo: its Solution, in parts that are told
	Goal     Goal
	Breaks   *Broken // the promise that this step is meant to break, or nil
	Hints    []Hint
	Mistakes []Mistake
	Observe  []Line      // predicates on which the text relies, true after the solution
	Explain  i18n.String // shown once the goal is reached
	Note     string      // for the speaker
	Links    []Link
	Pause    bool     // a class stops here: time does not run by itself
	Curtain  []string // panes, or the Headline, that stay covered until the question is answered
	View     *View    // from this step on, or nil
	Allow    []Line   // only these commands may be given; empty: all
	Deny     []Line   // these may not
	Scene    *Scene   // the step begins in a world of its own, or nil
}

// Watched says whether there is nothing to do in the step but to look.
func (s *Step) Watched() bool { return s.Do.Empty() && len(s.Choices) == 0 }

// Choice is something that the learner can do by pressing its letter.
type Choice struct {
	At       int
	Text     i18n.String
	Commands []Line
}

// Broken is a promise that falls because a rule is off.
type Broken struct {
	At            int
	Promise, Rule string
}

// Question is a prediction, an open question or a question of the review.
type Question struct {
	ID      string // of the step, or "review-1"
	At      int
	Text    i18n.String
	Options []Option    // empty: the answer is typed
	Answer  i18n.String // what to type, when there are no options
	Verify  Line        // the predicate that proves the right answer from the state after the step, or empty
}

// Option is one answer to choose.
type Option struct {
	At     int
	Right  bool
	Text   i18n.String
	Reason i18n.String
}

// Goal is what a step wants of the world.
type Goal struct {
	At         int
	Conditions []Line // predicates, all of which must hold at one moment
	Keep       []Line // must hold at every moment of the step
	Never      []Line // must hold at no moment of the step
	Within     int    // ticks; 0: no limit for the learner, DefaultTicks for Verify
	Budget     int    // fault commands; -1: no limit
	Par        int    // the fewest commands that are known to do; 0: not counted
}

// HintKind is what brings a hint up.
type HintKind uint8

// The kinds of hints, from the gentlest to the one that tells the command.
const (
	HintWhen  HintKind = iota + 1 // the state of the world asks for it
	HintAfter                     // many commands were given in vain
	HintShow                      // the learner asks and it is the last one
)

// Hint is help for a step.
type Hint struct {
	At    int
	Kind  HintKind
	When  Line // predicate of HintWhen
	After int  // commands of HintAfter
	Text  i18n.String
}

// Mistake is a wrong way: it must miss the goal and bring up a hint.
type Mistake struct {
	At       int
	Commands []Line
	Hint     int // index in the step's Hints
}

// Link is a source to read on.
type Link struct {
	At    int
	Title string
	URL   string // may be empty
}

// Headline is what a curtain may cover beside panes: the words of the film that leads to the question.
const Headline = "headline"

// Screen returns the name of what v shows, as in the show command.
func (v View) Screen() string {
	if v.Zoom == "" && len(v.Focus) > 0 {
		return v.Focus[0]
	}
	return cmp.Or(v.Zoom, cue.Cluster)
}
