package director

import (
	"errors"
	"fmt"
	"hash/fnv"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/talk"
	"etcdscope/tui"
	"etcdscope/tui/frame"
	"etcdscope/tui/present"
	"etcdscope/tui/record"
	"etcdscope/tui/theme"
)

// tape is a record.Writer that logs captions and hashes frames.
type tape struct {
	strings.Builder
	pictures int
	hash     uint64
	breaks   int // number of the frame at which Show fails, or 0
}

var errFull = errors.New("no space left on device")

func (t *tape) Show(at time.Duration, f *frame.Frame) error {
	if t.pictures++; t.pictures == t.breaks {
		return errFull
	}
	h := fnv.New64a()
	_, err := fmt.Fprint(h, t.hash, at, f.Plain())
	t.hash = h.Sum64()
	return err
}

func (t *tape) Mark(at time.Duration, m record.Caption) error {
	_, err := fmt.Fprintf(t, "%5.1f  %-8s %s\n%16s%s\n",
		at.Seconds(), m.Name, m.Text[i18n.English], "", m.Text[i18n.Chinese])
	return err
}

func (t *tape) End(at time.Duration) error {
	_, err := fmt.Fprintf(t, "%5.1f  the end\n", at.Seconds())
	return err
}

// open creates an App configured as by the record command.
func open(t *testing.T, o tui.Options) *tui.App {
	t.Helper()
	dark, err := theme.Named("dark")
	if err != nil {
		t.Fatal(err)
	}
	o.Theme, o.Lang, o.Sessions.Dir = &dark, i18n.English, t.TempDir()
	m, err := tui.New(o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := m.Close(); err != nil {
			t.Error(err)
		}
	})
	m.Resize(120, 40)
	return m
}

// lesson returns the options that open the named lesson or demo.
func lesson(t *testing.T, name string) tui.Options {
	t.Helper()
	l, ok := lessons.Demo(name)
	if !ok {
		if l, ok = lessons.Find(name); !ok {
			t.Fatalf("there is no lesson %s", name)
		}
	}
	return tui.Options{Lesson: l}
}

// run returns the options that open a session in which the given commands have run.
func run(t *testing.T, lines string) tui.Options {
	t.Helper()
	s, err := session.New(config.Config{Seed: 14}, session.Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.SplitSeq(lines, "\n") {
		if _, err := s.Exec(line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	return tui.Options{Session: s, Title: "run"}
}

// presenter returns a Presenter that drives m through script.
func presenter(t *testing.T, m *tui.App, script string) *present.Presenter {
	t.Helper()
	read, err := talk.Read("a.txt", script)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	p, err := present.Start(m, present.Plan{Talks: []*talk.Talk{read}, Open: func(t *talk.Talk) (*session.Session, error) {
		c, err := t.Config(config.Config{Seed: 14})
		if err != nil {
			return nil, err
		}
		return session.New(c, session.Options{Dir: dir})
	}})
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// TestCaptions prints the timed captions in both languages. The commands are "lesson NAME", "run" with commands as
// input, and "talk" with a script as input.
func TestCaptions(t *testing.T) {
	datadriven.RunTest(t, "testdata/captions", func(t *testing.T, d *datadriven.TestData) string {
		var to tape
		var err error
		switch d.Cmd {
		case "lesson":
			err = New(open(t, lesson(t, d.CmdArgs[0].Key)), i18n.English, &to).Play()
		case "run":
			err = New(open(t, run(t, d.Input)), i18n.English, &to).Play()
		case "talk":
			m := open(t, tui.Options{})
			err = New(m, i18n.English, &to).PlayPresentation(presenter(t, m, d.Input))
		}
		if err != nil {
			t.Fatal(err)
		}
		return to.String()
	})
}

// TestSamePictures checks that two recordings of a demo are identical, frame by frame.
func TestSamePictures(t *testing.T) {
	var tapes [2]tape
	for i := range tapes {
		if err := New(open(t, lesson(t, "two-leaders")), i18n.English, &tapes[i]).Play(); err != nil {
			t.Fatal(err)
		}
	}
	if tapes[0].hash != tapes[1].hash || tapes[0].pictures < 100 {
		t.Fatalf("recordings differ or are too short: %d and %d frames", tapes[0].pictures, tapes[1].pictures)
	}
}

// TestFullDisk checks that the first write error ends the recording and is returned.
func TestFullDisk(t *testing.T) {
	to := tape{breaks: 5}
	err := New(open(t, lesson(t, "two-leaders")), i18n.English, &to).Play()
	if !errors.Is(err, errFull) || to.pictures != 5 {
		t.Fatalf("%v after %d pictures", err, to.pictures)
	}
}
