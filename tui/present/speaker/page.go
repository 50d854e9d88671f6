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

// Page is what the speaker knows and the audience does not.
type Page struct {
	Title    string
	Lang     i18n.Lang
	At, Of   int // the stop
	Caption  string
	Notes    []string
	Question string // also before it is asked
	Answers  []string
	Votes    []int
	Next     string // what the next stop says
	Last     bool   // there is none
	Aside    bool   // something is tried out
	Dark     bool   // the screen is black
	Began    time.Time
}

// fileName is the name of the file in the directory of the talk.
const fileName = "speaker.json"

// Write puts the page into the private directory of the talk. A reader gets either the old page or the new one.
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

// mostBytes bounds what is read.
const mostBytes = 1 << 20

// choose picks the file to read among those of all talks that run, the newest first: the one that was read before, as
// long as it is there. "" says that there is none.
func choose(all []string, before string) string {
	switch {
	case len(all) == 0:
		return ""
	case slices.Contains(all, before):
		return before
	}
	return all[0]
}

// after is the file behind another one, in a ring.
func after(all []string, path string) string {
	if len(all) == 0 {
		return ""
	}
	return all[(slices.Index(all, path)+1)%len(all)]
}

// read reads the page of a talk.
func read(path string) (p Page, err error) {
	f, err := os.Open(path)
	if err != nil {
		return p, err
	}
	text, err := io.ReadAll(io.LimitReader(f, mostBytes))
	if err = errors.Join(err, f.Close()); err == nil {
		err = json.Unmarshal(text, &p)
	}
	return p, err
}
