package talk

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command"
	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/config"
	"etcdscope/cluster/locale"
	"etcdscope/cluster/opcode"
	"etcdscope/lessons/i18n"
)

// reader holds the state of parsing one script.
type reader struct {
	*Talk
	config   config.Config // cluster configuration so far
	open     bool          // whether members may have been added
	begun    bool          // whether the configuration lines at the top have ended
	moved    bool          // whether the current scene has changed the simulation
	shown    string
	problems []error
}

// Read parses a script. The error lists every problem with its file and line.
func Read(name, text string) (*Talk, error) { return ReadWithConfig(config.Config{}, name, text) }

// ReadWithConfig is like Read, but uses base for the settings that the script does not specify. Whether a line is valid
// depends on which members exist.
func ReadWithConfig(base config.Config, name, text string) (*Talk, error) {
	r := &reader{
		Talk:  &Talk{File: name, Title: i18n.String{i18n.English: name}, Text: text, BodyLine: 1},
		shown: cue.Cluster,
	}
	var err error
	if r.config, err = base.Complete(); err != nil {
		return nil, err
	}
	r.begin(Scene{LineNumber: 1})
	n := 0
	for text := range strings.SplitSeq(text, "\n") {
		n++
		text = strings.TrimSuffix(text, "\r")
		if title, ok := strings.CutPrefix(text, "# "); ok && n == 1 {
			r.Title = locale.Split(title)
		}
		call, err := r.parse(text)
		if err != nil {
			r.problems = append(r.problems, fmt.Errorf("%s:%d: %w", name, n, err))
		} else if call != nil {
			r.line(n, text, call)
		}
	}
	if first := &r.Scenes[0]; len(r.Scenes) > 1 && len(first.Lines) == 0 && first.Question == nil {
		r.Scenes[1].Notes = slices.Concat(first.Notes, r.Scenes[1].Notes)
		r.Scenes = r.Scenes[1:]
	}
	return r.Talk, errors.Join(r.problems...)
}

// parse parses a line without running it. The leader is unknown, so the line is accepted if it is valid for any leader.
func (r *reader) parse(text string) (call *command.Call, err error) {
	nodes := r.config.Nodes
	if r.open {
		nodes = config.MaxNodes
	}
	for leader := 1; leader <= nodes; leader++ {
		if call, err = command.Parse(text, nodes, uint64(leader)); err == nil {
			return call, nil
		}
	}
	return nil, err
}

// line adds a parsed line to the talk.
func (r *reader) line(at int, text string, c *command.Call) {
	s := &r.Scenes[len(r.Scenes)-1]
	if !r.begun && isHead(c) {
		r.head, r.BodyLine = append(r.head, c), at+1
		r.build(at, c)
		return
	}
	r.begun = true
	switch {
	case c.Action == command.Mark:
		r.begin(Scene{Name: c.Name, LineNumber: at, Caption: c.Message})
	case c.Action == command.Note:
		s.Notes = append(s.Notes, c.Message)
	case c.Action == command.Ask:
		if r.moved || s.Question != nil {
			s = r.begin(Scene{LineNumber: at})
		}
		s.Question = &Question{LineNumber: at, Text: c.Message, Answers: c.Answers}
	case c.Action == command.Show && !r.moved:
		r.shown, s.Show = c.Name, c.Name
	default:
		r.moved = r.moved || !c.IsCue()
		if c.Action == command.Show {
			r.shown = c.Name
		}
		s.Lines = append(s.Lines, r.newLine(at, text, c))
		r.join(at, c)
	}
}

func (r *reader) begin(s Scene) *Scene {
	s.Show, r.moved = r.shown, false
	r.Scenes = append(r.Scenes, s)
	return &r.Scenes[len(r.Scenes)-1]
}

// newLine converts a call to a Line. It keeps the text for the session to parse again, because the leader was only
// guessed.
func (r *reader) newLine(at int, text string, c *command.Call) Line {
	l := Line{LineNumber: at, Text: strings.TrimSpace(text)}
	switch {
	case c.IsCue():
		l.Directive = c
	case c.Action == command.Repeat:
		l.count = c.N
		for _, text := range c.Lines {
			if c, err := r.parse(text); err == nil && c != nil {
				l.lines = append(l.lines, r.newLine(at, text, c))
			}
		}
	}
	return l
}

// isHead reports whether a command sets the initial cluster configuration.
func isHead(c *command.Call) bool {
	if c.Command == nil {
		return c.Action == command.Recreate
	}
	switch c.Command.Action.(type) {
	case *command.Rule, *command.Rules:
		return true
	}
	return false
}

// with returns c as modified by a configuration command.
func with(c config.Config, call *command.Call) (config.Config, error) {
	if call.Action == command.Recreate {
		return c.With(call.Difference.Change)
	}
	if o, ok := call.Command.Action.(*command.Rule); ok {
		return c.With(config.Change{Kind: config.ChangeRule, Name: o.Name, Value: o.Value()})
	}
	var err error
	c.Off, err = config.Preset(call.Command.Action.(*command.Rules).Preset)
	return c, err
}

// build applies a configuration command.
func (r *reader) build(at int, c *command.Call) {
	var err error
	if r.config, err = with(r.config, c); err != nil {
		r.problems = append(r.problems, fmt.Errorf("%s:%d: %w", r.File, at, err))
	}
}

// join records whether a command may add members.
func (r *reader) join(at int, c *command.Call) {
	switch {
	case c.Action == command.Recreate:
		r.build(at, c)
		r.open = false
	case c.Action == command.Load, c.Action == command.Twin, c.Action == command.Repeat,
		c.Command != nil && (c.Command.Kind == opcode.SetInitialState || c.Command.Kind == opcode.SnapshotRestore ||
			c.Command.ClientAction != nil && api.TraitsOf(c.Command.ClientAction.Body).Mode == api.ConfChange):
		r.open = true
	}
}
