package fuzz

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/invariant"
	"etcdscope/cluster/session"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
)

// Broken is a promise that a run has broken: of an invariant or of this package.
type Broken struct {
	invariant.Violation
	Story   Run // what led to it, for etcdscope run
	lines   int // as many of the run that was judged
	members int // of the run of the seed
}

// Text is the story of a broken promise as a scenario: all that is no command begins with #.
func (b *Broken) Text(l i18n.Lang) string {
	c := &b.Story.Config
	about := i18n.Text("story.promise").In(l, "promise", i18n.Invariant(l, b.Name)) + "\n" +
		i18n.Text("story.broken").In(l, "how", i18n.Violation(l, &b.Violation)) + "\n"
	if !slices.ContainsFunc(invariant.Names(), func(i invariant.Info) bool { return i.Name == b.Name }) {
		about += i18n.Text("story.of-check").In(l) + "\n"
	}
	from := i18n.Text("story.from")
	if c.Nodes < b.members {
		from = i18n.Text("story.shortened")
	}
	about += from.In(l, "seed", i18n.Number(c.Seed), "from", i18n.Number(b.members), "to", i18n.Number(c.Nodes))
	return "# " + strings.ReplaceAll(about, "\n", "\n# ") + "\n" + b.Story.Text()
}

// Verdict is what a run has shown.
type Verdict struct {
	Seed    uint64
	Broken  []Broken // what nothing excuses
	Excused []Broken
	Tally
}

// broke says whether a run broke a promise.
func (v *Verdict) broke(promise string) bool {
	return slices.ContainsFunc(v.Broken, func(b Broken) bool { return b.Name == promise })
}

// trial is a run that is judged.
type trial struct {
	*harness
	Verdict
	faults // what went wrong in it
	found  int
	now    clock.Time
	middle moment
	waited int    // ticks of the last wait
	told   int    // lines of the run
	want   string // the promise whose end ends the trial; "": it goes on to its end
}

// moment is a place in the history of a run, to be found again.
type moment struct{ pos, events, state uint64 }

// enough is how many events a line may take; most take a thousandth of it.
const enough = 100_000

// judge plays a run to its end, lets all faults stop and lets the cluster recover. It ends early when the promise want
// is broken. dir is where its files may be; "" leaves that to the system.
func (r *Run) judge(dir, want string) (v *Verdict, err error) {
	t := &trial{want: want}
	t.Seed = r.Config.Seed
	if t.harness, err = r.begin(session.Options{Dir: dir, Window: -1}); err != nil {
		return nil, err
	}
	defer func() {
		if p := recover(); p != nil { // inside of an event the session catches it
			t.breaks("panic", invariant.Violation{Breach: invariant.Panicked, Text: fmt.Sprint(p)})
			v = &t.Verdict
		}
		err = errors.Join(err, t.end())
	}()
	t.SetPatience(enough)
	for i, line := range r.Lines {
		if i == len(r.Lines)/2 {
			t.middle = t.here()
		}
		t.told++
		if _ = t.act(line); t.halted() { // what is refused is left out
			return &t.Verdict, nil
		}
	}
	if t.recover(); !t.halted() {
		t.past(dir)
	}
	return &t.Verdict, nil
}

// halted says that there is no use in going on.
func (t *trial) halted() bool {
	endless := slices.ContainsFunc(t.Excused, func(b Broken) bool { return b.Name == "ends" })
	return t.broke("panic") || t.broke("ends") || endless || t.broke(t.want)
}

// breaks takes a broken promise down, and whether something excuses it.
func (t *trial) breaks(promise string, how invariant.Violation) {
	how.Name = promise
	story := Run{t.Config(), slices.Clone(t.done)}
	b := Broken{how, story, t.told, story.Config.Nodes}
	switch {
	case t.excused(promise):
		t.Excused = append(t.Excused, b)
	case !t.broke(promise): // the first time says enough
		t.Broken = append(t.Broken, b)
	}
}

// act carries out a line and looks at what it brought.
func (t *trial) act(line string) error {
	before, pos := t.View(), t.Pos()
	call, err := t.line(line)
	t.violations()
	if err != nil || call == nil {
		return err
	}
	if t.Pos() >= pos+enough {
		t.breaks("ends", invariant.Violation{Breach: invariant.NeverEnds, Text: line, N: enough})
	}
	t.accepted(call)
	t.events(pos, before)
	return nil
}

// violations takes over what the invariants found.
func (t *trial) violations() {
	all := t.Violations()
	for _, v := range all[min(t.found, len(all)):] {
		t.breaks(v.Name, v)
	}
	t.found = len(all)
}

// events looks at what has happened behind an event.
func (t *trial) events(after uint64, before *state.View) {
	for id := after + 1; id <= t.Pos(); id++ {
		e := t.Event(id)
		if e.At < t.now {
			t.breaks("time", invariant.Violation{Breach: invariant.GoesBackInTime, Other: id})
		}
		t.now = e.At
		for i := range e.Changes {
			t.faults.note(&e.Changes[i], t.View())
		}
		t.happened(e, before)
	}
	t.now = t.Now()
}

func (t *harness) here() moment { return at(t.Session) }

func at(s *session.Session) moment { return moment{s.Pos(), s.EventHash(), s.StateHash()} }

// past goes back to the middle of the run and to its end again, and loads what it saves.
func (t *trial) past(dir string) {
	end := t.here()
	for _, m := range []moment{t.middle, end} {
		if err := t.Seek(m.pos); m.events != 0 && (err != nil || t.here() != m) {
			t.breaks("seek", invariant.Violation{Breach: invariant.PastDiffers, Other: m.pos})
			return
		}
	}
	var file bytes.Buffer
	if err := t.Save(&file); err != nil {
		t.breaks("load", invariant.Violation{Breach: invariant.CannotSave, Text: err.Error()})
		return
	}
	s, err := session.Load("the saved run", &file, session.Options{Dir: dir, NoCheck: true})
	if err != nil {
		t.breaks("load", invariant.Violation{Breach: invariant.CannotLoad, Text: err.Error()})
		return
	}
	if found := at(s); found != end {
		t.breaks("load", invariant.Violation{Breach: invariant.LoadsDifferently})
	}
	if err := s.Close(); err != nil {
		t.breaks("load", invariant.Violation{Breach: invariant.CannotLoad, Text: err.Error()})
	}
}
