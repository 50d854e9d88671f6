package main

import (
	"crypto/tls"
	"errors"
	"flag"
	"io"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"strings"

	"go.etcd.io/etcd/client/pkg/v3/transport"
	"go.uber.org/zap"

	"etcdscope/cluster/config"
	"etcdscope/cluster/interop/suites/standin"
)

// flags holds the command-line flags of a member process.
type flags struct {
	name, dir, peerURL string
	initialMembers     string // NAME=URL,...
	clientURL          *url.URL
	store              config.Flags
	off                []string // disabled rules
	cwd                string
	certificate        transport.TLSInfo
	autoTLS            bool
}

// parse rejects unknown flags, so that no test passes because its flag was ignored.
func parse(p process) (*flags, error) {
	f := &flags{cwd: p.Dir}
	set := flag.NewFlagSet("etcd", flag.ContinueOnError)
	set.SetOutput(io.Discard)
	set.StringVar(&f.name, "name", "", "")
	set.StringVar(&f.dir, "data-dir", "", "")
	set.StringVar(&f.peerURL, "initial-advertise-peer-urls", "", "")
	set.StringVar(&f.initialMembers, "initial-cluster", "", "")
	set.Func("listen-client-urls", "", func(v string) (err error) {
		f.clientURL, err = url.Parse(v)
		return err
	})
	set.StringVar(&f.certificate.CertFile, "cert-file", "", "")
	set.StringVar(&f.certificate.KeyFile, "key-file", "", "")
	set.StringVar(&f.certificate.TrustedCAFile, "trusted-ca-file", "", "")
	set.BoolVar(&f.autoTLS, "auto-tls", false, "")
	strict := set.Bool("strict-reconfig-check", true, "")
	set.Func("initial-cluster-state", "", only("new"))
	set.Func("auth-token", "", only("simple"))
	for _, name := range config.FlagNames() {
		if set.Lookup(name) != nil { // the certificate flags configure the real port, not the simulated member
			continue
		}
		set.Func(name, "", func(v string) (err error) {
			f.store, err = f.store.With(name, v)
			return err
		})
	}
	// Peer traffic uses the simulated network, and the tests advertise their listen addresses.
	set.Bool("peer-auto-tls", false, "")
	for _, name := range []string{
		"listen-peer-urls", "peer-cert-file", "peer-key-file", "peer-trusted-ca-file", "initial-cluster-token",
		"advertise-client-urls",
	} {
		set.String(name, "", "")
	}
	if err := set.Parse(p.Args); err != nil {
		return nil, err
	}
	if f.clientURL == nil {
		return nil, errors.New("--listen-client-urls is missing")
	}
	if !*strict {
		f.off = []string{config.RuleStrictReconfig}
	}
	return f, nil
}

// only returns a flag parser that accepts a single value.
func only(value string) func(string) error {
	return func(v string) error {
		if v != value {
			return errors.New("only " + value + " exists here")
		}
		return nil
	}
}

// size returns the number of initial members.
func (f *flags) size() int { return strings.Count(f.initialMembers, ",") + 1 }

// secure returns the client port's TLS configuration, built as in etcd, or nil for plaintext.
func (f *flags) secure() (*tls.Config, error) {
	if f.autoTLS {
		made, err := transport.SelfCert(zap.NewNop(), filepath.Join(f.dir, "fixtures"), []string{f.clientURL.Host}, 1)
		if err != nil {
			return nil, err
		}
		return made.ServerConfig()
	}
	if f.certificate.Empty() {
		return nil, nil
	}
	return f.certificate.ServerConfig()
}

// member returns the member's name and address. In a URL such as unix://localhost:2379, the host is a file name.
func (f *flags) member() standin.Member {
	listen := func() (net.Listener, error) {
		if !strings.HasPrefix(f.clientURL.Scheme, "unix") {
			return net.Listen("tcp", f.clientURL.Host)
		}
		if err := os.Chdir(f.cwd); err != nil { // the absolute path may be too long for a socket
			return nil, err
		}
		return net.Listen("unix", f.clientURL.Host)
	}
	return standin.Member{Name: f.name, PeerURL: f.peerURL, ClientURL: f.clientURL.String(), Listen: listen}
}
