package tui

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/scopetest/effort"
	"etcdscope/tui/frame"
	"etcdscope/tui/playback"
	"etcdscope/tui/view"
)

// langs are the languages of the course.
var langs = []struct {
	name   i18n.Lang
	goesOn string
}{{i18n.English, "go on"}, {i18n.Chinese, "继续"}}

// exampleLesson returns the lesson of docs/lessons.md, with one prediction and one choice.
func exampleLesson(t testing.TB) *lessons.Lesson {
	t.Helper()
	l, err := lessons.Parse("example.md", []byte(lessons.Example()))
	if err != nil {
		t.Fatal(err)
	}
	return l
}

func courseLesson(t testing.TB, id string) *lessons.Lesson {
	t.Helper()
	switch id {
	case "example":
		return exampleLesson(t)
	case "typed": // the first question asks for a typed answer
		l := exampleLesson(t)
		l.Steps[0].Question.Options, l.Steps[0].Question.Answer = nil, i18n.String{i18n.English: "3", i18n.Chinese: "3"}
		return l
	}
	l, ok := lessons.Find(id)
	if !ok {
		t.Fatalf("there is no lesson %s", id)
	}
	return l
}

// want fails unless the screen shows all the words.
func (s *user) want(words ...string) *user {
	s.t.Helper()
	text := s.text()
	for _, w := range words {
		if !strings.Contains(text, w) {
			s.t.Fatalf("%q is not on the screen:\n%s", w, text)
		}
	}
	return s
}

// TestLessonByKeys plays the example with a wrong prediction and a wrong choice.
func TestLessonByKeys(t *testing.T) {
	path := filepath.Join(t.TempDir(), "progress")
	s := open(t, Options{Lesson: exampleLesson(t), ProgressPath: path}, 80, 24)
	s.want("Ana asks for a seat.", "any key skips ahead")
	if strings.Contains(s.text(), "What does she hear?") {
		t.Fatalf("the question disturbs the playback:\n%s", s.text())
	}
	s.press("space").want("What does she hear?", "a  nothing", "b  done")
	s.press("space").pass(time.Second).want("answer the question first")
	s.press("a").want("►  your prediction: nothing").press("space")
	s.want("✗  nothing. Two of three are a majority.", "✓  done. Two of three store it.", "enter  continue")
	s.press("enter").want("Take the majority away.", "a  stop n2", "Moves: 0. It can be done with 1.")
	s.press("b").want("n3 is down anyway.", "Moves: 1.")
	if !s.m.clock.running {
		t.Fatal("time stands still behind an action")
	}
	s.press("a").want("Moves: 2. It can be done with 1", "One member alone cannot commit")
	s.press("R", "a").want("Nobody has done it with fewer")
	s.press("enter").want("Three members bear one failure.", "enter  Leader election")
	saved, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	for _, line := range []string{"lesson dead-member done", `answer dead-member one "a"`, "card dead-member review-1 1"} {
		if !strings.Contains(string(saved), "\n"+line) {
			t.Errorf("the progress file has no line %s:\n%s", line, saved)
		}
	}
}

// TestLessonResumes reopens a lesson at its second step.
func TestLessonResumes(t *testing.T) {
	path := filepath.Join(t.TempDir(), "progress")
	open(t, Options{Lesson: exampleLesson(t), ProgressPath: path}, 80, 24).press("space", "b", "space", "enter")
	open(t, Options{Lesson: exampleLesson(t), ProgressPath: path}, 80, 24).want("Take the majority away.", "■□")
}

// TestDetourIsReported makes a move that cannot reach the goal and checks that the lesson says so after a while.
func TestDetourIsReported(t *testing.T) {
	l := exampleLesson(t)
	l.Steps[1].Solution = l.Steps[1].Mistakes[0].Commands // the lesson then knows no solution
	s := open(t, Options{Lesson: l}, 80, 24).press("space", "b", "space", "enter", "b")
	for range 400 {
		s.pass(100 * time.Millisecond)
	}
	s.want("This does not lead to the goal: u undoes it.")
}

// TestLessonSaysWhy checks that every disabled lesson key says why.
func TestLessonSaysWhy(t *testing.T) {
	s := open(t, Options{Lesson: exampleLesson(t)}, 80, 24).press("space")
	s.press("pgup").want("this is the first step")
	s.press("s", "space").want("✓  done")
	s.press("h").want("this step is done")
	before := s.m.session.Pos()
	s.press("n").want("press enter to continue")
	s.press("enter", "enter").want("not done yet")
	s.press("n").want("you decide what happens next: a-b")
	if s.m.session.Pos() != before {
		t.Error("time jumped while the lesson waited for a choice")
	}
	s.press("h").want("no more hints")
}

