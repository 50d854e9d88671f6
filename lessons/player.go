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

// Player runs one lesson and owns its sessions. Callers use the Player's Run, Exec and RunTo rather than the session's,
// so that goals are evaluated at the right times. A Player is not safe for concurrent use.
type Player struct {
	lesson   *Lesson
	program  *program
	options  session.Options
	stages   []*stage
	runs     []stepRun
	at       int // index of the current step; len(runs) when finished
	playback *position

	beforeJump func(*session.Session) // may be nil
}

// stage is a session and the index of the first step that runs in it.
type stage struct {
	from    int
	scene   *Scene
	session *session.Session
}

// position is a point in a session's history, with its simulated time.
type position struct {
	branch string
	event  uint64
	at     clock.Time
}

// New sets up the lesson's scene and enters its first step. It returns Problems if a command does not parse or a
// predicate does not compile.
func New(l *Lesson, o session.Options) (*Player, error) {
	program, problems := compile(l)
	if err := problems.Err(); err != nil {
		return nil, err
	}
	o = o.Split(l.scenes()) // the player keeps the session of every scene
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

// Lesson returns the lesson being played.
func (p *Player) Lesson() *Lesson { return p.lesson }

// Session returns the session of the current step. It changes at each step that has its own scene.
func (p *Player) Session() *session.Session { return p.stage().session }

// step returns the current step with its progress and predicates, or false if the lesson is finished.
func (p *Player) step() (*Step, *stepRun, *stepProgram, bool) {
	if p.at >= len(p.runs) {
		return nil, nil, nil, false
	}
	return &p.lesson.Steps[p.at], &p.runs[p.at], &p.program.steps[p.at], true
}

// stage returns the stage of the current step, or the last one if the lesson is finished.
func (p *Player) stage() *stage {
	found := p.stages[0]
	for _, s := range p.stages {
		if s.from <= p.at {
			found = s
		}
	}
	return found
}

// enter moves to step i. It rewinds a step that has been played before, and otherwise runs its prelude.
func (p *Player) enter(i int) error {
	if i >= len(p.runs) {
		p.at = i
		return nil
	}
	if err := p.openStage(i); err != nil { // on error, such as cancellation, stay at the previous step
		return err
	}
	p.at = i
	run := &p.runs[i]
	if run.begun {
		return p.rewind()
	}
	step, s := &p.lesson.Steps[i], p.Session()
	*run = newStepRun(step)
	run.prelude = p.now()
	if err := p.runPrelude(step.Prelude); err != nil {
		return err
	}
	run.start, run.startAt = p.now(), s.View().At
	run.commands = p.commands()
	run.checked = run.start
	s.SetMark(step.ID, "lesson")
	p.show(run.prelude)
	return p.begin()
}

// runPrelude runs the prelude of a step, ignoring its Allow and Deny lists.
func (p *Player) runPrelude(lines []Line) error {
	for _, l := range lines {
		p.jump()
		if err := runScripted(p.Session(), l.Text, p.Session().Exec); err != nil {
			return Problems{{p.lesson.File, l.LineNumber, i18n.FormatAll(i18n.Text("fix.because"), "why", err)}}
		}
	}
	return nil
}

// show records the event from which TakePlayback starts the next playback, unless one is already recorded.
func (p *Player) show(from position) {
	if p.playback == nil {
		p.playback = &from
	}
}

// TakePlayback returns and clears the start of the events that the lesson's own commands have produced since the last
// call. The UI plays those events back to the learner.
func (p *Player) TakePlayback() (from uint64, ok bool) {
	start := p.playback
	p.playback = nil
	if start == nil || start.event >= p.Session().Pos() || !p.shares(*start) {
		return 0, false
	}
	return start.event, true
}

// openStage creates the session for step i if the step has a scene that is not open yet.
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

// begin resets the command count and evaluates the start of the step. A watch-only step without a question is played
// immediately.
func (p *Player) begin() error {
	s, run, step := p.Session(), &p.runs[p.at], &p.lesson.Steps[p.at]
	s.BeginLessonStep()
	if run.answer != "" {
		s.SetAnswer(step.ID, run.answer)
	}
	if step.WatchOnly() && step.Question == nil && !run.met {
		return p.watch()
	}
	return p.Check()
}

// watch plays the solution of a watch-only step.
func (p *Player) watch() (err error) {
	run, step := &p.runs[p.at], &p.lesson.Steps[p.at]
	p.show(p.now())
	if len(step.Segments) > 0 {
		run.segments, err = p.playSegments(step.Segments)
	} else {
		err = p.runLines(step.Solution)
	}
	run.watched = err == nil
	return errors.Join(err, p.Check())
}

// now returns the current position. The position refers to the branch on which the current event was first recorded,
// because every branch that shares the event descends from that one.
func (p *Player) now() position {
	at, b := p.Session().Pos(), p.branch()
	for branches := p.Session().Branches(); b.Parent != "" && at <= b.ForkAt; {
		b = branches[slices.IndexFunc(branches, func(o session.Branch) bool { return o.Name == b.Parent })]
	}
	return position{b.Name, at, p.Session().Now()}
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

// commands returns the number of simulation commands on the current branch.
func (p *Player) commands() int { return p.branch().Commands }

// travel moves the session to a position. It stays on the current branch if that branch includes the position. If
// commands were issued after the position, travel forks a new branch so that they are not replayed.
func (p *Player) travel(to position) error {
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
	if s.Now() >= to.at { // more events may be due at exactly that time
		return nil
	}
	_, err := s.RunTo(to.at, 0)
	return err
}

// shares reports whether the history of the current branch includes m.
func (p *Player) shares(m position) bool {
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

// rewind returns to the start of the step, keeping its answer and whether its goal was reached.
func (p *Player) rewind() error {
	run := &p.runs[p.at]
	if err := p.travel(run.start); err != nil {
		return err
	}
	run.checked, run.failure = run.start, Failure{}
	return p.begin()
}

// Replay restarts the current step, discarding its answer and progress.
func (p *Player) Replay() error {
	step, run, _, ok := p.step()
	if !ok {
		return nil
	}
	was := *run
	*run = newStepRun(step)
	run.prelude, run.start, run.startAt, run.commands = was.prelude, was.start, was.startAt, was.commands
	p.forgetLater()
	if err := p.travel(run.start); err != nil {
		return err
	}
	p.playback = nil
	p.show(run.prelude)
	return p.rewind()
}

// forgetLater discards the saved state of the steps after the current one, so that they are replayed from wherever the
// current step ends.
func (p *Player) forgetLater() {
	for i := p.at + 1; i < len(p.runs); i++ {
		p.runs[i] = stepRun{}
	}
	p.stages = slices.DeleteFunc(p.stages, func(s *stage) bool {
		later := s.from > p.at
		if later {
			// The session is discarded either way; an error can only concern its temporary files.
			_ = s.session.Close()
		}
		return later
	})
}

// Next moves to the next step, or to the end. It returns false if the goal has not been reached. The next step starts
// at the position where the goal was reached, so that later events do not reveal its answer.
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

// Resume advances to the step with the given ID by playing the solutions of the earlier steps. It does nothing if the
// ID is unknown.
func (p *Player) Resume(id string) error {
	at := slices.IndexFunc(p.lesson.Steps, func(s Step) bool { return s.ID == id })
	for p.at < at {
		if err := p.ShowSolution(); err != nil {
			return err
		}
		if moved, err := p.Next(); err != nil || !moved {
			return err
		}
	}
	return nil
}

// Prev moves to the start of the previous step. It returns false at the first step.
func (p *Player) Prev() (bool, error) {
	if p.at == 0 {
		return false, nil
	}
	return true, p.enter(p.at - 1)
}

// Exec parses and runs one command line, then evaluates the step.
func (p *Player) Exec(line string) (reply.Result, error) {
	s := p.Session()
	call, err := command.Parse(line, len(s.View().Members), s.View().LeaderID())
	if err != nil || call == nil {
		return reply.Result{}, err
	}
	return p.Run(call)
}

// Run runs a parsed command, unless the step forbids it, then evaluates the step.
func (p *Player) Run(c *command.Call) (reply.Result, error) {
	if err := p.mayRun(c); err != nil {
		return reply.Result{}, err
	}
	out, err := runTyped(p.Session(), c)
	return out, errors.Join(err, p.Check()) // a failed command may still have advanced the simulation
}

// runTyped runs a learner's command. Snapshot files stay private, because the lesson dictates their paths.
func runTyped(s *session.Session, c *command.Call) (out reply.Result, err error) {
	if c.Command == nil || command.SnapshotSaveOf(c.Command) == nil && command.RestoreOf(c.Command) == nil {
		return s.Run(c)
	}
	err = s.RunScripted(func() (err error) {
		out, err = s.Run(c)
		return err
	})
	return out, err
}

// mayRun returns an error if the command is not permitted in the current step.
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
	case len(step.Moves) > 0 && c.Command != nil:
		if names := step.moveNames(len(p.Session().View().Members)); !slices.Contains(names, name) {
			return &errdefs.CommandError{Reason: errdefs.OnlyInStep, Alternatives: names}
		}
	case len(step.Moves) == 0 && len(step.Allow) > 0 && !slices.ContainsFunc(step.Allow, named):
		return &errdefs.CommandError{Reason: errdefs.OnlyInStep, Alternatives: texts(step.Allow)}
	case c.Action == command.Undo && !p.mayUndo(run):
		return &errdefs.CommandError{Reason: errdefs.NothingToUndoInStep}
	case slices.Contains(restarts(), c.Action):
		return &errdefs.CommandError{Reason: errdefs.LeavesLesson, Text: name}
	}
	return nil
}

// harmless returns the actions that change neither the simulation nor the position.
func harmless() []command.Action {
	return []command.Action{
		command.Help, command.Glossary, command.Share, command.Save, command.Mark, command.Branches, command.Follow,
		command.Requests, command.Note, command.Ask, command.Show, command.Wait, command.Slower, command.Faster,
		command.Expect, command.Break, command.Unbreak,
	}
}

// restarts returns the actions that would replace the session's history or add a second one.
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

// ShowSolution rewinds the step and plays its solution. It answers the question if the learner has not.
func (p *Player) ShowSolution() error {
	step, run, _, ok := p.step()
	if !ok {
		return nil
	}
	if err := p.rewind(); err != nil {
		return err
	}
	p.playback, run.watched = nil, false
	p.show(p.now())
	if step.Question != nil && run.answer == "" {
		run.revealed = true
		if err := p.Answer(step.Question.right()); err != nil || run.watched {
			return err
		}
	}
	if step.WatchOnly() {
		return p.watch()
	}
	return p.runLines(step.Solution)
}

// ErrNoChoices is returned by Choose if the step offers no choices.
var ErrNoChoices error = localizedError{i18n.Text("lesson-page.nothing-to-choose")}

// Choose runs the step's choice with the given letter.
func (p *Player) Choose(option string) error {
	step, run, _, ok := p.step()
	if !ok || len(step.Choices) == 0 {
		return ErrNoChoices
	}
	for i, c := range step.Choices {
		if letter(i) != option {
			continue
		}
		before, back, met := p.now(), false, run.met
		p.playback = nil
		p.show(before)
		for _, l := range c.Commands {
			if err := p.act(l); err != nil {
				return errors.Join(err, p.travel(before))
			}
			// the choice rewound the session, so playback starts at the new position
			if !back && p.Session().Pos() < before.event {
				p.playback, back = nil, true
				p.show(p.now())
			}
		}
		run.chosen, run.choice = append(run.chosen, before), c.Text
		if run.met && !met { // the next step starts after the whole choice
			run.metAt = p.now()
		}
		return nil
	}
	return &errdefs.CommandError{Reason: errdefs.NoSuchOption, Text: option, Hint: letter(len(step.Choices) - 1)}
}

// UndoChoice reverts the learner's last choice and its effects, and reports whether there was one.
func (p *Player) UndoChoice() (bool, error) {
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

// runLines runs commands from the lesson file, in which "pick a" selects a choice.
func (p *Player) runLines(lines []Line) error {
	for _, l := range lines {
		if option, picks := strings.CutPrefix(l.Text, "pick "); picks {
			if err := p.Choose(option); err != nil {
				return Problems{{p.lesson.File, l.LineNumber, i18n.FormatAll(i18n.Text("fix.because"), "why", err)}}
			}
			continue
		}
		if err := p.act(l); err != nil {
			return Problems{{p.lesson.File, l.LineNumber, i18n.FormatAll(i18n.Text("fix.because"), "why", err)}}
		}
	}
	return nil
}

// act runs one line of a choice or solution. If the line rewinds the session, act forks a new branch so that later
// commands are not replayed.
func (p *Player) act(l Line) error {
	p.jump()
	if err := runScripted(p.Session(), l.Text, p.Exec); err != nil {
		return err
	}
	return p.Session().ForkIfRewound()
}
