package exercise

import "time"

// SeedAt returns a seed for a drill that starts at the given time. It is short enough to write down.
func SeedAt(t time.Time) uint64 { return uint64(t.UnixMilli()) % 1_000_000 }

// Drill is an endless sequence of exercises and the learner's position in it. Every case of the topic occurs once, in
// random order, before any is repeated.
type Drill struct {
	Seed     uint64
	Topic    Topic
	Number   int // of the current exercise, starting at 1
	Exercise *Exercise

	Answered, Correct int // number of answers so far, and of correct ones

	questions []Question // the remaining ones, beginning with the current
	given     int        // option chosen for the current question, or -1
}

// NewDrill returns a drill at its first question.
func NewDrill(seed uint64, topic Topic) (*Drill, error) {
	d := &Drill{Seed: seed, Topic: topic}
	return d, d.nextExercise()
}

// Question returns the current question.
func (d *Drill) Question() Question { return d.questions[0] }

// Given returns the option that the learner chose for the current question, or false if it is still open.
func (d *Drill) Given() (option int, ok bool) { return d.given, d.given >= 0 }

// Answer chooses an option of the current question. It reports whether the question was open and has that option.
func (d *Drill) Answer(option int) bool {
	q := d.Question()
	if d.given >= 0 || option < 0 || option >= len(q.Options) {
		return false
	}
	d.given = option
	if d.Answered++; option == q.Correct {
		d.Correct++
	}
	return true
}

// Next moves to the next question or exercise. It does nothing while the current question is open.
func (d *Drill) Next() error {
	switch {
	case d.given < 0:
		return nil
	case len(d.questions) == 1:
		return d.nextExercise()
	}
	d.questions, d.given = d.questions[1:], -1
	return nil
}

func (d *Drill) nextExercise() error {
	cases := d.Topic.cases()
	random := dice(d.Seed, uint64(d.Number/len(cases)), 0)
	for i := range cases {
		j := random(i + 1)
		cases[i], cases[j] = cases[j], cases[i]
	}
	e, err := find(d.Seed, d.Number, cases[d.Number%len(cases)])
	if err != nil {
		return err
	}
	d.Number++
	d.Exercise, d.questions, d.given = e, e.Questions(), -1
	return nil
}
