//go:build !js

package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"

	"github.com/spf13/cobra"
	"google.golang.org/grpc/grpclog"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/grpcserver"
	"etcdscope/cluster/session"
	"etcdscope/tui/serving"
)

// The gateway logs every malformed request and broken connection to standard error, which would let any client write
// over the screen. gRPC requires its logger to be set before any other use.
func init() { grpclog.SetLoggerV2(grpclog.NewLoggerV2(io.Discard, io.Discard, io.Discard)) }

// listenFlags holds the network flags of the serve command.
type listenFlags struct {
	host string
	port int
	tls  string // certificate directory, or "" for plaintext
}

const loopback = "127.0.0.1"

// defaultPorts returns the listener configuration used when the user types "serve" in the sandbox.
func defaultPorts() *serving.Config {
	o, _ := (&listenFlags{host: loopback, port: grpcserver.EtcdPort}).offer() // fails only with TLS
	return o
}

func (a *app) servingCommands() []*cobra.Command {
	return []*cobra.Command{a.serveCommand(), a.certCommand()}
}

func (a *app) serveCommand() *cobra.Command {
	w, l, fast := &setup{app: a}, &listenFlags{}, false
	c := &cobra.Command{
		Use:   "serve [FILE]",
		Short: "Serve the etcd API over gRPC and HTTP",
		Long: "Start a sandbox in which each member serves etcd's gRPC and HTTP APIs on its own port. Connect\n" +
			"etcdctl, curl or your own client, watch its requests and inject faults. FILE is a saved session\n" +
			"or scenario to start from. Without a terminal, serve runs until it is interrupted.\n\n" +
			"All data is kept in memory, with a quota of 64 MiB, and is lost on exit unless you save it.",
		Example: "etcdscope serve\netcdscope serve --nodes 5 --port 4000\netcdscope serve --fast --plain\n" +
			"etcdscope serve --listen 0.0.0.0 --tls certs",
		Args: atMost(1),
		RunE: func(_ *cobra.Command, args []string) error { return a.serve(w, l, fast, args) },
	}
	w.flags(c)
	f := c.Flags()
	for name, value := range map[string]string{"nodes": "3", "profile": config.ProfileEtcd} {
		flag := f.Lookup(name)
		flag.DefValue, _ = value, flag.Value.Set(value) // both values are valid
	}
	f.StringVar(&l.host, "listen", loopback, "IP address to listen on; 0.0.0.0 allows remote clients")
	f.IntVar(&l.port, "port", grpcserver.EtcdPort,
		"port of n1; the others use the next ports, or 22379 and 32379 (0 for any free port)")
	f.StringVar(&l.tls, "tls", "", "directory created by etcdscope cert; enables mutual TLS")
	f.BoolVar(&fast, "fast", false, "use microsecond network and disk latencies, for high request rates")
	completeFlag(c, "listen", cobra.NoFileCompletions)
	completeFlag(c, "port", cobra.NoFileCompletions)
	return c
}

func (a *app) serve(w *setup, l *listenFlags, fast bool, args []string) error {
	o, err := a.options()
	if err != nil {
		return err
	}
	if o.ServerConfig, err = l.offer(); err != nil {
		return err
	}
	w.takeOver, w.fast = true, fast
	s, err := w.serveSession(args)
	if err != nil {
		return err
	}
	if err := s.AwaitLeader(10 * clock.Second); err != nil {
		return closeSession(s, err)
	}
	if o.Twin, o.Serve = w.twin, true; !a.interactive() {
		return closeSession(s, a.plainServe(s, o))
	}
	return a.show(s, o, "serve")
}

// serveSession opens the file in args, if any, or else creates a session from the flags.
func (w *setup) serveSession(args []string) (*session.Session, error) {
	if len(args) > 0 {
		s, err := w.open(args[0], nil)
		if err != nil && s != nil {
			return nil, closeSession(s, errors.Join(err, w.endTwin()))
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
	c.Flags.WALSegmentBytes, c.Flags.QuotaBackendBytes = config.SmallWALSegment, config.ServedQuota
	o, err := w.sessions()
	if err != nil {
		return nil, err
	}
	return session.New(c, o)
}

// offer validates the flags and returns the listener configuration.
func (l *listenFlags) offer() (*serving.Config, error) {
	if maxPort := 65535 - config.MaxNodes; l.port < 0 || l.port > maxPort {
		return nil, fmt.Errorf("--port: %w",
			&errdefs.CommandError{Reason: errdefs.BadNumber, Text: fmt.Sprint(l.port), Limit: int64(maxPort)})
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

// lessonPorts returns the listener configuration for lessons, which always use loopback. If the default port is in use
// it tries fixed alternatives before a random port, so that commands in the learner's shell history keep working.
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

// causeOf returns the innermost wrapped error, which holds the operating system's message.
func causeOf(err error) error {
	for errors.Unwrap(err) != nil {
		err = errors.Unwrap(err)
	}
	return err
}
