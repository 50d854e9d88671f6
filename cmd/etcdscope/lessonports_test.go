//go:build !js

package main

import (
	"context"
	"errors"
	"io"
	"net"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"etcdscope/cluster/session"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/tui"
	"etcdscope/tui/frame"
	"etcdscope/tui/serving"
	"etcdscope/tui/theme"
)

// learner simulates a user with two terminals: the TUI, and a real client that connects to the displayed endpoint.
type learner struct {
	*tui.EventLoop
	t      *testing.T
	ctx    context.Context
	newest chan *frame.Frame
	screen string
	taken  string // default address, occupied by another listener
}

func (l *learner) Show(f *frame.Frame) {
	select {
	case <-l.newest:
	default:
	}
	l.newest <- f
}

func (*learner) Copy(string) {}
func (*learner) Yield()      {}

func learn(t *testing.T, lesson *lessons.Lesson) *learner {
	t.Helper()
	other, err := net.Listen("tcp", loopback+":0")
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithTimeout(t.Context(), 3*time.Minute) // CI machines can be slow
	l := &learner{EventLoop: &tui.EventLoop{}, t: t, ctx: ctx, newest: make(chan *frame.Frame, 1), taken: other.Addr().String()}
	dark, err := theme.Named("dark")
	l.must(err)
	m, err := tui.New(tui.Options{
		Lesson: lesson, Loop: l.EventLoop, Theme: &dark, Lang: i18n.English,
		Sessions: session.Options{Dir: t.TempDir(), Stop: l.EventLoop.Yield, Progress: l.Progress},
		Ports:    &serving.Config{ForLessons: lessonPorts(other.Addr().(*net.TCPAddr).Port)},
	})
	l.must(err)
	l.Resize(80, 24)
	ended := make(chan error)
	go func() { ended <- l.Run(m, l) }()
	t.Cleanup(func() {
		stop()
		l.Quit()
		l.must(errors.Join(<-ended, other.Close()))
	})
	return l
}

func (l *learner) must(err error) {
	l.t.Helper()
	if err != nil {
		l.t.Fatalf("%v\n%s", err, l.screen)
	}
}

// expect waits for a frame that matches pattern, and returns the submatches.
func (l *learner) sees(pattern string) []string {
	l.t.Helper()
	for re := regexp.MustCompile(pattern); ; {
		if found := re.FindStringSubmatch(l.screen); found != nil {
			return found
		}
		select {
		case f := <-l.newest:
			l.screen = f.Trimmed()
		case <-l.ctx.Done():
			l.t.Fatalf("no %q in\n%s", pattern, l.screen)
		}
	}
}

// connect waits until the lesson displays an etcdctl command, and connects to its endpoint.
func (l *learner) told(line string) *clientv3.Client {
	l.t.Helper()
	address := l.sees(`(?m)^ +etcdctl --endpoints=(127\.0\.0\.1:\d+) ` + regexp.QuoteMeta(line) + `$`)[1]
	if address == l.taken {
		l.t.Fatalf("the learner is sent to somebody else's port:\n%s", l.screen)
	}
	c, err := clientv3.New(clientv3.Config{Endpoints: []string{address}, Logger: zap.NewNop()})
	l.must(err)
	l.t.Cleanup(func() { _ = c.Close() }) // it may be closed already
	return c
}

// etcdctl sends the request for a displayed command and then disconnects, as etcdctl does.
func (l *learner) types(line string, ask func(c *clientv3.Client) error) {
	l.t.Helper()
	c := l.told(line)
	l.must(errors.Join(ask(c), c.Close()))
}

func (l *learner) goesOn() {
	l.t.Helper()
	l.sees(`enter  go on`)
	l.Key("enter")
}

func (l *learner) bets(option string) {
	l.t.Helper()
	l.Key(l.sees(`\b([a-d])  ` + option)[1])
}

func (l *learner) put(key, value string, revision int64) func(*clientv3.Client) error {
	return func(c *clientv3.Client) error {
		r, err := c.Put(l.ctx, key, value)
		if err == nil && r.Header.Revision != revision {
			l.t.Errorf("put %s %s has revision %d, want %d", key, value, r.Header.Revision, revision)
		}
		return err
	}
}

func (l *learner) get(want string, revision int64) func(*clientv3.Client) error {
	return func(c *clientv3.Client) error {
		r, err := c.Get(l.ctx, "x", clientv3.WithRev(revision))
		if err == nil && (len(r.Kvs) != 1 || string(r.Kvs[0].Value) != want) {
			l.t.Errorf("x at %d is %v, want %s", revision, r.Kvs, want)
		}
		return err
	}
}

