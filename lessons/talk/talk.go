package talk

import (
	"iter"
	"strings"

	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/lessons/i18n"
)

// Talk is a parsed presentation script.
type Talk struct {
	File  string      // file name as given to Read, used in errors
	Title i18n.String // the comment on the first line, or else File
	Text  string      // complete source text

	// BodyLine is the number of the first line after the cluster configuration. Callers that execute Text themselves start
	// at that line.
	BodyLine int

	Scenes []Scene

	head []*command.Call
}

// Scene is one slide of a talk. It starts at a "mark" command, where a presenter stops and a recording pauses. The
// lines before the first mark form an unnamed scene, as do the lines after a question in the middle of a scene.
type Scene struct {
	Name       string // name of the mark
	LineNumber int    // number of the scene's first line
	Caption    i18n.String
	Notes      []i18n.String // speaker notes
	Question   *Question
	Show       string // view displayed at the start of the scene, as in the show command
	Lines      []Line // commands up to the next scene
}

// Question is a question for the audience. The commands of its scene then demonstrate the answer.
type Question struct {
	LineNumber int
	Text       i18n.String
	Answers    []i18n.String // options; empty for an open question
}

// Line is an executable line of a script.
type Line struct {
	LineNumber int
	Text       string

	// Directive is the parsed command if the line affects only the presentation: show, wait, slow, fast or expect.
	// Otherwise Directive is nil and the session executes Text.
	Directive *command.Call

	count int
	lines []Line // body of a repeat, run count times instead of Text
}

// ExpandedLines returns the lines of a scene in execution order, with repeats expanded.
func (s *Scene) ExpandedLines() iter.Seq[Line] {
	return func(yield func(Line) bool) {
		for _, l := range s.Lines {
			if l.count == 0 && !yield(l) {
				return
			}
			for range l.count {
				for _, l := range l.lines {
					if !yield(l) {
						return
					}
				}
			}
		}
	}
}

// Name returns the talk's file name without the .txt extension.
func (t *Talk) Name() string { return strings.TrimSuffix(t.File, ".txt") }

// Start returns the index of the first scene to present. Lines before the first mark are only setup.
func (t *Talk) Start() int {
	if first := &t.Scenes[0]; len(t.Scenes) > 1 && first.Name == "" && first.Question == nil {
		return 1
	}
	return 0
}

// Config returns base as modified by the talk's configuration lines.
func (t *Talk) Config(base config.Config) (config.Config, error) {
	for _, c := range t.head {
		var err error
		if base, err = with(base, c); err != nil {
			return base, err
		}
	}
	return base, nil
}

// Configures reports whether the talk's configuration lines include the given command: seed, nodes, profile, rules or
// rule.
func (t *Talk) Configures(part string) bool {
	for _, c := range t.head {
		if c.Spec.Name == part {
			return true
		}
	}
	return false
}
