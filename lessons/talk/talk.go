package talk

import (
	"iter"
	"strings"

	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/lessons/i18n"
)

// Talk is a script to show to an audience.
type Talk struct {
	File  string      // as given to Read; stands in errors
	Title i18n.String // a comment in the first line; without one, File
	Text  string      // all of it

	// Body is the line behind those that say which cluster it is. A caller that carries out the text itself begins there.
	Body int

	Scenes []Scene

	head []*command.Call
}

// Scene is what happens from one stop to the next. It begins at a mark: a presenter stops there, and a recording lets
// viewers read. What stands before the first mark is a scene without a name, and so is what follows a question that is
// asked on the way.
type Scene struct {
	Name     string // of the mark
	At       int    // the line where it begins
	Caption  i18n.String
	Notes    []i18n.String // for the speaker
	Question *Question
	Show     string // the view at its start, as in the show command
	Lines    []Line // what happens then, up to the next scene
}

// Question is asked before the lines of its scene give the answer.
type Question struct {
	At      int
	Text    i18n.String
	Answers []i18n.String // none: people think
}

// Line is a line that does something.
type Line struct {
	At   int
	Text string

	// Cue is what the line means if it is only for the audience: show, wait, slow, fast or expect. Otherwise it is nil,
	// and the line is for the session.
	Cue *command.Call

	often int
	lines []Line // of a repeat: carried out so often, in place of Text
}

// Play goes through the lines of a scene in the order in which they are carried out: what is repeated comes again.
func (s *Scene) Play() iter.Seq[Line] {
	return func(yield func(Line) bool) {
		for _, l := range s.Lines {
			if l.often == 0 && !yield(l) {
				return
			}
			for range l.often {
				for _, l := range l.lines {
					if !yield(l) {
						return
					}
				}
			}
		}
	}
}

// Name is what a talk that comes with the program is called, or the file without its ending.
func (t *Talk) Name() string { return strings.TrimSuffix(t.File, ".txt") }

// Start is the scene with which the talk begins: what stands before the first mark only prepares it.
func (t *Talk) Start() int {
	if first := &t.Scenes[0]; len(t.Scenes) > 1 && first.Name == "" && first.Question == nil {
		return 1
	}
	return 0
}

// Config is the cluster of the talk: what its first lines do not say is as in base.
func (t *Talk) Config(base config.Config) (config.Config, error) {
	for _, c := range t.head {
		var err error
		if base, err = with(base, c); err != nil {
			return base, err
		}
	}
	return base, nil
}

// Says whether the first lines decide a part of the cluster: seed, nodes, profile, rules or rule.
func (t *Talk) Says(part string) bool {
	for _, c := range t.head {
		if c.Spec.Name == part {
			return true
		}
	}
	return false
}
