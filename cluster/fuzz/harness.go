package fuzz

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"etcdscope/cluster/command"
	"etcdscope/cluster/session"
)

// harness executes the lines of a run in a session.
type harness struct {
	*session.Session
	dir      string // temporary directory for the files that the run writes and reads
	accepted []string
}

// newHarness starts a session with the run's configuration.
func (r *Run) newHarness(o session.Options) (*harness, error) {
	s, err := session.New(r.Config, o)
	if err != nil {
		return nil, err
	}
	dir, err := os.MkdirTemp(o.Dir, "etcdscope-fuzz-")
	if err != nil {
		return nil, errors.Join(err, s.Close())
	}
	return &harness{Session: s, dir: dir}, nil
}

func (t *harness) cleanup() error { return errors.Join(t.Close(), os.RemoveAll(t.dir)) }

// runLine parses and executes a line. A rejected line, such as "crash leader" when there is no leader, returns an error
// and changes nothing.
func (t *harness) runLine(line string) (*command.Call, error) {
	call, err := t.parse(&line)
	if err != nil || call == nil {
		return nil, err
	}
	t.localizePaths(call)
	if _, err := t.Run(call); err != nil {
		return call, err
	}
	t.accepted = append(t.accepted, line)
	return call, nil
}

// parse parses a line, after replacing "#?" in it with the ID of the latest message in flight.
func (t *harness) parse(line *string) (*command.Call, error) {
	v := t.View()
	if strings.Contains(*line, "#?") {
		if len(v.InFlight) == 0 {
			return nil, errors.New("no message is in flight")
		}
		newest := v.InFlight[len(v.InFlight)-1].ID
		*line = strings.ReplaceAll(*line, "#?", "#"+strconv.FormatUint(newest, 10))
	}
	return command.Parse(*line, len(v.Members), v.LeaderID())
}

// localizePaths redirects the file arguments of c into the harness's directory.
func (t *harness) localizePaths(c *command.Call) {
	switch {
	case c.Command != nil && command.SnapshotSaveOf(c.Command) != nil:
		backup := command.SnapshotSaveOf(c.Command)
		backup.File = filepath.Join(t.dir, backup.File)
	case c.Command != nil && command.RestoreOf(c.Command) != nil:
		how := command.RestoreOf(c.Command)
		how.File = filepath.Join(t.dir, how.File)
	case c.Action == command.SnapshotStatus:
		c.Name = filepath.Join(t.dir, c.Name)
	}
}

// Text returns the run as a script for "etcdscope run".
func (r *Run) Text() string {
	c := &r.Config
	flags := fmt.Sprintf("--nodes %d --seed %d --profile %s", c.Nodes, c.Seed, c.Profile)
	for _, rule := range c.Off {
		flags += " --rule " + rule + "=off"
	}
	text := "# etcdscope run repro.txt " + flags + "\n"
	for _, line := range r.Lines {
		text += withUnit(line) + "\n"
	}
	return text
}

// withUnit adds the unit "ticks" to a line of the form "run N".
func withUnit(line string) string {
	n, is := strings.CutPrefix(line, "run ")
	if _, err := strconv.Atoi(n); !is || err != nil {
		return line
	}
	if n == "1" {
		return "run 1 tick"
	}
	return line + " ticks"
}
