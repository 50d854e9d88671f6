package lessons

import (
	"cmp"

	"etcdscope/cluster/command/cue"
	"etcdscope/lessons/exercise"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/glossary"
	"etcdscope/raft"
)

// Line is a command, predicate or name together with its position in the lesson file.
type Line struct {
	Text       string
	LineNumber int // line number, from 1
}

// Lesson is a parsed lesson file.
type Lesson struct {
	File          string // file name as given to Parse, used in errors
	ID            string // for example, "election"
	Title         i18n.String
	Subtitle      i18n.String // optional
	TitleLine     int         // line number of the title
	Kind          string      // KindLesson, KindChallenge or KindDemo
	ExerciseType  string      // predominant type of exercise; the variable forms lists the valid values
	Minutes       int
	Prerequisites []Line     // IDs of prerequisite lessons
	NextLesson    string     // for a demo, ID of the lesson that it introduces
	Topics        []Line     // curriculum topic IDs, such as "EL01"
	Clients       i18n.Names // display names of the clients c1, c2, …
	UsesEtcdctl   bool       // whether the lesson is played with etcdctl in another terminal; see terminal.go
	BuiltIn       bool       // whether the lesson is embedded in the program, and therefore trusted
	Scene         Scene
	View          View
	Goal          i18n.String         // learning objective
	End           i18n.String         // closing summary and follow-up question
	InPractice    i18n.String         // the equivalent command, flag or metric in a real etcd
	Terms         []*glossary.Concept // terms that the lesson introduces
	Reading       []Reference
	Exercises     exercise.Topic // generated exercises that the last page offers, or ""
	Steps         []Step
	Review        []Question // questions for spaced repetition
}

// The kinds of lessons.
const (
	KindLesson    = "lesson"
	KindChallenge = "challenge" // a goal without guidance
	KindDemo      = "demo"      // one step that answers the question in its title
)

var (
	kinds = []string{KindLesson, KindChallenge, KindDemo}
	forms = []string{"bet", "detective", "sabotage", "repair", "score", "scheduler"}
)

// Scene is the initial state of the simulation for a lesson or step.
type Scene struct {
	LineNumber    int // line number
	Nodes         int
	Profile       string
	Seed          uint64
	DisabledRules []string // sorted names of the disabled rules
	Leader        raft.ID  // member that is elected first, or 0
	Client        raft.ID  // member that the default client contacts, or 0 for any
	Writes        []Line   // values written by successive presses of the c key, such as "seat=ana"
	Commands      []Line   // commands run after Leader is elected
}

// View selects the views that a lesson displays.
type View struct {
	Focus []string // names of views, as in the show command; the first is shown
	Zoom  string   // a view that takes precedence over Focus, or ""

	Member raft.ID  // member whose internals are shown, or 0 for the leader
	Layers []string // names of the layers to draw, as in cue.Layers; nil for all
}

// Step is one section of a lesson. It consists of a prelude, a question, an action or observation, and an explanation.
type Step struct {
	ID         string
	LineNumber int
	Prelude    []Line // commands run before the learner acts; the "film" block of the file
	Text       i18n.String
	Question   *Question   // question to answer first, or nil
	Do         i18n.String // tells the learner what to press or type
	Choices    []Choice    // actions that the learner can choose repeatedly; replaces Do
	Moves      []Move      // in a puzzle, the kinds of commands that may be used; goes with Do
	Solution   []Line      // commands that reach the goal; played automatically if WatchOnly
	Segments   []Segment   // for a demo, Solution split into narrated segments
	Goal       Goal
	Violates   *ExpectedViolation // invariant that the step violates on purpose, or nil
	Hints      []Hint
	Mistakes   []Mistake
	Assertions []Line      // predicates for the claims in the text; they must hold after Solution
	Explain    i18n.String // shown once the goal is reached
	Note       string      // speaker notes
	Links      []Link
	Pause      bool     // whether the simulation is paused during the step
	Hidden     []string // views, or Headline, hidden until the question is answered
	View       *View    // view from this step on, or nil
	Allow      []Line   // permitted commands; empty permits all
	Deny       []Line   // forbidden commands
	Scene      *Scene   // if not nil, the step starts a new simulation

	Highlights      []Highlight // what the text and the question are about
	HighlightsAfter []Highlight // what the explanation is about; nil keeps Highlights
}

// WatchOnly reports whether the step requires no action from the learner.
func (s *Step) WatchOnly() bool { return s.Do.Empty() && len(s.Choices) == 0 }

// Choice is an action that the learner selects by pressing its letter.
type Choice struct {
	LineNumber int
	Text       i18n.String
	Commands   []Line
}

// ExpectedViolation names an invariant that a step violates, and the disabled rule that allows it, if any.
type ExpectedViolation struct {
	LineNumber      int
	Invariant, Rule string
}

// Question is a multiple-choice or free-text question in a step or in the review.
type Question struct {
	ID         string // ID of the step, or "review-N"
	LineNumber int
	Text       i18n.String
	Options    []Option    // empty for a free-text question
	Answer     i18n.String // expected answer to a free-text question
	Verify     Line        // predicate that confirms the correct answer after the step, if any
}

// Option is one answer to a multiple-choice question.
type Option struct {
	LineNumber int
	Correct    bool
	Text       i18n.String
	Reason     i18n.String
}

// Goal holds the conditions for completing a step.
type Goal struct {
	LineNumber  int
	Conditions  []Line // predicates that must all hold at the same time
	Keep        []Line // predicates that must hold throughout the step
	Never       []Line // predicates that must never hold during the step
	Within      int    // time limit in ticks, or 0 for none (Verify then applies DefaultTicks)
	Budget      int    // maximum number of faults, or of moves in a puzzle; -1 for no limit
	MinCommands int    // fewest commands known to reach the goal, or 0

	Reasons map[int]i18n.String // what to say if a Keep or Never line fails, by line number
}

// HintKind specifies what triggers a hint.
type HintKind uint8

// The kinds of hints, from least to most explicit.
const (
	HintWhen  HintKind = iota + 1 // shown while a predicate holds
	HintAfter                     // shown after a number of commands
	HintShow                      // shown last, on request; it may reveal the solution
)

// Hint is a piece of advice for a step.
type Hint struct {
	LineNumber int
	Kind       HintKind
	When       Line // predicate, for HintWhen
	After      int  // number of commands, for HintAfter
	Text       i18n.String
}

// Mistake is an anticipated wrong solution. Verify checks that it misses the goal and triggers its hint.
type Mistake struct {
	LineNumber int
	Commands   []Line
	Hint       int // index in the step's Hints
}

// Link is a reference for further reading.
type Link struct {
	LineNumber int
	Title      string
	URL        string // may be empty
}

// Headline is the value in Step.Hidden that hides the narration of the step's prelude.
const Headline = "headline"

// Screen returns the name of the view that v displays, as accepted by the show command.
func (v View) Screen() string {
	if v.Zoom == "" && len(v.Focus) > 0 {
		return v.Focus[0]
	}
	return cmp.Or(v.Zoom, cue.Cluster)
}