func (l *learner) members(c *clientv3.Client) error {
	_, err := c.MemberList(l.ctx)
	return err
}

func ofCourse(t *testing.T, id string) *lessons.Lesson {
	t.Helper()
	l, err := findLesson(id)
	if err != nil {
		t.Fatal(err)
	}
	return l
}

// TestLessonWithRealClient covers a wrong command, undo, restarting a step, and requests sent during a prediction and
// while rewound.
func TestLessonWithRealClient(t *testing.T) {
	l := learn(t, ofCourse(t, "etcdctl"))
	l.types("member list -w table", l.members)
	l.goesOn()
	l.bets("revision 2")
	l.types("put x 0", l.put("x", "7", 2))
	l.sees(`Start this step`)
	l.Key("u")
	l.sees(`nothing to undo`)
	stays := l.told("put x 0")
	l.must(l.get("7", 0)(stays))
	before := stays.ActiveConnection().GetState()
	l.Key("R")
	if !stays.ActiveConnection().WaitForStateChange(l.ctx, before) {
		t.Fatal("x=7 is gone, and the connection of who has read it stands")
	}
	l.must(stays.Close())
	l.bets("revision 2")
	l.types("put x 0", l.put("x", "0", 2))
	early := l.told("get x -w json")
	l.Key("left")
	l.must(l.get("0", 0)(early))
	l.goesOn()
	l.sees(`a  x=0`)
	l.must(errors.Join(l.get("0", 0)(early), early.Close()))
	l.bets("x=0")
	l.types("put x 1", l.put("x", "1", 3))
	l.types("get x", l.get("1", 0))
	l.types("get x --rev=2", l.get("0", 2))
	l.goesOn()
	l.bets("one")
	l.types("snapshot save lesson.db", func(c *clientv3.Client) error {
		r, err := c.SnapshotWithVersion(l.ctx)
		if err == nil {
			_, err = io.Copy(io.Discard, r.Snapshot)
		}
		return err
	})
	l.goesOn()
	l.sees(`End an alarm`)
}

func TestAlarmLessonWithRealClient(t *testing.T) {
	l := learn(t, ofCourse(t, "etcdctl-alarm"))
	l.types("put seat ana", func(c *clientv3.Client) error {
		if _, err := c.Put(l.ctx, "seat", "ana"); err == nil || !strings.Contains(err.Error(), "space exceeded") {
			t.Errorf("the full store says %v", err)
		}
		return nil
	})
	l.goesOn()
	l.types("endpoint status -w table", func(c *clientv3.Client) error { return only(c.Status(l.ctx, c.Endpoints()[0])) })
	l.types("alarm list", func(c *clientv3.Client) error { return only(c.AlarmList(l.ctx)) })
	l.goesOn()
	l.bets("as large")
	l.types("compact 6", func(c *clientv3.Client) error { return only(c.Compact(l.ctx, 6)) })
	l.goesOn()
	l.bets("only")
	l.types("defrag", func(c *clientv3.Client) error { return only(c.Defragment(l.ctx, c.Endpoints()[0])) })
	l.goesOn()
	l.types("defrag --cluster", func(c *clientv3.Client) error {
		list, err := c.MemberList(l.ctx)
		l.must(err)
		for _, m := range list.Members {
			err = errors.Join(err, only(c.Defragment(l.ctx, m.ClientURLs[0])))
		}
		return err
	})
	l.types("alarm disarm", func(c *clientv3.Client) error { return only(c.AlarmDisarm(l.ctx, &clientv3.AlarmMember{})) })
	l.types("put seat ana", l.put("seat", "ana", 7))
	l.goesOn()
	l.sees(`You have repaired`)
}

func only[T any](_ T, err error) error { return err }

// TestUntrustedLessonAsksForPorts checks that a lesson file opens no ports without the user's consent.
func TestStrangersLessonAsksForPorts(t *testing.T) {
	for _, agrees := range []bool{false, true} {
		t.Run(strconv.FormatBool(agrees), func(t *testing.T) {
			l := learn(t, ofCourse(t, "../../lessons/course/etcdctl.md"))
			l.sees(`wants to open ports`)
			if agrees {
				l.Key("y")
				l.types("member list -w table", l.members)
				l.goesOn()
				return
			}
			l.Key("q") // quitting is not consent
			l.Key("esc")
			l.sees(`(?m)^ +etcdctl member list -w table\n +Press : and type`)
		})
	}
}
