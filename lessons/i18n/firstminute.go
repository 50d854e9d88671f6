package i18n

import (
	"strings"

	"etcdscope/raft"
)

// Step is a part of the first minute.
type Step uint8

// The steps, in their order.
const (
	StepLeads  Step = iota // there is a leader, and it can be killed
	StepDown               // it is down: which member takes over?
	StepRace               // the timers race
	StepVotes              // the first asks for votes
	StepWon                // it leads; the bet was another
	StepRight              // it leads, as was bet
	StepWhy                // its votes
	StepCut                // the network is cut in two
	StepFlies              // a write on the wrong side flies
	StepStuck              // it has too few copies
	StepOthers             // the other side has an election
	StepSecond             // another client writes there
	StepSafe               // that write is committed
	StepBoth               // two leaders, two values
	StepWhole              // the members reach each other again
	StepMends              // the old leader hears of the new one
	StepStays              // the lonely value is dropped
	StepWaits              // its client still waits
	StepTold               // and hears nothing
	StepEnd                // what to take home
	steps
)

// minute are the headlines and sentences of the steps, and minuteKeys say what the offered key does.
var (
	minuteKeys = Each("minute.*.key", steps)
)

// Cast are the members that a step of the first minute names.
type Cast struct{ Who, Other, Bet raft.ID }

// Minute says a step of the first minute, and what its key does.
func Minute(l Lang, s Step, c Cast) (w Narration, key string) {
	say := template(l, "minute."+s.String())
	fill := strings.NewReplacer("{who}", Member(c.Who), "{other}", Member(c.Other), "{bet}", Member(c.Bet))
	w = Narration{Name: fill.Replace(say.Name), Headline: say.Headline, Text: fill.Replace(say.Text)}
	return w, fill.Replace(minuteKeys[s][l])
}
