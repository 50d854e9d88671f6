// Package site generates the etcdscope web site: a front page, and a page with a recording for every demo, lesson and
// presentation, in English and Chinese. The output is static files with relative links that make no requests to other
// hosts.
//
// The content comes from the packages lessons and lessons/talk. The interactive simulator is built separately, by
// package engine.
//
// Start reading at New. section.go lists the content, and pages/*.html are the templates.
package site

import (
	"embed"
	"encoding/json"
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
	"etcdscope/tui/web/story"
)

// assets holds the files that are served as they are, except that site.css and site.js follow the recording player's.
//
//go:embed pages/*.css pages/*.js pages/icon.svg
var assets embed.FS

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
	secs, notFound := sections(), []*page(nil)
	s := Site{
		".nojekyll":   text(""), // disables Jekyll on GitHub Pages
		"story.json":  sync.OnceValues(recordStory),
		"search.json": sync.OnceValues(func() ([]byte, error) { return indexOf(secs) }),
	}
	err := s.addAssets()
	for _, l := range languages {
		p := page{Options: o, Lang: l, Sections: secs}
		for _, sec := range secs {
			s.add("section", p.list(sec))
			for _, about := range sec.subjects() {
				s.addSubject(p.subject(about))
			}
		}
		s.add("front", p.front())
		if len(o.Downloads) > 0 {
			s.add("download", p.download())
		}
		notFound = append(notFound, p.front())
	}
	s["404.html"] = func() ([]byte, error) { return render("notfound", notFound) }
	if o.Address != "" {
		s["sitemap.txt"] = text(s.sitemap(o.Address))
	}
	return s, err
}

// addAssets adds the style sheets, scripts and the icon.
func (s Site) addAssets() error {
	player, playerErr := record.NewPlayer("", i18n.English)
	prefixes := map[string]string{"site.css": player.Style, "site.js": player.Script}
	entries, err := assets.ReadDir("pages")
	for _, e := range entries {
		data, readErr := assets.ReadFile("pages/" + e.Name())
		s[e.Name()], err = text(prefixes[e.Name()]+string(data)), errors.Join(err, readErr)
	}
	return errors.Join(playerErr, err)
}

// recordStory returns the recording of the front page as JSON.
func recordStory() ([]byte, error) {
	r, err := story.Record()
	if err != nil {
		return nil, err
	}
	return json.Marshal(r)
}

// text returns a generator for a file with fixed contents.
func text(s string) func() ([]byte, error) { return func() ([]byte, error) { return []byte(s), nil } }

func (s Site) add(template string, p *page) {
	s[home(p.Lang)+p.Path] = sync.OnceValues(func() ([]byte, error) { return render(template, p) })
}

// addSubject adds a subject's page and its recording outputs, which share one playback.
func (s Site) addSubject(p *page) {
	s.add(p.Subject.Kind, p)
	if p.Subject.Kind == "lesson" {
		s[home(p.Lang)+p.Subject.file()+".small.svg"] = sync.OnceValues(func() ([]byte, error) {
			return p.Subject.thumbnail(p.Lang)
		})
	}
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
