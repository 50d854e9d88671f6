// Package settings has the files with what one start of the program remembers for the next: what the learner has done,
// and settings.
package settings

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"etcdscope/cluster/locale"
	"etcdscope/lessons"
)

// Settings is what one start of the program remembers for the next.
type Settings struct {
	Lang *locale.Lang // nil if the user never chose one
	Page string       // the address of the web pages, as the user has named it
	Seen bool         // the first minute
}

// seenFirst is the line that says that the first minute was seen.
const seenFirst = "first minute seen"

// mostSettings bounds what is read, in bytes: the file may be anything by now.
const mostSettings = 64 << 10

// SettingsPath is the file beside the learner's progress, or "" when the system has no place for it.
func SettingsPath() string {
	if progress := ProgressPath(); progress != "" {
		return filepath.Join(filepath.Dir(progress), "settings")
	}
	return ""
}

// LoadSettings reads what is there and passes over what it does not know.
func LoadSettings(path string) (s Settings) {
	f, err := os.Open(path)
	if err != nil {
		return s
	}
	defer f.Close() //nolint:errcheck // nothing was written
	for lines := bufio.NewScanner(io.LimitReader(f, mostSettings)); lines.Scan(); {
		switch line := strings.TrimSpace(lines.Text()); line {
		case seenFirst:
			s.Seen = true
		default:
			if page, ok := strings.CutPrefix(line, "page "); ok {
				s.Page = page
			} else if tag, ok := strings.CutPrefix(line, "lang "); ok {
				if l, ok := locale.Parse(tag); ok {
					s.Lang = &l
				}
			}
		}
	}
	return s
}

// SaveSettings replaces the file in one step. Without a path it keeps nothing.
func SaveSettings(path string, s Settings) error {
	if path == "" {
		return nil
	}
	text := ""
	if s.Lang != nil {
		text = "lang " + s.Lang.Tag() + "\n"
	}
	if s.Page != "" {
		text += "page " + s.Page + "\n"
	}
	if s.Seen {
		text += seenFirst + "\n"
	}
	return writeWhole(path, func(w io.Writer) error {
		_, err := io.WriteString(w, text)
		return err
	})
}

// LoadProgress reads the learner's progress; a file that is something else counts as none.
func LoadProgress(path string) *lessons.Progress {
	if p, err := readProgress(path); err == nil {
		return p
	}
	return &lessons.Progress{}
}

func readProgress(path string) (*lessons.Progress, error) {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() { // a pipe would never end
		return nil, errors.Join(fs.ErrNotExist, err)
	}
	data, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	return lessons.LoadProgress(path, bytes.NewReader(data))
}

// SaveProgress replaces the file in one step, so that a kill in the middle loses nothing. What another window has
// learnt meanwhile is taken over, and a file that is something else is put aside. Without a path it keeps nothing.
func SaveProgress(path string, p *lessons.Progress) error {
	if path == "" {
		return nil
	}
	switch there, err := readProgress(path); {
	case err == nil:
		p.Merge(there)
	case !errors.Is(err, fs.ErrNotExist):
		if err := os.Rename(path, path+".old"); err != nil {
			return err
		}
	}
	if err := writeWhole(path, p.Save); err != nil {
		return err
	}
	p.MarkSaved()
	return nil
}

// writeWhole writes a file beside path and renames it into place.
func writeWhole(path string, write func(w io.Writer) error) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return err
	}
	f, err := os.CreateTemp(filepath.Dir(path), ".etcdscope-*")
	if err != nil {
		return err
	}
	err = errors.Join(write(f), f.Sync(), f.Close())
	if err == nil {
		err = os.Rename(f.Name(), path)
	}
	if err != nil {
		if gone := os.Remove(f.Name()); gone != nil && !errors.Is(gone, fs.ErrNotExist) {
			err = errors.Join(err, gone)
		}
	}
	return err
}

// ProgressPath is where a learner's progress is kept, or "" when the system has no place for it.
func ProgressPath() string {
	dir, err := os.UserConfigDir()
	if err != nil {
		return ""
	}
	return filepath.Join(dir, "etcdscope", "progress")
}
