// Package site makes the web pages of etcdscope: every question, lesson and scene has one with its film, in English and
// in Chinese. They are static files that find each other in any folder, and ask no other host for anything.
//
// It never says a second time what stands in lessons or lessons/talk, and it does not start the program in a page: what
// does lies in the folder play.
//
// Start reading at New; shelf.go says what there is to show, pages/*.html how.
package site

import (
	_ "embed" // what all pages share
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

// Options are what the pages cannot know by themselves.
type Options struct {
	Address   string   // where the site will be, such as https://example.org/etcd/; empty: anywhere
	Downloads []string // the files in the folder download; none: nobody can have them
	Start     string   // how they are started, in English and then in Chinese
}

// Site is files by their paths. Each is made when somebody wants it, and then kept: a film takes a while.
type Site map[string]func() ([]byte, error)

// New returns the files of a site.
func New(o Options) (Site, error) {
	player, err := record.NewPlayer("", i18n.English)
	s := Site{
		"site.css": text(player.Style + style), "site.js": text(player.Script + script), "icon.svg": text(icon),
		"offline.js": text(offline),
		".nojekyll":  text(""), // GitHub shall serve the files as they are
	}
	shelves, lost := shelves(), []*page(nil)
	for _, l := range languages {
		p := page{Options: o, Lang: l, Shelves: shelves}
		for _, shelf := range shelves {
			s.add("shelf", p.list(shelf))
			for _, c := range shelf.Chapters {
				for _, about := range c.Subjects {
					s.addSubject(p.subject(about))
				}
			}
		}
		if len(o.Downloads) > 0 {
			s.add("download", p.download())
		}
		lost = append(lost, p.list(shelves[0]))
	}
	s["404.html"] = func() ([]byte, error) { return fill("lost", lost) }
	if o.Address != "" {
		s["sitemap.txt"] = text(s.addresses(o.Address))
	}
	return s, err
}

// text is a file that is there already.
func text(s string) func() ([]byte, error) { return func() ([]byte, error) { return []byte(s), nil } }

func (s Site) add(template string, p *page) {
	s[home(p.Lang)+p.Path] = sync.OnceValues(func() ([]byte, error) { return fill(template, p) })
}

// addSubject adds a page with what is made of its film. All of that comes from one showing.
func (s Site) addSubject(p *page) {
	s.add(p.Subject.Kind, p)
	film := sync.OnceValues(func() ([][]byte, error) { return p.Subject.film(p.Lang) })
	for i, part := range parts {
		s[home(p.Lang)+p.Subject.file()+part.end] = func() ([]byte, error) {
			made, err := film()
			return made[i], err
		}
	}
}

// addresses lists the pages for search engines.
func (s Site) addresses(root string) string {
	var list strings.Builder
	for _, name := range slices.Sorted(maps.Keys(s)) {
		if strings.HasSuffix(name, ".html") && name != "404.html" {
			list.WriteString(root + strings.TrimSuffix(name, "index.html") + "\n")
		}
	}
	return list.String()
}

// Write makes all files in a folder, and says how many bytes they have.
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
