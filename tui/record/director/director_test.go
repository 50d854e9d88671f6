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

// tape writes down what a recording is told.
type tape struct {
	strings.Builder
	pictures int
	hash     uint64
	breaks   int // the picture with which the disk is full; 0: never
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
	_, err := fmt.Fprintf(t, "%5.1f  %-8s %s\n%16s%s\n", at.Seconds(), m.Name, m.Text[i18n.English], "", m.Text[i18n.Chinese])
	return err
}

func (t *tape) End(at time.Duration) error {
	_, err := fmt.Fprintf(t, "%5.1f  the end\n", at.Seconds())
	return err
}

// open opens a program as record does.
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

// lesson finds a lesson or a demo.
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

// run is a session in which the lines have happened.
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

// presenter leads a program through a script.
func presenter(t *testing.T, m *tui.App, script string) *present.Presenter {
	t.Helper()
	read, err := talk.Read("a.txt", script)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	p, err := present.Lead(m, present.Plan{Talks: []*talk.Talk{read}, Open: func(t *talk.Talk) (*session.Session, error) {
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

// TestCaptions shows when what is said, in both languages: lesson NAME, run with the lines that have happened, or talk
// with a script.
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
			err = New(m, i18n.English, &to).Talk(presenter(t, m, d.Input))
		}
		if err != nil {
			t.Fatal(err)
		}
		return to.String()
	})
}

// TestSamePictures: two recordings of the same are the same, picture by picture.
func TestSamePictures(t *testing.T) {
	var tapes [2]tape
	for i := range tapes {
		if err := New(open(t, lesson(t, "two-leaders")), i18n.English, &tapes[i]).Play(); err != nil {
			t.Fatal(err)
		}
	}
	if tapes[0].hash != tapes[1].hash || tapes[0].pictures < 100 {
		t.Fatalf("%d pictures, then %d others", tapes[0].pictures, tapes[1].pictures)
	}
}

// TestFullDisk: the first error of a file ends the recording, and comes back.
func TestFullDisk(t *testing.T) {
	to := tape{breaks: 5}
	if err := New(open(t, lesson(t, "two-leaders")), i18n.English, &to).Play(); !errors.Is(err, errFull) || to.pictures != 5 {
		t.Fatalf("%v after %d pictures", err, to.pictures)
	}
}
