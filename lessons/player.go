package lessons

import (
	"errors"
	"slices"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/reply"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
)

// Player leads through one lesson. It owns the sessions in which the lesson happens; its caller uses its Run, Exec and
// RunTo instead of the session's, so that goals are judged at the right moments. It is not safe for concurrent use.
type Player struct {
	lesson  *Lesson
	program *program
	options session.Options
	stages  []*stage
	runs    []stepRun
	at      int // index of the step; len(runs) is the end
	reel    *moment

	beforeJump func(*session.Session) // may be nil
}

// stage is a world, and the first step that happens in it.
type stage struct {
	from    int
	scene   *Scene
	session *session.Session
}

// moment is a place in a session's history, and the time that has passed there.
type moment struct {
	branch string
	event  uint64
	at     clock.Time
}

// New builds the world of the lesson's scene and enters its first step. A lesson with a command that does not
// parse or a predicate that does not compile is refused with Problems.
func New(l *Lesson, o session.Options) (*Player, error) {
	program, problems := compile(l)
	if err := problems.Err(); err != nil {
		return nil, err
	}
	p := &Player{lesson: l, program: program, options: o, runs: make([]stepRun, len(l.Steps))}
	if err := p.enter(0); err != nil {
		return nil, errors.Join(err, p.Close())
	}
	return p, nil
}

// Close releases the sessions.
func (p *Player) Close() error {
	var errs []error
	for _, s := range p.stages {
		errs = append(errs, s.session.Close())
	}
	p.stages = nil
	return errors.Join(errs...)
}

// Lesson is the lesson being played.
func (p *Player) Lesson() *Lesson { return p.lesson }

// Session is the world of the present step. A step with a scene of its own has another one than the step before.
func (p *Player) Session() *session.Session { return p.stage().session }

// step is the present step with its run and its program, or false at the end.
func (p *Player) step() (*Step, *stepRun, *stepProgram, bool) {
	if p.at >= len(p.runs) {
		return nil, nil, nil, false
	}
	return &p.lesson.Steps[p.at], &p.runs[p.at], &p.program.steps[p.at], true
}

// stage is the world of the present step; the end keeps the last one.
func (p *Player) stage() *stage {
	found := p.stages[0]
	for _, s := range p.stages {
		if s.from <= p.at {
			found = s
		}
	}
	return found
}

// enter goes to step i: to its start if it was played before, else its film begins at the present moment.
func (p *Player) enter(i int) error {
	if i >= len(p.runs) {
		p.at = i
		return nil
	}
	if err := p.openStage(i); err != nil { // as when the user quits meanwhile: the step before stays
		return err
	}
	p.at = i
	run := &p.runs[i]
	if run.begun {
		return p.rewind()
	}
	step, s := &p.lesson.Steps[i], p.Session()
	*run = newStepRun(step)
	run.film = p.now()
	if err := p.project(step.Film); err != nil {
		return err
	}
	run.start, run.startAt = p.now(), s.View().At
	run.commands = p.commands()
	run.checked = run.start
	s.SetMark(step.ID, "lesson")
	p.show(run.film)
	return p.begin()
}

// project carries out the film of a step, whatever the learner may do in it.
func (p *Player) project(film []Line) error {
	for _, l := range film {
		p.jump()
		if err := carry(p.Session(), l.Text, p.Session().Exec); err != nil {
			return Problems{{p.lesson.File, l.At, i18n.FormatAll(i18n.Text("fix.because"), "why", err)}}
		}
	}
	return nil
}

// show keeps from where on the lesson itself has let time pass.
func (p *Player) show(from moment) {
	if p.reel == nil {
		p.reel = &from
	}
}

// Film says from which event on the lesson itself has let time pass since the last call: the screen plays that to the
// learner.
func (p *Player) Film() (from uint64, ok bool) {
	reel := p.reel
	p.reel = nil
	if reel == nil || reel.event >= p.Session().Pos() || !p.shares(*reel) {
		return 0, false
	}
	return reel.event, true
}

// openStage makes the world in which step i happens, once.
func (p *Player) openStage(i int) error {
	scene := p.lesson.Steps[i].Scene
	if i == 0 && scene == nil {
		scene = &p.lesson.Scene
	}
	if scene == nil || slices.ContainsFunc(p.stages, func(s *stage) bool { return s.from == i }) {
		return nil
	}
	s, at, err := openScene(scene, p.options)
	if err != nil {
		return Problems{{p.lesson.File, at, i18n.FormatAll(i18n.Text("fix.scene"), "why", err)}}
	}
	p.stages = append(p.stages, &stage{i, scene, s})
	return nil
}

// begin counts the learner's commands anew and judges the start of the step. A step that asks nothing and wants
// nothing goes on by itself.
func (p *Player) begin() error {
	s, run, step := p.Session(), &p.runs[p.at], &p.lesson.Steps[p.at]
	s.BeginStep()
	if run.answer != "" {
		s.SetAnswer(step.ID, run.answer)
	}
	if step.Watched() && step.Question == nil && !run.met {
		return p.watch()
	}
	return p.Check()
}

