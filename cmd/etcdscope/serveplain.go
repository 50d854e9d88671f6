//go:build !js

package main

import (
	"context"
	"io"
	"time"

	"etcdscope/cluster/grpcserver"
	"etcdscope/cluster/session"
	"etcdscope/tui"
	"etcdscope/tui/plain"
	"etcdscope/tui/serving"
)

// plainServe serves external clients and narrates their requests in plain mode. It reads commands from stdin and keeps
// serving after EOF.
func (a *app) plainServe(s *session.Session, o tui.Options) error {
	ports, err := o.ServerConfig.Open(s, 0, nil)
	if err != nil {
		return err
	}
	defer ports.Close()
	l := &live{Server: ports.(*grpcserver.Server), s: s, typed: make(chan []byte)}
	go l.listen(foregroundOnly(a.in))
	p := a.plainOptions(o)
	p.Session, p.Twin, p.Live = s, o.Twin, l
	p.Welcome = serving.Welcome(o.Lang, ports.Endpoints(), o.ServerConfig)
	return plain.Run(p, l, a.out)
}

// live implements plain.Live: it reads user input while the simulation runs in real time.
type live struct {
	*grpcserver.Server
	s     *session.Session
	typed chan []byte
	next  []byte // input received but not yet read
}

// listen forwards input to l.typed until a read fails.
func (l *live) listen(in io.Reader) {
	for {
		text := make([]byte, 4096)
		n, err := in.Read(text)
		if n > 0 {
			l.typed <- text[:n]
		}
		if err != nil {
			l.typed <- []byte("\n") // terminate an incomplete last line
			return
		}
	}
}

// Read blocks until input is available.
func (l *live) Read(b []byte) (int, error) {
	if len(l.next) == 0 {
		l.next = <-l.typed
	}
	n := copy(b, l.next)
	l.next = l.next[n:]
	return n, nil
}

// narrationInterval is how long the simulation runs between two batches of narration.
const narrationInterval = 200 * time.Millisecond

// Pass implements plain.Live.
func (l *live) Pass(onError func(error)) (typed bool, err error) {
	if len(l.next) > 0 || l.s.Pos() < l.s.End() {
		return true, nil
	}
	ctx, stop := context.WithTimeout(context.Background(), narrationInterval)
	defer stop()
	received := make(chan []byte, 1)
	go func() {
		defer close(received)
		select {
		case text := <-l.typed:
			received <- text
			stop()
		case <-ctx.Done():
		}
	}()
	err = l.Run(ctx, onError)
	stop()
	l.next = <-received
	return len(l.next) > 0, err
}