// TestTheCourseCanBePlayed plays every lesson, once with every mistake first, and checks that all of its text fits.
func TestTheCourseCanBePlayed(t *testing.T) {
	sizes := [][2]int{{80, 24}, {120, 40}}
	if testing.Short() || effort.Quick() {
		sizes = sizes[:1]
	}
	for _, chapter := range effort.Sample(lessons.Course(), 2) {
		for _, l := range effort.Sample(chapter.Lessons, 9) {
			t.Run(l.ID, func(t *testing.T) {
				t.Parallel()
				for i, lang := range langs {
					for _, size := range sizes {
						o, dir := Options{Lesson: l, Lang: lang.name}, t.TempDir()
						o.Sessions.Files = session.NewFiles(dir, dir) // for a snapshot that is typed
						s := open(t, o, size[0], size[1])
						patient := i == 0 && size[0] == 80
						robot{s, l, i == 0, patient, fmt.Sprintf("%s %s %v", l.ID, lang.name, size)}.play()
					}
				}
			})
		}
	}
}

// robot plays a lesson by its keys.
type robot struct {
	*user
	lesson  *lessons.Lesson
	errs    bool // whether it makes every mistake first
	patient bool // whether it watches every playback to its end
	where   string
}

func (r robot) play() {
	r.t.Helper()
	for i := range r.lesson.Steps {
		step := &r.lesson.Steps[i]
		r.look(step, "film")
		r.skip()
		r.look(step, "asks")
		if step.Question != nil {
			r.answer(step.Question)
			r.look(step, "answered")
			r.skip()
		}
		if r.errs {
			for _, m := range step.Mistakes {
				r.follow(step, m.Commands)
				r.look(step, "erred")
				r.skip()
				r.press("R")
				r.skip()
				if step.Question != nil {
					r.answer(step.Question)
					r.skip()
				}
			}
		}
		r.follow(step, step.Solution)
		r.skip()
		r.look(step, "done")
		if !r.m.lesson().player.View().GoalMet {
			r.t.Fatalf("%s: the solution of %s does not reach its goal:\n%s", r.where, step.ID, r.text())
		}
		if r.m.lesson().usesGRPC() && len(r.m.notices.lines) > 0 { // the first enter closes etcdctl's output
			r.press("enter").want("enter  ")
		}
		r.press("enter")
	}
	if !r.m.lesson().player.View().Finished {
		r.t.Fatalf("%s does not end:\n%s", r.where, r.text())
	}
	r.look(&r.lesson.Steps[0], "end")
}

func (r robot) skip() {
	if r.patient {
		r.watch(maxPlayback)
	}
	if r.m.clock.scripted() {
		r.press("space")
	}
}

// The maximum durations of a lesson's playback and of a demo.
const (
	maxPlayback = 20 * time.Second
	maxDemo     = 35 * time.Second
)

// watch lets a playback finish, and fails if it takes too long.
func (r robot) watch(longest time.Duration) {
	r.t.Helper()
	const look = 100 * time.Millisecond // the pace depends on what was drawn
	for seen := time.Duration(0); r.m.clock.scripted(); seen += look {
		if seen > longest {
			r.t.Errorf("%s: a playback takes longer than %v:\n%s", r.where, longest, r.text())
			return
		}
		r.pass(look).text()
	}
}

// TestDemosAreShort limits the duration of every demo.
func TestDemosAreShort(t *testing.T) {
	for _, group := range lessons.Demos() {
		for _, l := range effort.Sample(group.Lessons, 9) {
			for _, lang := range langs {
				robot{user: open(t, Options{Lesson: l, Lang: lang.name}, 80, 24), where: l.ID}.watch(maxDemo)
			}
		}
	}
}

// TestDemoWithReducedMotion checks that every segment is shown as one still frame.
func TestDemoWithReducedMotion(t *testing.T) {
	l, _ := lessons.Demo("power")
	m := open(t, Options{Lesson: l, ReducedMotion: true}, 80, 24).m
	shown := map[int]uint64{}
	begin := time.Unix(1, 0)
	for now := begin; m.clock.scripted(); now = now.Add(m.clock.frameTime()) {
		if m.tick(now); now.Sub(begin) > maxDemo {
			t.Fatal("the stills take longer than a playback")
		}
		segment, _ := m.DemoSegment()
		if segment == 0 || !m.clock.player.Holding() {
			continue
		}
		if before, ok := shown[segment]; ok && before != m.clock.player.Session().Pos() {
			t.Fatalf("segment %d moves", segment)
		}
		_, seen := m.clock.player.Segment()
		if shown[segment] = m.clock.player.Session().Pos(); shown[segment] != seen.To {
			t.Fatalf("segment %d does not show what it tells", segment)
		}
	}
	if len(shown) != len(l.Narration()) {
		t.Errorf("%d of %d segments were seen", len(shown), len(l.Narration()))
	}
}

