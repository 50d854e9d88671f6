// Package settings loads and saves the user's settings and lesson progress.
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

// Settings holds the preferences that persist between runs.
type Settings struct {
	Lang           *locale.Lang // nil if the user never chose one
	SiteURL        string       // base URL for share links, as configured by the user
	OnboardingSeen bool         // whether the user has seen the onboarding
	Theme          string       // name of the theme, or "" to detect it; the file may hold any text here
	View           string       // name of the view in which free play starts, or ""; likewise unchecked
	Projector      bool         // whether to start in projector mode
}

// onboardingSeenLine is the line in the settings file that records OnboardingSeen.
const onboardingSeenLine = "first minute seen"

// projectorLine is the line in the settings file that records Projector.
const projectorLine = "projector on"

// maxSettingsSize limits how many bytes are read, in case the file has been replaced by something else.
const maxSettingsSize = 64 << 10

// SettingsPath returns the path of the settings file, or "" if the system has no configuration directory.
func SettingsPath() string {
	if progress := ProgressPath(); progress != "" {
		return filepath.Join(filepath.Dir(progress), "settings")
	}
	return ""
}

// LoadSettings reads the settings file at path. It ignores unknown lines, and returns the zero Settings if the file
// cannot be opened.
func LoadSettings(path string) (s Settings) {
	f, err := os.Open(path)
	if err != nil {
		return s
	}
	defer f.Close() //nolint:errcheck // nothing was written
	for lines := bufio.NewScanner(io.LimitReader(f, maxSettingsSize)); lines.Scan(); {
		switch line := strings.TrimSpace(lines.Text()); line {
		case onboardingSeenLine:
			s.OnboardingSeen = true
		case projectorLine:
			s.Projector = true
		default:
			if name, ok := strings.CutPrefix(line, "theme "); ok {
				s.Theme = name
			} else if name, ok := strings.CutPrefix(line, "view "); ok {
				s.View = name
			} else if page, ok := strings.CutPrefix(line, "page "); ok {
				s.SiteURL = page
			} else if tag, ok := strings.CutPrefix(line, "lang "); ok {
				if l, ok := locale.Parse(tag); ok {
					s.Lang = &l
				}
			}
		}
	}
	return s
}

// SaveSettings atomically replaces the settings file. It does nothing if path is empty.
func SaveSettings(path string, s Settings) error {
	if path == "" {
		return nil
	}
	text := ""
	if s.Lang != nil {
		text = "lang " + s.Lang.Tag() + "\n"
	}
	if s.SiteURL != "" {
		text += "page " + s.SiteURL + "\n"
	}
	if s.Theme != "" {
		text += "theme " + s.Theme + "\n"
	}
	if s.View != "" {
		text += "view " + s.View + "\n"
	}
	if s.Projector {
		text += projectorLine + "\n"
	}
	if s.OnboardingSeen {
		text += onboardingSeenLine + "\n"
	}
	return writeAtomic(path, func(w io.Writer) error {
		_, err := io.WriteString(w, text)
		return err
	})
}

// LoadProgress reads the progress file at path. It returns empty progress if the file is missing or invalid.
func LoadProgress(path string) *lessons.Progress {
	if p, err := readProgress(path); err == nil {
		return p
	}
	return &lessons.Progress{}
}

func readProgress(path string) (*lessons.Progress, error) {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() { // reading a pipe could block forever
		return nil, errors.Join(fs.ErrNotExist, err)
	}
	data, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	return lessons.LoadProgress(path, bytes.NewReader(data))
}

// SaveProgress atomically replaces the progress file. It first merges in any progress that another process has saved.
// An existing file that cannot be parsed is renamed to path+".old". SaveProgress does nothing if path is empty.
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
	if err := writeAtomic(path, p.Save); err != nil {
		return err
	}
	p.MarkSaved()
	return nil
}

// writeAtomic writes a temporary file in the directory of path and renames it to path.
func writeAtomic(path string, write func(w io.Writer) error) error {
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

// ProgressPath returns the path of the progress file, or "" if the system has no configuration directory.
func ProgressPath() string {
	dir, err := os.UserConfigDir()
	if err != nil {
		return ""
	}
	return filepath.Join(dir, "etcdscope", "progress")
}
