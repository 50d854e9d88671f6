package main

import (
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"etcdscope/cluster/session"
	"etcdscope/tui/web/engine"
	"etcdscope/tui/web/site"
)

// downloads is the subdirectory of the site that contains the binaries.
const downloads = "download"

// pages returns the site for dir, with links to the binaries that exist there.
func pages(dir, address string) (site.Site, error) {
	o := site.Options{Address: address, Start: string(start)}
	for _, t := range targets {
		if _, err := os.Stat(filepath.Join(dir, downloads, t.file)); err == nil {
			o.Downloads = append(o.Downloads, t.file)
		}
	}
	return site.New(o)
}

// publish writes the site and the engine to dir and prints the size. It keeps older engines as long as the total is at
// most maxBytes.
func publish(dir, address string, maxBytes int64, out io.Writer) error {
	s, err := pages(dir, address)
	if err == nil {
		err = engine.Build(dir, session.EngineVersion)
	}
	if err == nil {
		err = engine.Keep(dir, session.EngineVersion)
	}
	if err != nil {
		return err
	}
	size, err := s.Write(dir)
	if err == nil {
		_, err = fmt.Fprintf(out, "%s  %d files, %d MB\n", filepath.Join(dir, "index.html"), len(s), size>>20)
	}
	if err != nil {
		return err
	}
	removed, err := engine.Prune(dir, session.EngineVersion, maxBytes)
	for _, old := range removed {
		_, printErr := fmt.Fprintf(out, "%s  removed to fit -max-size; links to this version no longer work\n", old)
		err = errors.Join(err, printErr)
	}
	return err
}

// newHandler serves the site, the downloads and the engines. Requests for the current engine wait for build.
func newHandler(dir string, build func() error) (http.Handler, error) {
	s, err := pages(dir, "")
	mux, files := http.NewServeMux(), http.FileServer(http.Dir(dir))
	mux.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.URL.Path, "/play-") { // older engines
			files.ServeHTTP(w, r)
			return
		}
		s.ServeHTTP(w, r)
	})
	mux.Handle("/"+downloads+"/", files)
	mux.HandleFunc("/play/", func(w http.ResponseWriter, r *http.Request) {
		if err := build(); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
			return
		}
		files.ServeHTTP(w, r)
	})
	return mux, err
}

// serve prints the site's URLs and serves it until the process is stopped.
func serve(dir, listen string, out io.Writer) error {
	build := sync.OnceValue(func() error { return engine.Build(dir, session.EngineVersion) })
	handler, err := newHandler(dir, build)
	if err != nil {
		return err
	}
	l, err := net.Listen("tcp", listen)
	if err != nil {
		return fmt.Errorf("%w: use -listen to choose another address, such as 127.0.0.1:8022", err)
	}
	if err := printURLs(out, l.Addr()); err != nil {
		return errors.Join(err, l.Close())
	}
	go build() //nolint:errcheck // the handler reports the error
	server := http.Server{Handler: handler, ReadHeaderTimeout: 10 * time.Second}
	return server.Serve(l)
}

// printURLs prints the URL of a listener, or one URL per IPv4 address if it listens on all interfaces.
func printURLs(out io.Writer, at net.Addr) error {
	tcp, ok := at.(*net.TCPAddr)
	if !ok || !tcp.IP.IsUnspecified() {
		_, err := fmt.Fprintf(out, "http://%s/\n", at)
		return err
	}
	all, err := net.InterfaceAddrs()
	for _, a := range all {
		if ip, ok := a.(*net.IPNet); ok && ip.IP.To4() != nil {
			_, printErr := fmt.Fprintf(out, "http://%s:%d/\n", ip.IP, tcp.Port)
			err = errors.Join(err, printErr)
		}
	}
	return err
}
