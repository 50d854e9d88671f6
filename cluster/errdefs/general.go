package errdefs

import "etcdscope/cluster/suggest"

// The general reasons: what is wrong with a word of the input, and what to write instead.
const (
	Unknown           Reason = "unknown"        // no What is called Text; Write lists them if Known does not
	Missing           Reason = "missing"        // something, as Write shows
	InvalidArgument   Reason = "misfit"         // Text cannot stand where it does; Write can
	ReversedRange     Reason = "backwards"      // the range Text; Write is the other way round
	TooManyArguments  Reason = "too-many-words" // the first of them is Text
	MutuallyExclusive Reason = "apart"          // Text and Write exclude each other
	RequiresOther     Reason = "together"       // Text needs Write
	BadNumber         Reason = "bad-number"     // Text is none from N to Of
	BadName           Reason = "bad-name"
	NotADuration      Reason = "no-duration"
	TooLong           Reason = "too-long" // N bytes of at most Of
	Duplicate         Reason = "named-twice"
	LeaderUnknown     Reason = "nobody-leads"

	UnterminatedQuote Reason = "open-quote"
	BadEscape         Reason = "bad-escape" // Text begins with a backslash
	BadCharacter      Reason = "bad-sign"   // a character that cannot be typed

	BadPredicate  Reason = "no-predicate" // because of Why
	NotBoolean    Reason = "not-true-or-false"
	NotComparable Reason = "no-comparison" // between values of two kinds
	TooComplex    Reason = "too-complex"
)

// Noun is what a word should have named.
type Noun string

// The things that have names.
const (
	Branch       Noun = "branch"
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
	Part         Noun = "part" // of an object
	Profile      Noun = "profile"
	Rule         Noun = "rule"
	Step         Noun = "step"
	Theme        Noun = "theme"
	Format       Noun = "format"
	Write        Noun = "write"
	Value        Noun = "value" // any other word of a closed list
	GlossaryTerm Noun = "word"  // of the glossary
)

// NoSuch refuses a word that is not in a list, and names the one that was probably meant.
func NoSuch(what Noun, word string, known []string) *CommandError {
	return &CommandError{Reason: Unknown, Noun: what, Text: word, Known: known, Suggestion: suggest.Word(word, known)}
}