// TestLessonChoosesTheView checks that a demo's focus selects the view, and that a curtain hides layers and views.
func TestLessonChoosesTheView(t *testing.T) {
	fig8, _ := lessons.Demo("fig8")
	s := open(t, Options{Lesson: fig8}, 80, 24)
	if s.text(); !s.m.display.onCluster() || !s.m.display.main.in.LargeLogs {
		t.Errorf("Figure 8 is not shown with large logs:\n%s", s.text())
	}
	l := exampleLesson(t)
	l.View.Focus, l.Steps[0].Hidden = []string{"events"}, []string{"keys"}
	s = open(t, Options{Lesson: l}, 80, 24).press("space")
	if got := s.m.display.main.Current(); got != cue.Sequence {
		t.Errorf("the focus events shows the view %s", got)
	}
	if s.press("tab").text(); s.m.display.main.Current() != cue.Clients || s.m.display.main.in.Shows(view.MVCC) {
		t.Errorf("the covered keys can be seen:\n%s", s.text())
	}
	if s.press("b", "space", "shift+tab").text(); s.m.display.main.Current() != cue.Revisions {
		t.Errorf("the keys stay covered after the answer:\n%s", s.text())
	}
}

// answer presses the letter of an option: the wrong one if the robot errs.
func (r robot) answer(q *lessons.Question) {
	for i, o := range q.Options {
		if o.Correct != r.errs {
			r.press(string(rune('a' + i)))
			return
		}
	}
	r.press("enter")
	for _, c := range q.Answer[i18n.English] {
		r.press(string(c))
	}
	r.press("enter")
}

// follow enters the commands of a solution or a mistake.
func (r robot) follow(step *lessons.Step, lines []lessons.Line) {
	if step.WatchOnly() {
		return
	}
	for _, l := range lines {
		r.skip()
		if r.m.lesson().player.View().GoalMet {
			return // time ran on and met the goal
		}
		if option, picks := strings.CutPrefix(l.Text, "pick "); picks {
			r.press(option)
			continue
		}
		r.write(l.Text)
	}
}

// column returns the space of the lesson's text.
func (s *user) column() (r frame.Rect) {
	s.m.SetDriver(&Driver{DrawSidebar: func(_ *frame.Frame, side frame.Rect) { r = side }})
	s.text()
	s.m.SetDriver(nil)
	return r
}

// look fails if the lesson's text does not fit its column.
func (r robot) look(step *lessons.Step, when string) {
	r.t.Helper()
	r.text()
	room := r.column()
	title, n, _ := r.m.lesson().layoutPage(room)
	if r.lesson.Kind != lessons.KindDemo && len(title) > 1 {
		r.t.Errorf("%s: the title of the page has no room in %d columns", r.where, room.W)
	}
	if n.Overflow > 0 {
		r.t.Errorf("%s, step %s %s: %d rows are lost in %d×%d:\n%s",
			r.where, step.ID, when, n.Overflow, room.W, room.H, r.text())
	}
}

// TestTypedAnswerBeforeAChoice checks that letters choose nothing until a typed answer has been given.
func TestTypedAnswerBeforeAChoice(t *testing.T) {
	l := courseLesson(t, "typed")
	l.Steps[0].Choices = l.Steps[1].Choices
	s := open(t, Options{Lesson: l}, 100, 30)
	for range 20 {
		s.press("enter").pass(time.Second)
		if v := s.m.lesson().player.View(); v.Waiting && s.text() != "" {
			s.press("a")
			if s.m.lesson().player.View().CanUndoChoice {
				t.Fatal("a letter chose something before the answer was typed")
			}
			return
		}
	}
	t.Fatal("no question was asked")
}

// TestDemosMove checks that most of a demo's playback shows activity, such as a message in flight or a write to disk.
// Idle heartbeats do not count.
func TestDemosMove(t *testing.T) {
	var moving, total int
	for _, group := range lessons.Demos() {
		for _, l := range effort.Sample(group.Lessons, 9) {
			m := open(t, Options{Lesson: l}, 80, 24).m
			for m.clock.scripted() {
				before := m.clock.player.Now()
				m.Advance(100 * time.Millisecond)
				if total++; m.Playing() && m.clock.player.Now() > before && nearActivity(m.session, &m.clock.player) {
					moving++
				}
			}
		}
	}
	if t.Logf("%d of %d frames move", moving, total); 2*moving < total {
		t.Error("want at least half")
	}
}

// nearActivity reports whether an event other than routine work is at most one network hop ahead of a playback of s.
func nearActivity(s *session.Session, p *playback.Player) bool {
	for id := p.Session().Pos() + 1; id <= s.Pos() && s.Event(id).At <= p.Now()+s.Config().Timing.LinkMax; id++ {
		if s.Event(id).Level >= event.LevelProtocol {
			return true
		}
	}
	return false
}