// watch plays the solution of the step to a learner who only looks.
func (p *Player) watch() (err error) {
	run, step := &p.runs[p.at], &p.lesson.Steps[p.at]
	p.show(p.now())
	if len(step.Story) > 0 {
		run.story, err = p.tell(step.Story)
	} else {
		err = p.carryOut(step.Solution)
	}
	run.watched = err == nil
	return errors.Join(err, p.Check())
}

// now is the present moment. It names the branch on which its event happened: others that share the event come from
// there, too.
func (p *Player) now() moment {
	at, b := p.Session().Pos(), p.branch()
	for branches := p.Session().Branches(); b.Parent != "" && at <= b.ForkAt; {
		b = branches[slices.IndexFunc(branches, func(o session.Branch) bool { return o.Name == b.Parent })]
	}
	return moment{b.Name, at, p.Session().Now()}
}

func (p *Player) branch() session.Branch {
	branches := p.Session().Branches()
	for _, b := range branches {
		if b.Current {
			return b
		}
	}
	return session.Branch{}
}

// commands is how many commands of the world lie behind the present branch.
func (p *Player) commands() int { return p.branch().Commands }

// travel goes to a moment. The present branch is kept where it shares that moment, unless commands were given
// after it: running on would give them again.
func (p *Player) travel(to moment) error {
	p.jump()
	s := p.Session()
	if !p.shares(to) {
		if err := s.Switch(to.branch); err != nil {
			return err
		}
	}
	if err := s.Seek(to.event); err != nil {
		return err
	}
	if err := s.ForkIfRewound(); err != nil {
		return err
	}
	if s.Now() >= to.at { // more may happen at the very time of that event
		return nil
	}
	_, err := s.RunTo(to.at, 0)
	return err
}

// shares says whether the present branch has the same history as m's up to m.
func (p *Player) shares(m moment) bool {
	branches := p.Session().Branches()
	name := p.branch().Name
	for range branches {
		if name == m.branch {
			return true
		}
		i := slices.IndexFunc(branches, func(b session.Branch) bool { return b.Name == name })
		if i < 0 || branches[i].ForkAt < m.event {
			return false
		}
		name = branches[i].Parent
	}
	return false
}

// rewind goes to the start of the step; what was reached and answered stays.
func (p *Player) rewind() error {
	run := &p.runs[p.at]
	if err := p.travel(run.start); err != nil {
		return err
	}
	run.checked, run.failure = run.start, Failure{}
	return p.begin()
}

// Replay goes back to the start of the step and forgets what was answered and reached in it.
func (p *Player) Replay() error {
	step, run, _, ok := p.step()
	if !ok {
		return nil
	}
	was := *run
	*run = newStepRun(step)
	run.film, run.start, run.startAt, run.commands = was.film, was.start, was.startAt, was.commands
	p.forgetLater()
	if err := p.travel(run.start); err != nil {
		return err
	}
	p.reel = nil
	p.show(run.film)
	return p.rewind()
}

// forgetLater makes later steps begin where this one will end.
func (p *Player) forgetLater() {
	for i := p.at + 1; i < len(p.runs); i++ {
		p.runs[i] = stepRun{}
	}
	p.stages = slices.DeleteFunc(p.stages, func(s *stage) bool {
		later := s.from > p.at
		if later {
			// The world is gone either way; an error here would say that its private files are gone too.
			_ = s.session.Close()
		}
		return later
	})
}

// Next goes to the next step, or to the end. It stays, and says false, while the goal is not reached. The next step
// begins at the moment at which the goal was reached, so that nothing is given away.
func (p *Player) Next() (bool, error) {
	_, run, _, ok := p.step()
	if !ok || !run.met {
		return false, nil
	}
	if err := p.leaveStep(run); err != nil {
		return false, err
	}
	return true, p.enter(p.at + 1)
}

// Resume goes on at the step with this ID, as if those before it had been done. An unknown one is the first.
func (p *Player) Resume(id string) error {
	at := slices.IndexFunc(p.lesson.Steps, func(s Step) bool { return s.ID == id })
	for p.at < at {
		if err := p.ShowMe(); err != nil {
			return err
		}
		if moved, err := p.Next(); err != nil || !moved {
			return err
		}
	}
	return nil
}

// Prev goes to the start of the step before.
func (p *Player) Prev() (bool, error) {
	if p.at == 0 {
		return false, nil
	}
	return true, p.enter(p.at - 1)
}

// Exec carries out one typed line and judges the step.
func (p *Player) Exec(line string) (reply.Result, error) {
	s := p.Session()
	call, err := command.Parse(line, len(s.View().Members), s.View().LeaderID())
	if err != nil || call == nil {
		return reply.Result{}, err
	}
	return p.Run(call)
}

// Run carries out a parsed line, unless the step forbids it, and judges the step.
func (p *Player) Run(c *command.Call) (reply.Result, error) {
	if err := p.mayRun(c); err != nil {
		return reply.Result{}, err
	}
	s := p.Session()
	out, err := s.Run(c)
	return out, errors.Join(err, p.Check()) // the world may have moved before it failed
}

