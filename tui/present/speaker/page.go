package speaker

import (
	"encoding/json"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"time"

	"etcdscope/lessons/i18n"
)

// Page holds the speaker's notes for one slide.
type Page struct {
	Title    string
	Lang     i18n.Lang
	At, Of   int // slide number, from 1, and number of slides
	Caption  string
	Notes    []string
	Question string // the slide's question, even if the audience cannot see it yet
	Answers  []string
	Votes    []int
	Next     string // caption of the next slide
	Last     bool   // whether this is the last slide
	Aside    bool   // whether the speaker has left the script
	Dark     bool   // whether the audience's screen is blacked out
	Began    time.Time
}

// fileName is the name of the page file in the presentation's directory.
const fileName = "speaker.json"

// Write atomically replaces the page in dir, the presentation's private directory.
func Write(dir string, p Page) error {
	text, err := json.Marshal(p)
	if err != nil {
		return err
	}
	path := filepath.Join(dir, fileName)
	if err := os.WriteFile(path+".new", text, 0o600); err != nil {
		return err
	}
	return os.Rename(path+".new", path)
}

// maxPageSize limits the number of bytes read from a page file.
const maxPageSize = 1 << 20

// choose returns the page file to display. all lists the existing page files, newest first, and before is the one
// displayed so far. It returns before if that file still exists, or else the newest file, or "" if there is none.
func choose(all []string, before string) string {
	switch {
	case len(all) == 0:
		return ""
	case slices.Contains(all, before):
		return before
	}
	return all[0]
}

// after returns the element of all that follows path, wrapping around.
func after(all []string, path string) string {
	if len(all) == 0 {
		return ""
	}
	return all[(slices.Index(all, path)+1)%len(all)]
}

// read reads a page file.
func read(path string) (p Page, err error) {
	f, err := os.Open(path)
	if err != nil {
		return p, err
	}
	text, err := io.ReadAll(io.LimitReader(f, maxPageSize))
	if err = errors.Join(err, f.Close()); err == nil {
		err = json.Unmarshal(text, &p)
	}
	return p, err
}
