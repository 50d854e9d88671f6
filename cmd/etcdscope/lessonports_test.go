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
	l := &learner{
		EventLoop: &tui.EventLoop{}, t: t, ctx: ctx, newest: make(chan *frame.Frame, 1), taken: other.Addr().String(),
	}
	dark, err := theme.Named("dark")
	l.must(err)
	m, err := tui.New(tui.Options{
		Lesson: lesson, Loop: l.EventLoop, Theme: &dark, Lang: i18n.English,
		Sessions:     session.Options{Dir: t.TempDir(), CheckCancel: l.EventLoop.Yield, Progress: l.Progress},
		ServerConfig: &serving.Config{ForLessons: lessonPorts(other.Addr().(*net.TCPAddr).Port)},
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
func (l *learner) expect(pattern string) []string {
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
func (l *learner) connect(line string) *clientv3.Client {
	l.t.Helper()
	address := l.expect(`(?m)^ +etcdctl --endpoints=(127\.0\.0\.1:\d+) ` + regexp.QuoteMeta(line) + `$`)[1]
	if address == l.taken {
		l.t.Fatalf("the lesson shows a port used by another listener:\n%s", l.screen)
	}
	c, err := clientv3.New(clientv3.Config{Endpoints: []string{address}, Logger: zap.NewNop()})
	l.must(err)
	l.t.Cleanup(func() { _ = c.Close() }) // it may be closed already
	return c
}

// etcdctl sends the request for a displayed command and then disconnects, as etcdctl does.
func (l *learner) etcdctl(line string, ask func(c *clientv3.Client) error) {
	l.t.Helper()
	c := l.connect(line)
	l.must(errors.Join(ask(c), c.Close()))
}

func (l *learner) next() {
	l.t.Helper()
	l.expect(`enter  continue`)
	l.Key("enter")
}

func (l *learner) predict(option string) {
	l.t.Helper()
	l.Key(l.expect(`\b([a-d])  ` + option)[1])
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

func mustFindLesson(t *testing.T, id string) *lessons.Lesson {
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
	l := learn(t, mustFindLesson(t, "etcdctl"))
	l.etcdctl("member list -w table", l.members)
	l.next()
	l.predict("revision 2")
	l.etcdctl("put x 0", l.put("x", "7", 2))
	l.expect(`You wrote something other than x=0`)
	l.Key("u")
	l.expect(`nothing to undo`)
	conn := l.connect("put x 0")
	l.must(l.get("7", 0)(conn))
	before := conn.ActiveConnection().GetState()
	l.Key("R")
	if !conn.ActiveConnection().WaitForStateChange(l.ctx, before) {
		t.Fatal("restarting the step did not disconnect a client that had read x=7")
	}
	l.must(conn.Close())
	l.predict("revision 2")
	l.etcdctl("put x 0", l.put("x", "0", 2))
	early := l.connect("get x -w json")
	l.Key("left")
	l.must(l.get("0", 0)(early))
	l.next()
	l.expect(`a  x=0`)
	l.must(errors.Join(l.get("0", 0)(early), early.Close()))
	l.predict("x=0")
	l.etcdctl("put x 1", l.put("x", "1", 3))
	l.etcdctl("get x", l.get("1", 0))
	l.etcdctl("get x --rev=2", l.get("0", 2))
	l.next()
	l.predict("one")
	l.etcdctl("snapshot save lesson.db", func(c *clientv3.Client) error {
		r, err := c.SnapshotWithVersion(l.ctx)
		if err == nil {
			_, err = io.Copy(io.Discard, r.Snapshot)
		}
		return err
	})
	l.next()
	l.expect(`Clearing a NOSPACE alarm`)
}

func TestAlarmLessonWithRealClient(t *testing.T) {
	l := learn(t, mustFindLesson(t, "etcdctl-alarm"))
	l.etcdctl("put seat ana", func(c *clientv3.Client) error {
		if _, err := c.Put(l.ctx, "seat", "ana"); err == nil || !strings.Contains(err.Error(), "space exceeded") {
			t.Errorf("put on a full store: err = %v, want space exceeded", err)
		}
		return nil
	})
	l.next()
	l.etcdctl("endpoint status -w table", func(c *clientv3.Client) error {
		return errOnly(c.Status(l.ctx, c.Endpoints()[0]))
	})
	l.etcdctl("alarm list", func(c *clientv3.Client) error { return errOnly(c.AlarmList(l.ctx)) })
	l.next()
	l.predict("as large")
	l.etcdctl("compact 6", func(c *clientv3.Client) error { return errOnly(c.Compact(l.ctx, 6)) })
	l.next()
	l.predict("only")
	l.etcdctl("defrag", func(c *clientv3.Client) error { return errOnly(c.Defragment(l.ctx, c.Endpoints()[0])) })
	l.next()
	l.etcdctl("defrag --cluster", func(c *clientv3.Client) error {
		list, err := c.MemberList(l.ctx)
		l.must(err)
		for _, m := range list.Members {
			err = errors.Join(err, errOnly(c.Defragment(l.ctx, m.ClientURLs[0])))
		}
		return err
	})
	l.etcdctl("alarm disarm", func(c *clientv3.Client) error {
		return errOnly(c.AlarmDisarm(l.ctx, &clientv3.AlarmMember{}))
	})
	l.etcdctl("put seat ana", l.put("seat", "ana", 7))
	l.next()
	l.expect(`Diagnose with`)
}

func errOnly[T any](_ T, err error) error { return err }

// TestUntrustedLessonAsksForPorts checks that a lesson file opens no ports without the user's consent.
func TestUntrustedLessonAsksForPorts(t *testing.T) {
	for _, agrees := range []bool{false, true} {
		t.Run(strconv.FormatBool(agrees), func(t *testing.T) {
			l := learn(t, mustFindLesson(t, "../../lessons/course/etcdctl.md"))
			l.expect(`wants to open ports`)
			if agrees {
				l.Key("y")
				l.etcdctl("member list -w table", l.members)
				l.next()
				return
			}
			l.Key("q") // quitting is not consent
			l.Key("esc")
			l.expect(`(?m)^ +etcdctl member list -w table\n +Press : and type`)
		})
	}
}
