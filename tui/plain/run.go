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
	"etcdscope/lessons/exercise"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/fullwidth"
	"etcdscope/tui/twin"
)

// Options configures Run. The zero value starts at the menu.
type Options struct {
	Config       config.Config // configuration of the cluster that "play" creates
	Sessions     session.Options
	Session      *session.Session // session to start with, or nil; the caller closes it
	Twin         *twin.Twin       // twin of Session, or nil; Run closes it
	Lesson       *lessons.Lesson  // lesson to start with, or nil
	Step         string           // ID of the step at which Lesson starts; empty for the first
	Drill        *exercise.Drill  // exercises to start with, or nil
	Lang         i18n.Lang
	Prompt       bool // whether to print a prompt, for interactive use
	Progress     *lessons.Progress
	SaveProgress func(*lessons.Progress) error // called when progress changes; may be nil
	Today        time.Time                     // current date, for scheduling review questions

	Live    Live   // serves Session to external clients; may be nil
	Welcome string // message that explains how to connect
}

// repl holds the state of one call to Run.
type repl struct {
	opt         Options
	in          *bufio.Reader
	out         *bufio.Writer
	s           *session.Session // nil in the menu
	owned       bool             // whether the repl must close s
	lesson      *lessons.Player  // nil in free play
	drill       *exercise.Drill  // nil unless exercises are in progress
	drills      uint64           // number of drills started, so that each gets its own seed
	detail      event.Level      // level of detail of the narration
	selected    raft.ID          // default member for shortcuts; raft.None for the leader
	met         bool             // whether the step's goal has been announced
	pending     []api.OpRange    // requests whose results have not been printed
	printer     etcdctl.Printer  // output of etcdctl commands
	advised     map[int]int      // number of times each advice was shown
	readHints   int              // number of times suggestRead printed its advice
	twin        *twin.Twin       // twin of s, or nil
	compared    []string         // latest printed comparison with the twin
	rejected    *control.Command // latest command reported as rejected by the twin
	deviation   string           // latest printed deviation from etcd
	unconfirmed string           // previous command, if it awaits confirmation
	done        bool
	narrator
}

// maxLineLen is the maximum number of bytes read from a line. Valid commands are shorter.
const maxLineLen = 64 << 10

// Run reads commands from in and writes to out until EOF or "quit". Failed commands are reported on out. Run returns an
// error only if reading, writing or closing fails, or after a panic.
func Run(o Options, in io.Reader, out io.Writer) (err error) {
	if o.Progress == nil {
		o.Progress = &lessons.Progress{}
	}
	t := &repl{opt: o, in: bufio.NewReaderSize(in, maxLineLen), out: bufio.NewWriter(out), detail: event.LevelSummary}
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

// begin opens the lesson, session or menu that the options select.
func (t *repl) begin() {
	switch {
	case t.opt.Drill != nil:
		t.startDrill(t.opt.Drill)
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
		t.followTwin()
	default:
		t.menu()
	}
}

// loop reads and handles lines.
func (t *repl) loop() error {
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

// readLine returns the next line. It truncates an overlong line, which the parser rejects anyway.
func (t *repl) readLine() (string, error) {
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

// line handles one line of input.
func (t *repl) line(line string) {
	line = t.narrow(strings.TrimSpace(strings.TrimLeft(strings.TrimSpace(line), ":：")))
	if strings.HasPrefix(line, "#") {
		return
	}
	if t.drill != nil && t.drillLine(line) || t.lesson != nil && t.lessonLine(line) {
		return
	}
	if name, ok := keys[line]; ok && t.s != nil {
		line = name
	}
	name, rest, _ := strings.Cut(line, " ")
	rest = strings.TrimSpace(rest)
	switch {
	case line == "":
	case t.runBuiltin(name, rest):
	case t.s == nil:
		t.fail("plain.words-without-cluster")
	case t.shortcut(line):
	default:
		t.command(line)
	}
}

// narrow normalizes a line typed with a Chinese input method.
func (t *repl) narrow(line string) string {
	nodes, leader := config.MaxNodes, uint64(0)
	if t.s != nil {
		nodes, leader = len(t.s.View().Members), t.s.View().LeaderID()
	}
	if line = fullwidth.NormalizeLine(line, nodes, leader); typedCommand(line) {
		return line
	}
	return fullwidth.NormalizePredicate(line) // a shortcut, an answer or a built-in
}

func typedCommand(line string) bool {
	name, _, _ := strings.Cut(line, " ")
	return command.IsCommandWord(name)
}

// attach makes s the current session.
func (t *repl) attach(s *session.Session, owned bool) {
	// known is true if the same session is attached again at the same event, as when a lesson resumes.
	known := t.s == s && s.Event(s.Pos()) == t.last
	t.s, t.owned, t.selected, t.pending, t.printer = s, owned, raft.None, nil, etcdctl.Printer{}
	if t.detail < event.LevelSummary {
		s.SetDetail(t.detail)
	}
	if !known {
		t.resetNarration()
	}
}

// leave closes the twin, lesson and session that the repl owns.
func (t *repl) leave() error {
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

// print writes text and a newline. text may be untrusted, so control characters are escaped.
func (t *repl) print(text string) {
	heard := strings.NewReplacer("….", "...", "…", "...", "§", t.text("plain.section"))
	t.out.WriteString(heard.Replace(frame.SafeLines(text)))
	t.out.WriteByte('\n')
}

// sentence is like print but also escapes newlines, so that untrusted text stays on one line.
func (t *repl) sentence(text string) { t.print(frame.Safe(text)) }

// text returns the catalog message key, formatted with args.
func (t *repl) text(key string, args ...any) string { return i18n.Text(key).With(t.lang(), args...) }

// say prints the catalog message key. A message with arguments is kept on one line, whatever they contain.
func (t *repl) say(key string, args ...any) {
	if text := t.text(key, args...); len(args) == 0 {
		t.print(text)
	} else {
		t.sentence(text)
	}
}

func (t *repl) lang() i18n.Lang { return t.opt.Lang }

// fail prints the catalog message key as an error.
func (t *repl) fail(key string, args ...any) { t.printError(errors.New(t.text(key, args...))) }

// printError prints err unless it is nil.
func (t *repl) printError(err error) {
	if err != nil {
		t.print(t.text("plain.error") + i18n.Error(t.lang(), err))
	}
}
