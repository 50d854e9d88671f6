package plain

import (
	"bufio"
	"cmp"
	"errors"
	"io"
	"strings"
	"time"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/etcdctl"
	"etcdscope/cluster/event"
	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/fullwidth"
	"etcdscope/tui/twin"
)

// Options say what a talk is about; the zero value begins at the menu.
type Options struct {
	Config       config.Config // of the cluster that the word play makes
	Sessions     session.Options
	Session      *session.Session // begin with this one; the caller closes it
	Twin         *twin.Twin       // that runs beside Session, or nil; the talk closes it
	Lesson       *lessons.Lesson  // begin with this lesson
	Step         string           // at which Lesson begins; "": the first
	Lang         i18n.Lang
	Prompt       bool // a user types: show where
	Progress     *lessons.Progress
	SaveProgress func(*lessons.Progress) error // called when something was learnt; may be nil
	Today        time.Time                     // questions of a lesson come back some days later

	Live    Live   // lets real programs talk to Session; may be nil
	Welcome string // says how they reach it
}

// talk is one conversation.
type talk struct {
	opt      Options
	in       *bufio.Reader
	out      *bufio.Writer
	s        *session.Session // nil: the menu
	owned    bool             // s is closed by the talk
	lesson   *lessons.Player  // nil: free play
	detail   event.Level      // how much is told
	selected raft.ID          // None: words alone mean the leader
	met      bool             // the goal of the step has been announced
	asked    []api.OpRange    // what has no answer yet
	screen   etcdctl.Printer  // what was typed as for etcdctl
	advised  map[int]int      // how often which advice was given
	unsure   int              // how often it was said how to find out about a write without an answer
	twin     *twin.Twin       // a run beside s, or nil
	compared []string         // what was said of both last
	refused  *control.Command // the newest that the twin refused, once that was told
	unlike   string           // by what the run differs from etcd, as it was said last
	breaking string           // the line before, if it would have changed what programs were told
	done     bool
	narrator
}

// longestLine is how much of a line is read, in bytes; commands are shorter.
const longestLine = 64 << 10

// Run talks until in ends or a line says quit. What cannot be done is said in out and is no error; an error means that
// reading, writing or closing failed.
func Run(o Options, in io.Reader, out io.Writer) (err error) {
	if o.Progress == nil {
		o.Progress = &lessons.Progress{}
	}
	t := &talk{opt: o, in: bufio.NewReaderSize(in, longestLine), out: bufio.NewWriter(out), detail: event.LevelSummary}
	t.advised = map[int]int{}
	defer func() {
		if cause := recover(); cause != nil {
			err = errors.Join(session.NewCrash(t.s, cause), t.out.Flush())
		}
	}()
	t.begin()
	err = t.loop()
	return errors.Join(err, t.leave(), t.out.Flush())
}

// begin opens what the options ask for.
func (t *talk) begin() {
	switch {
	case t.opt.Lesson != nil:
		t.startLesson(t.opt.Lesson, t.opt.Step)
	case t.opt.Session != nil:
		t.attach(t.opt.Session, false)
		t.twin = t.opt.Twin
		if t.opt.Live != nil {
			t.print(t.opt.Welcome)
		} else {
			t.open()
		}
		t.beside()
	default:
		t.menu()
	}
}

// loop reads lines and answers them.
func (t *talk) loop() error {
	for !t.done {
		if t.opt.Prompt && t.live() == nil {
			t.out.WriteString("> ")
		}
		if err := cmp.Or(t.listen(), t.out.Flush()); err != nil {
			return err
		}
		line, err := t.readLine()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		t.line(line)
	}
	return nil
}

// readLine returns the next line. Of one that is too long the rest is dropped; the language refuses it anyway.
func (t *talk) readLine() (string, error) {
	part, more, err := t.in.ReadLine()
	line := string(part)
	for more && err == nil {
		_, more, err = t.in.ReadLine()
	}
	if line != "" && errors.Is(err, io.EOF) {
		err = nil
	}
	return line, err
}

// line answers one line.
func (t *talk) line(line string) {
	line = t.narrow(strings.TrimSpace(strings.TrimLeft(strings.TrimSpace(line), ":：")))
	if strings.HasPrefix(line, "#") {
		return
	}
	if t.lesson != nil && t.lessonLine(line) {
		return
	}
	if name, ok := keys[line]; ok && t.s != nil {
		line = name
	}
	name, rest, _ := strings.Cut(line, " ")
	rest = strings.TrimSpace(rest)
	switch {
	case line == "":
	case t.word(name, rest):
	case t.s == nil:
		t.fail("plain.words-without-cluster")
	case t.key(line):
	default:
		t.command(line)
	}
}

// narrow is the line that the user means who types with a Chinese input method.
func (t *talk) narrow(line string) string {
	nodes, leader := config.MaxNodes, uint64(0)
	if t.s != nil {
		nodes, leader = len(t.s.View().Members), t.s.View().LeaderID()
	}
	if line = fullwidth.Line(line, nodes, leader); typedCommand(line) {
		return line
	}
	return fullwidth.Predicate(line) // a key, an answer or a word of this mode
}

func typedCommand(line string) bool {
	name, _, _ := strings.Cut(line, " ")
	return command.IsCommandWord(name)
}

// attach makes a session the one that is talked about.
func (t *talk) attach(s *session.Session, owned bool) {
	known := t.s == s && s.Event(s.Pos()) == t.last // a lesson goes on where it was
	t.s, t.owned, t.selected, t.asked, t.screen = s, owned, raft.None, nil, etcdctl.Printer{}
	if t.detail < event.LevelSummary {
		s.SetDetail(t.detail)
	}
	if !known {
		t.elsewhere()
	}
}

// leave closes what the talk opened.
func (t *talk) leave() error {
	err := t.endTwin()
	switch {
	case t.lesson != nil:
		err = errors.Join(err, t.lesson.Close())
	case t.s != nil && t.owned:
		err = errors.Join(err, t.s.Close())
	}
	t.lesson, t.s, t.owned = nil, nil, false
	return err
}

// print writes one line; it may hold text from outside, so nothing but letters reaches the terminal.
func (t *talk) print(text string) {
	heard := strings.NewReplacer("….", "...", "…", "...", "§", t.pick("plain.section"))
	t.out.WriteString(heard.Replace(frame.SafeLines(text)))
	t.out.WriteByte('\n')
}

// sentence prints what holds text from outside: it stays one line, whatever that text is.
func (t *talk) sentence(text string) { t.print(frame.Safe(text)) }

// pick is an entry of the book in the language of the talk, with its arguments.
func (t *talk) pick(key string, args ...any) string { return i18n.Text(key).With(t.lang(), args...) }

// say prints an entry of the book. With arguments it stays one line, whatever they hold.
func (t *talk) say(key string, args ...any) {
	if text := t.pick(key, args...); len(args) == 0 {
		t.print(text)
	} else {
		t.sentence(text)
	}
}

// lang is the language for package i18n.
func (t *talk) lang() i18n.Lang { return t.opt.Lang }

// fail says what cannot be done.
func (t *talk) fail(key string, args ...any) { t.complain(errors.New(t.pick(key, args...))) }

// complain says what went wrong, if anything did.
func (t *talk) complain(err error) {
	if err != nil {
		t.print(t.pick("plain.error") + i18n.Error(t.lang(), err))
	}
}
