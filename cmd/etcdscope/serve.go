//go:build !js

package main

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"net/netip"

	"github.com/spf13/cobra"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/grpcserver"
	"etcdscope/cluster/session"
	"etcdscope/tui/serving"
)

// listening is what the flags say about the ports.
type listening struct {
	host string
	port int
	tls  string // the folder that cert has filled; "": none
}

const loopback = "127.0.0.1"

// usualPorts are those of the command serve in a sandbox.
func usualPorts() *serving.Config {
	o, _ := (&listening{host: loopback, port: grpcserver.EtcdPort}).offer() // only certificates can be wrong
	return o
}

func (a *app) servingCommands() []*cobra.Command {
	return []*cobra.Command{a.serveCommand(), a.certCommand()}
}

func (a *app) serveCommand() *cobra.Command {
	w, l, fast := &setup{app: a}, &listening{}, false
	c := &cobra.Command{
		Use:   "serve [FILE]",
		Short: "Let etcdctl and your own programs talk to the cluster",
		Long: "Free play with a cluster whose members speak etcd's gRPC API, each on a port of its own. Type etcdctl\n" +
			"put seat ana in another terminal and see it travel; point your own program at it and kill the leader.\n" +
			"FILE is a saved session or a scenario to begin with. Without a terminal it runs until it is interrupted.\n" +
			"All data is in memory, so the quota is 64 MiB, and nothing is left at the end but what you save.",
		Example: "etcdscope serve\netcdscope serve --nodes 5 --port 4000\netcdscope serve --fast --plain\n" +
			"etcdscope serve --listen 0.0.0.0 --tls certs",
		Args: atMost(1),
		RunE: func(_ *cobra.Command, args []string) error { return a.serve(w, l, fast, args) },
	}
	w.flags(c)
	f := c.Flags()
	for name, value := range map[string]string{"nodes": "3", "profile": config.ProfileEtcd} {
		flag := f.Lookup(name)
		flag.DefValue, _ = value, flag.Value.Set(value) // these are values that it takes
	}
	f.StringVar(&l.host, "listen", loopback, "the address to listen on; 0.0.0.0 lets other computers in")
	f.IntVar(&l.port, "port", grpcserver.EtcdPort,
		"of n1; the others take the next ones, or 22379 and 32379; 0: any that is free")
	f.StringVar(&l.tls, "tls", "", "the folder that etcdscope cert has made: only who has its client.pem gets in")
	f.BoolVar(&fast, "fast", false, "links and disks take microseconds, not milliseconds: for programs that ask much")
	completeFlag(c, "listen", cobra.NoFileCompletions)
	completeFlag(c, "port", cobra.NoFileCompletions)
	return c
}

func (a *app) serve(w *setup, l *listening, fast bool, args []string) error {
	o, err := a.options()
	if err != nil {
		return err
	}
	if o.Ports, err = l.offer(); err != nil {
		return err
	}
	w.playsOn, w.fast = true, fast
	s, err := w.served(args)
	if err != nil {
		return err
	}
	if err := s.AwaitLeader(10 * clock.Second); err != nil {
		return closing(s, err)
	}
	if o.Twin, o.Serve = w.twin, true; !a.interactive() {
		return closing(s, a.plainServe(s, o))
	}
	return a.show(s, o, "serve")
}

// servedQuota lets a program that never compacts meet etcd's alarm before the end of mostMemory.
const servedQuota = 64 << 20

// served is the session of a file, or else of the flags.
func (w *setup) served(args []string) (*session.Session, error) {
	if len(args) > 0 {
		s, err := w.open(args[0], nil)
		if err != nil && s != nil {
			return nil, closing(s, errors.Join(err, w.endTwin()))
		}
		if err == nil {
			w.files.EndScript()
		}
		return s, err
	}
	c, err := w.config()
	if err != nil {
		return nil, err
	}
	c.Flags.WALSegmentBytes, c.Flags.QuotaBackendBytes = config.SmallWALSegment, servedQuota
	o, err := w.sessions()
	if err != nil {
		return nil, err
	}
	return session.New(c, o)
}

// offer checks the flags.
func (l *listening) offer() (*serving.Config, error) {
	if most := 65535 - config.MaxNodes; l.port < 0 || l.port > most {
		return nil, fmt.Errorf("--port: %w",
			&errdefs.CommandError{Reason: errdefs.BadNumber, Text: fmt.Sprint(l.port), Of: int64(most)})
	}
	if l.host == "localhost" {
		l.host = loopback
	}
	address, err := netip.ParseAddr(l.host)
	if err != nil {
		return nil, fmt.Errorf("--listen: %w",
			&errdefs.CommandError{Reason: errdefs.InvalidArgument, Text: l.host, Hint: "127.0.0.1, 0.0.0.0"})
	}
	o, options := &serving.Config{
		Public: !address.IsLoopback(), ForLessons: lessonPorts(grpcserver.EtcdPort),
	}, grpcserver.Options{}
	if l.tls != "" {
		if options.TLS, err = loadCertificates(l.tls); err != nil {
			return nil, fmt.Errorf("--tls: %w", err)
		}
		o.Flags = clientFlags(l.tls)
	}
	o.Open = func(s *session.Session, first int, wake func()) (serving.Server, error) {
		options.Listen, options.Wake = grpcserver.Ports(l.host, cmp.Or(first, l.port)), wake
		f, err := grpcserver.New(s, options)
		if at, ok := errors.AsType[*net.OpError](err); ok && at.Addr != nil {
			return nil, &errdefs.CommandError{Reason: errdefs.PortInUse, Text: at.Addr.String(), Detail: causeOf(at).Error()}
		} else if err != nil {
			return nil, err
		}
		return f, nil
	}
	return o, nil
}

// lessonPorts are on loopback, whatever the flags say. Where a usual one is taken they are the same others in
// every lesson, because learners call their last line back; only if those are taken, too, the system chooses.
func lessonPorts(usual int) *serving.Config {
	return &serving.Config{Lesson: true, Open: func(s *session.Session, first int, wake func()) (serving.Server, error) {
		var err error
		for _, port := range []int{cmp.Or(first, usual), usual + 100, usual + 200, 0} {
			var f *grpcserver.Server
			if f, err = grpcserver.New(s, grpcserver.Options{Listen: grpcserver.Ports(loopback, port), Wake: wake}); err == nil {
				return f, nil
			}
		}
		return nil, err
	}}
}

// causeOf is the innermost of errors: the words of the system.
func causeOf(err error) error {
	for errors.Unwrap(err) != nil {
		err = errors.Unwrap(err)
	}
	return err
}
