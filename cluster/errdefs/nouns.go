package errdefs

// Noun is the kind of name that an Unknown error failed to find.
type Noun string

// The kinds of names that commands look up.
const (
	Branch       Noun = "branch"
	Breakpoint   Noun = "breakpoint"
	Command      Noun = "command"
	Demo         Noun = "demo"
	Event        Noun = "event"
	Fault        Noun = "fault"
	Field        Noun = "field"
	File         Noun = "file"
	Filter       Noun = "filter"
	Flag         Noun = "flag"
	Function     Noun = "function"
	Invariant    Noun = "invariant"
	Lesson       Noun = "lesson"
	Mark         Noun = "mark"
	Member       Noun = "member"
	MessageKind  Noun = "message-kind"
	Name         Noun = "name"
	Pane         Noun = "pane"
	Property     Noun = "part"     // a property of an object in a predicate
	Preset       Noun = "preset"   // a breakpoint that has a name
	Question     Noun = "question" // a search that has a name
	Profile      Noun = "profile"
	Rule         Noun = "rule"
	Step         Noun = "step"
	Theme        Noun = "theme"
	Format       Noun = "format"
	Write        Noun = "write"
	Value        Noun = "value" // any other choice from a fixed list
	GlossaryTerm Noun = "word"
)
