// Package site generates the etcdscope web site: a page with a recording for every demo, lesson and presentation, in
// English and Chinese. The output is static files with relative links that make no requests to other hosts.
//
// The content comes from the packages lessons and lessons/talk. The interactive simulator is built separately, by
// package engine.
//
// Start reading at New. section.go lists the content, and pages/*.html are the templates.
package site

import (
	_ "embed" // for the shared assets
	"errors"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync"
	"sync/atomic"

	"golang.org/x/sync/errgroup"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/record"
)

var (
	//go:embed pages/site.css
	style string
	//go:embed pages/site.js
	script string
	//go:embed pages/offline.js
	offline string
	//go:embed pages/icon.svg
	icon string
)

// Options configures a site.
type Options struct {
	Address   string   // base URL, such as https://example.org/etcd/, or "" if unknown
	Downloads []string // file names in the download directory; if empty, there is no download page
	Start     string   // instructions for running the binaries, in English followed by Chinese
}

// Site maps file paths to functions that return their contents. Files are generated lazily and cached, because
// recording is slow.
type Site map[string]func() ([]byte, error)

// New returns the files of a site.
func New(o Options) (Site, error) {
	player, err := record.NewPlayer("", i18n.English)
	s := Site{
		"site.css": text(player.Style + style), "site.js": text(player.Script + script), "icon.svg": text(icon),
		"offline.js": text(offline),
		".nojekyll":  text(""), // disables Jekyll on GitHub Pages
	}
	secs, notFound := sections(), []*page(nil)
	for _, l := range languages {
		p := page{Options: o, Lang: l, Sections: secs}
		for _, sec := range secs {
			s.add("section", p.list(sec))
			for _, c := range sec.Chapters {
				for _, about := range c.Subjects {
					s.addSubject(p.subject(about))
				}
			}
		}
		if len(o.Downloads) > 0 {
			s.add("download", p.download())
		}
		notFound = append(notFound, p.list(secs[0]))
	}
	s["404.html"] = func() ([]byte, error) { return render("notfound", notFound) }
	if o.Address != "" {
		s["sitemap.txt"] = text(s.sitemap(o.Address))
	}
	return s, err
}

// text returns a generator for a file with fixed contents.
func text(s string) func() ([]byte, error) { return func() ([]byte, error) { return []byte(s), nil } }

func (s Site) add(template string, p *page) {
	s[home(p.Lang)+p.Path] = sync.OnceValues(func() ([]byte, error) { return render(template, p) })
}

// addSubject adds a subject's page and its recording outputs, which share one playback.
func (s Site) addSubject(p *page) {
	s.add(p.Subject.Kind, p)
	recording := sync.OnceValues(func() ([][]byte, error) { return p.Subject.record(p.Lang) })
	for i, part := range outputs {
		s[home(p.Lang)+p.Subject.file()+part.end] = func() ([]byte, error) {
			made, err := recording()
			return made[i], err
		}
	}
}

// sitemap returns the absolute URLs of all pages, one per line.
func (s Site) sitemap(root string) string {
	var list strings.Builder
	for _, name := range slices.Sorted(maps.Keys(s)) {
		if strings.HasSuffix(name, ".html") && name != "404.html" {
			list.WriteString(root + strings.TrimSuffix(name, "index.html") + "\n")
		}
	}
	return list.String()
}

// Write generates all files into dir and returns their total size in bytes.
func (s Site) Write(dir string) (int64, error) {
	var size atomic.Int64
	var all errgroup.Group
	all.SetLimit(runtime.GOMAXPROCS(0))
	for name, file := range s {
		all.Go(func() error {
			data, err := file()
			size.Add(int64(len(data)))
			return errors.Join(err, write(filepath.Join(dir, filepath.FromSlash(name)), data))
		})
	}
	err := all.Wait()
	return size.Load(), err
}

func write(file string, data []byte) error {
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return err
	}
	return os.WriteFile(file, data, 0o644)
}
