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

// harness is where a run is played.
type harness struct {
	*session.Session
	dir      string // for the files that a run writes and reads
	accepted []string
}

// newHarness starts the cluster of a run.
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

// runLine carries out a line. A refusal is an error and changes nothing: such as "leader" when there is none.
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

// parse parses a line. A message that it leaves open becomes the newest one on its way.
func (t *harness) parse(line *string) (*command.Call, error) {
	v := t.View()
	if strings.Contains(*line, "#?") {
		if len(v.InFlight) == 0 {
			return nil, errors.New("no message is on its way")
		}
		newest := v.InFlight[len(v.InFlight)-1].ID
		*line = strings.ReplaceAll(*line, "#?", "#"+strconv.FormatUint(newest, 10))
	}
	return command.Parse(*line, len(v.Members), v.LeaderID())
}

// localizePaths lets the files of a run be in its own directory.
func (t *harness) localizePaths(c *command.Call) {
	switch {
	case c.Command != nil && command.Backup(c.Command) != nil:
		backup := command.Backup(c.Command)
		backup.File = filepath.Join(t.dir, backup.File)
	case c.Command != nil && command.Restoring(c.Command) != nil:
		how := command.Restoring(c.Command)
		how.File = filepath.Join(t.dir, how.File)
	case c.Action == command.BackupStatus:
		c.Name = filepath.Join(t.dir, c.Name)
	}
}

// Text is the run as a scenario for etcdscope run.
func (r *Run) Text() string {
	c := &r.Config
	flags := fmt.Sprintf("--nodes %d --seed %d --profile %s", c.Nodes, c.Seed, c.Profile)
	for _, rule := range c.Off {
		flags += " --rule " + rule + "=off"
	}
	text := "# etcdscope run story.txt " + flags + "\n"
	for _, line := range r.Lines {
		text += withUnit(line) + "\n"
	}
	return text
}

// withUnit says what a bare number behind run counts.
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
