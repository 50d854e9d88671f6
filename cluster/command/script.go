package command

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/control"
	"etcdscope/cluster/locale"
	"etcdscope/cluster/predicate"
)

// Action is a wish that concerns the session rather than the world.
type Action uint8

// The actions of a session.
const (
	None         Action = iota
	Step                // N events forward at the present level of detail
	Back                // N events back
	TickOn              // N ticks forward
	TickBack            // N ticks back
	Next                // to the next story event
	Previous            // to the story event before
	RunFor              // For virtual time, or N ticks when For is 0
	RunUntil            // until Until holds, at most For of virtual time or N ticks (both 0: a default)
	Mark                // name this moment Name (empty: the next free letter); Words is its caption
	Goto                // to the moment in Name, see Call.Target
	Undo                // take back the last command of the world
	Fork                // branch here under Name
	Switch              // go to the branch Name
	DropBranch          // forget the branch Name
	Renew               // start again with another cluster: Other
	Reset               // start again
	Save                // write the session to the file Name
	Load                // read a session from the file Name
	Export              // write the data directory of member N (0: of all) into the directory Name
	BackupStatus        // say what the snapshot file Name holds
	Share               // show the share code of this moment
	Help                // explain the command Name, or list them all
	Branches            // list the branches
	Glossary            // explain the word Name, or list them all; package i18n has the words
	Twin                // run beside it what Other says; Name off ends that; neither explains it
	Follow              // show the way of the write that Name means (empty: of the newest)
	Requests            // show the requests of all clients on one axis
	Serve               // open ports for real programs from number N on (0: the usual ones); Name off closes them

	Note   // Words, for the speaker
	Ask    // the question Words, with Answers
	Show   // the screen Name: the stage or a pane
	Wait   // For of the time of those who watch
	Slower // until the next mark
	Faster // until the next mark
	Expect // Until to hold now
	Repeat // the Lines, N times
)

// Call is one parsed line: either a command of the world or an action of the session.
//
// A duration in ticks cannot be turned into time here, because the length of a tick is the configuration's: it
// stands in N (RunFor, RunUntil, Goto) or in an order's Ticks with For 0 until Resolve is called.
type Call struct {
	Spec    *Spec
	Text    string           // canonical: parsing it again gives the same call
	Command *control.Command // nil: it is an action
	Action  Action
	N       int
	For     clock.Time
	Name    string
	Until   *predicate.Predicate
	Anyway  bool        // RunUntil: it is no error when Until does not come to hold
	Other   *Difference // of a Twin and of Renew

	Words   locale.String   // what people read
	Answers []locale.String // of an Ask
	Lines   []string
}

// Resolve turns what the line gave in ticks into virtual time, with a tick of the configuration
// (Timing.Tick). Text stays as it was typed; calling Resolve twice changes nothing more.
func (c *Call) Resolve(tick clock.Time) {
	switch {
	case c.Command != nil:
		if o, ok := c.Command.Action.(ticking); ok {
			c.Command.Action = o.resolve(tick)
		}
	case c.For == 0 && (c.Action == RunFor || c.Action == RunUntil || c.Action == Goto && isTime(c.Name)):
		c.For, c.N = clock.Time(c.N)*tick, 0
	}
}

// ticking is an order that may name a number of ticks.
type ticking interface {
	resolve(tick clock.Time) control.ClusterAction
}

// Target says where a Goto leads: to a mark, or after an event (mark is "", isEvent), or to a time. Resolve
// must have been called for a time that was given in ticks.
func (c *Call) Target() (mark string, event uint64, isEvent bool, at clock.Time) {
	switch {
	case c.Name != "" && c.Name[0] == '@':
		return "", uint64(c.N), true, 0
	case isTime(c.Name):
		return "", 0, false, c.For
	}
	return c.Name, 0, false, 0
}

// Spec is one command of the language: everything that completion and the reference page need. What it does is said by
// lessons/i18n/manual, by its name.
type Spec struct {
	Name    string
	Aliases []string
	Group   string // time, nodes, network, timers, clients, session
	Usage   string // "put KEY VALUE [--via MEMBER] [--tag NAME]"
	Example string
	Flags   []Flag

	names func() []string // that the first argument may be, where somebody has to look them up; or nil
	parse func(*lineParser) *Call
	words func(api.Body) []string // of a request, behind its name; nil: only the members that are asked
	slots []slot                  // what may stand at each place; the last one repeats
	uncut bool                    // parse cuts the rest of the line into words itself
}
