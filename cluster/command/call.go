package command

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/control"
	"etcdscope/cluster/locale"
	"etcdscope/cluster/predicate"
)

// Action identifies a command that operates on the session rather than on the simulated cluster.
type Action uint8

// Session actions. The comments refer to the fields of Call.
const (
	None           Action = iota
	Step                  // advance N events at the current level of detail
	Back                  // rewind N events
	TickForward           // advance N ticks
	TickBack              // rewind N ticks
	Next                  // advance to the next milestone event
	Previous              // rewind to the previous milestone event
	RunFor                // advance by Duration, or by N ticks if Duration is 0
	RunUntil              // advance until Until holds, for at most Duration or N ticks (both 0: default)
	Mark                  // name the current position Name (empty: next free letter), with caption Message
	Goto                  // jump to a mark, event or time; see Call.Target
	Undo                  // undo the last simulation command
	Fork                  // create the branch Name at this position
	SwitchBranch          // switch to the branch Name
	DropBranch            // delete the branch Name
	Recreate              // start over with the configuration changed by Difference
	Reset                 // start over with the same configuration
	Save                  // write the session to the file Name
	Load                  // read a session from the file Name
	Export                // export the data directory of member N (0: all members) to the directory Name
	SnapshotStatus        // describe the snapshot file Name
	Share                 // print the share code for this position
	Help                  // explain the command Name, or list them all
	Branches              // list the branches
	Glossary              // define the term Name, or list all terms
	Twin                  // start a twin run with Difference; stop it if Name is "off"; else show usage
	Follow                // trace the request Name (empty: the latest write)
	Requests              // show the requests of all clients on a shared time axis
	Serve                 // serve gRPC from port N (0: default ports); stop if Name is "off"

	Note   // add the speaker note Message
	Ask    // ask the audience the question Message, with the choices Answers
	Show   // switch to the view Name
	Wait   // pause playback for Duration of real time
	Slower // slow playback down until the next mark
	Faster // speed playback up until the next mark
	Expect // assert that Until holds
	Repeat // execute Lines N times

	Find           // search for a run that satisfies Query; list the questions if Query is nil
	Break          // set the breakpoint Query; list the breakpoints if Query is nil
	Unbreak        // remove the breakpoint whose number or preset is Name, or "all"
	Counterexample // play the counterexample of the rule Name
	Invariants     // list the invariants
)

// Call is a parsed line: either a simulation command or a session action.
//
// The parser does not know the tick length. A duration given in ticks is therefore stored in N (for RunFor, RunUntil
// and Goto) or in the cluster action's Ticks, with Duration 0, until Resolve is called.
type Call struct {
	Spec         *Spec
	Text         string           // canonical text, which parses to the same call
	Command      *control.Command // nil for a session action
	Action       Action
	N            int
	Duration     clock.Time
	Name         string
	Until        *predicate.Predicate
	AllowTimeout bool        // for RunUntil: reaching the limit is not an error
	Difference   *Difference // for Twin and Recreate
	Query        *Query      // for Find and Break

	Message locale.String   // caption, note or question
	Answers []locale.String // choices for Ask
	Lines   []string
}

// Resolve converts durations given in ticks into virtual time, using the tick length from config.Timing. It does not
// change Text and is idempotent.
func (c *Call) Resolve(tick clock.Time) {
	switch {
	case c.Command != nil:
		if o, ok := c.Command.Action.(tickResolver); ok {
			c.Command.Action = o.resolve(tick)
		}
	case c.Duration == 0 && (c.Action == RunFor || c.Action == RunUntil || c.Action == Goto && isTime(c.Name)):
		c.Duration, c.N = clock.Time(c.N)*tick, 0
	}
}

// tickResolver is implemented by cluster actions whose duration may be given in ticks.
type tickResolver interface {
	resolve(tick clock.Time) control.ClusterAction
}

// Target returns the destination of a Goto: a mark name, an event number (isEvent is true), or a time. If the time was
// given in ticks, Resolve must be called first.
func (c *Call) Target() (mark string, event uint64, isEvent bool, at clock.Time) {
	switch {
	case c.Name != "" && c.Name[0] == '@':
		return "", uint64(c.N), true, 0
	case isTime(c.Name):
		return "", 0, false, c.Duration
	}
	return c.Name, 0, false, 0
}

// Spec describes the syntax of a command for parsing, completion and the reference page. The command's description is
// in the message catalog, keyed by Name; see package lessons/i18n/manual.
type Spec struct {
	Name    string
	Aliases []string
	Group   string // section of the reference page, such as "time" or "network"
	Usage   string // synopsis, such as "put KEY VALUE [flags]"
	Example string
	Flags   []Flag

	names   func() []string // values of the first argument to list in help; may be nil
	parse   func(*lineParser) *Call
	words   func(api.Body) []string // formats a request's arguments; if nil, its endpoints are used
	slots   []slot                  // completions for each argument position; the last one repeats
	rawArgs bool                    // whether parse tokenizes the rest of the line itself
}