// mayRun says why a command may not be given in this step.
func (p *Player) mayRun(c *command.Call) error {
	step, run, _, ok := p.step()
	if !ok {
		return nil
	}
	name := c.Spec.Name
	named := func(l Line) bool {
		spec, found := command.Lookup(l.Text)
		return found && spec.Name == name
	}
	moves := c.Command != nil || !slices.Contains(harmless(), c.Action)
	switch {
	case !moves:
		return nil
	case run.waits(step):
		return ErrUnanswered
	case slices.ContainsFunc(step.Deny, named):
		return &errdefs.CommandError{Reason: errdefs.NotInStep, Text: name}
	case len(step.Allow) > 0 && !slices.ContainsFunc(step.Allow, named):
		return &errdefs.CommandError{Reason: errdefs.OnlyInStep, Known: texts(step.Allow)}
	case c.Action == command.Undo && !p.mayUndo(run):
		return &errdefs.CommandError{Reason: errdefs.NothingToUndoInStep}
	case slices.Contains(restarts(), c.Action):
		return &errdefs.CommandError{Reason: errdefs.LeavesLesson, Text: name}
	}
	return nil
}

// harmless lists the actions that change neither the world nor the moment.
func harmless() []command.Action {
	return []command.Action{
		command.Help, command.Glossary, command.Share, command.Save, command.Mark, command.Branches, command.Follow,
		command.Requests, command.Note, command.Ask, command.Show, command.Wait, command.Slower, command.Faster,
		command.Expect,
	}
}

// restarts lists the actions that would replace the session's history, or put another one beside it.
func restarts() []command.Action {
	return []command.Action{command.Recreate, command.Reset, command.Load, command.Twin, command.Repeat}
}

func texts(lines []Line) []string {
	texts := make([]string, len(lines))
	for i, l := range lines {
		texts[i] = l.Text
	}
	return texts
}

// ShowMe goes to the start of the step and carries out its solution. It answers what was not answered.
func (p *Player) ShowMe() error {
	step, run, _, ok := p.step()
	if !ok {
		return nil
	}
	if err := p.rewind(); err != nil {
		return err
	}
	p.reel, run.watched = nil, false
	p.show(p.now())
	if step.Question != nil && run.answer == "" {
		run.told = true
		if err := p.Answer(step.Question.right()); err != nil || run.watched {
			return err
		}
	}
	if step.Watched() {
		return p.watch()
	}
	return p.carryOut(step.Solution)
}

// Choose does one of the things that the step offers, by its letter.
func (p *Player) Choose(option string) error {
	step, run, _, ok := p.step()
	if !ok || len(step.Choices) == 0 {
		return &errdefs.CommandError{Reason: errdefs.NothingToUndoInStep}
	}
	for i, c := range step.Choices {
		if letter(i) != option {
			continue
		}
		before, back, met := p.now(), false, run.met
		p.reel = nil
		p.show(before)
		for _, l := range c.Commands {
			if err := p.act(l); err != nil {
				return errors.Join(err, p.travel(before))
			}
			if !back && p.Session().Pos() < before.event { // it begins with a way back: an experiment of its own
				p.reel, back = nil, true
				p.show(p.now())
			}
		}
		run.chosen, run.choice = append(run.chosen, before), c.Text
		if run.met && !met { // the next step goes on from what is seen then
			run.metAt = p.now()
		}
		return nil
	}
	return &errdefs.CommandError{Reason: errdefs.NoSuchOption, Text: option, Hint: letter(len(step.Choices) - 1)}
}

// TakeBack undoes the learner's last choice with all that came of it, and says whether there was one.
func (p *Player) TakeBack() (bool, error) {
	_, run, _, ok := p.step()
	if !ok || len(run.chosen) == 0 {
		return false, nil
	}
	before := run.chosen[len(run.chosen)-1]
	run.chosen = run.chosen[:len(run.chosen)-1]
	if err := p.travel(before); err != nil {
		return true, err
	}
	run.checked, run.met = before, run.met && p.shares(run.metAt) && run.metAt.event <= before.event
	return true, p.Check()
}

// carryOut gives the commands of the lesson itself; "pick a" is the learner's choice.
func (p *Player) carryOut(lines []Line) error {
	for _, l := range lines {
		if option, picks := strings.CutPrefix(l.Text, "pick "); picks {
			if err := p.Choose(option); err != nil {
				return Problems{{p.lesson.File, l.At, i18n.FormatAll(i18n.Text("fix.because"), "why", err)}}
			}
			continue
		}
		if err := p.act(l); err != nil {
			return Problems{{p.lesson.File, l.At, i18n.FormatAll(i18n.Text("fix.because"), "why", err)}}
		}
	}
	return nil
}

// act carries out one line of a choice or a solution. Where it leads back, what was tried from there does not happen
// again.
func (p *Player) act(l Line) error {
	p.jump()
	if err := carry(p.Session(), l.Text, p.Exec); err != nil {
		return err
	}
	return p.Session().ForkIfRewound()
}
