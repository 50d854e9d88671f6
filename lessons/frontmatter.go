package lessons

import (
	"bytes"
	"errors"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	yamlparser "github.com/goccy/go-yaml/parser"

	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/config"
	"etcdscope/cluster/locale"
	"etcdscope/lessons/exercise"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// front parses the front matter and returns the offset of the first byte after it.
func (r *reader) front() (int, bool) {
	if !bytes.HasPrefix(r.src, []byte("---\n")) {
		r.problem(1, i18n.Text("fix.front-begins"))
		return 0, false
	}
	end := bytes.Index(r.src, []byte("\n---\n"))
	if end < 0 {
		r.problem(1, i18n.Text("fix.front-ends"))
		return 0, false
	}
	block := r.src[4 : end+1]
	if len(block) > maxFront || bytes.Count(block, []byte("{"))+bytes.Count(block, []byte("[")) > 100 {
		r.problem(1, i18n.Text("fix.front-long"), "of", maxFront)
		return 0, false
	}
	node, ok := r.yaml(block, 1)
	if ok { // otherwise the lesson's languages are unknown, so parsing stops
		r.frontMatter(node, 1)
	}
	return end + len("\n---\n"), ok
}

// yaml parses a block that contains one YAML mapping. above is the number of the line before the block.
func (r *reader) yaml(block []byte, above int) (*ast.MappingNode, bool) {
	file, err := yamlparser.ParseBytes(block, 0)
	if err != nil {
		line, msg := above, err.Error()
		var syntax yaml.Error
		if errors.As(err, &syntax) {
			line, msg = above+syntax.GetToken().Position.Line, syntax.GetMessage()
		}
		if strings.Contains(msg, "'\t'") {
			r.problem(line, i18n.Text("fix.tab"))
		} else {
			r.problem(line, i18n.Text("fix.yaml"), "why", msg)
		}
		return nil, false
	}
	if len(file.Docs) == 1 {
		if m, ok := file.Docs[0].Body.(*ast.MappingNode); ok {
			return m, true
		}
	}
	r.problem(above+1, i18n.Text("fix.mapping"))
	return nil, false
}

// field is one "key: value" of a mapping.
type field struct {
	key   string
	value ast.Node
	at    int
}

// fields returns the fields of a mapping that have known keys, and reports the others as problems.
func (r *reader) fields(m *ast.MappingNode, above int, what i18n.String, known []string) []field {
	var out []field
	for _, v := range m.Values {
		key := v.Key.GetToken()
		f := field{key.Value, v.Value, above + key.Position.Line}
		if !slices.Contains(known, f.key) {
			r.problem(f.at, unlisted(what, f.key, known))
			continue
		}
		out = append(out, f)
	}
	return out
}

var metaKeys = []string{
	"id", "title", "kind", "form", "minutes", "needs", "lesson", "covers", "clients", "ports", "scene", "view",
	"subtitle", "terms", "reading", "exercises",
}

var (
	lessonID   = regexp.MustCompile(`^[a-z][a-z0-9-]{1,29}$`)
	inventory  = regexp.MustCompile(`^[A-Z]{2}[0-9]{2}$`)
	written    = regexp.MustCompile(`^[a-z][a-z0-9/-]{0,11}=[a-z0-9]{1,12}$`)
	personName = regexp.MustCompile(`^[A-Z][a-z]{1,9}$`)
	memberName = regexp.MustCompile(`^n[1-9]$`)
)

// frontMatter parses the fields of the front matter.
func (r *reader) frontMatter(m *ast.MappingNode, above int) {
	l := r.lesson
	for _, f := range r.fields(m, above, i18n.Text("part.field"), metaKeys) {
		r.meta = append(r.meta, f.key)
		switch f.key {
		case "id":
			l.ID = r.matching(f, lessonID, i18n.Text("form.id"))
		case "title":
			l.Title, l.TitleLine = r.title(f, above), f.at
		case "subtitle":
			langs := r.langs
			l.Subtitle = r.title(f, above)
			r.langs = langs
		case "terms":
			l.Terms = r.terms(f, above)
		case "reading":
			l.Reading = r.reading(f, above)
		case "kind":
			l.Kind = r.oneOf(f, kinds)
		case "exercises":
			l.Exercises = exercise.Topic(r.oneOf(f, exercise.Topics()))
		case "form":
			l.ExerciseType = r.oneOf(f, forms)
		case "minutes":
			l.Minutes = int(r.number(f, 1, 120))
		case "needs":
			l.Prerequisites = r.matchingList(f, above, lessonID, i18n.Text("form.ids"))
		case "lesson":
			l.NextLesson = r.matching(f, lessonID, i18n.Text("form.id"))
		case "clients":
			for _, name := range r.matchingList(f, above, personName, i18n.Text("form.clients")) {
				l.Clients = append(l.Clients, name.Text)
			}
		case "ports":
			l.UsesEtcdctl = r.oneOf(f, []string{"loopback"}) != ""
		case "covers":
			l.Topics = r.matchingList(f, above, inventory, i18n.Text("form.rows"))
		case "scene":
			l.Scene = r.sceneField(f, above)
		case "view":
			l.View = r.viewField(f, above)
		}
	}
}

func (r *reader) title(f field, above int) i18n.String {
	var t i18n.String
	m, ok := f.value.(*ast.MappingNode)
	if !ok {
		r.problem(f.at, i18n.Text("fix.title"))
		return t
	}
	var langs []i18n.Lang
	for _, g := range r.fields(m, above, i18n.Text("part.language"), locale.Tags()) {
		l, _ := locale.Parse(g.key)
		t[l], langs = r.word(g), append(langs, l)
	}
	if len(langs) > 0 {
		r.langs = slices.Sorted(slices.Values(langs))
	}
	return t
}

var sceneKeys = []string{"nodes", "profile", "timing", "seed", "rules", "leader", "client", "writes", "commands"}

func (r *reader) sceneField(f field, above int) Scene {
	m, ok := f.value.(*ast.MappingNode)
	if !ok {
		r.problem(f.at, i18n.Text("fix.form"), "key", f.key, "form", "{ nodes: 3, seed: 1, … }")
		return Scene{LineNumber: f.at}
	}
	return r.scene(m, above, f.at)
}

// scene parses the fields of a scene, in the front matter or in a scene block.
func (r *reader) scene(m *ast.MappingNode, above, at int) Scene {
	s := Scene{LineNumber: at, Nodes: 3, Profile: config.ProfileNames()[0], Seed: 1}
	for _, f := range r.fields(m, above, i18n.Text("part.scene-field"), sceneKeys) {
		switch f.key {
		case "nodes":
			s.Nodes = int(r.number(f, 1, config.MaxNodes))
		case "profile", "timing":
			s.Profile = r.oneOf(f, config.ProfileNames())
		case "seed":
			s.Seed = r.number(f, 0, math.MaxUint64)
		case "rules":
			s.DisabledRules = r.rules(f, above)
		case "leader":
			s.Leader = r.member(f)
		case "client":
			s.Client = r.member(f)
		case "writes":
			s.Writes = r.matchingList(f, above, written, i18n.Text("form.writes"))
		case "commands":
			s.Commands = r.list(f, above, i18n.Text("form.commands"))
			r.countCommands(s.Commands)
		}
	}
	for _, m := range []raft.ID{s.Leader, s.Client} {
		if int(m) > s.Nodes {
			r.problem(at, i18n.Text("fix.scene-member"), "member", i18n.Member(m), "n", s.Nodes)
		}
	}
	return s
}

// rules parses { prevote: off, … } or a preset name and returns the sorted names of the disabled rules.
func (r *reader) rules(f field, above int) []string {
	if word, ok := f.value.(*ast.StringNode); ok {
		if off, err := config.Preset(word.Value); err == nil {
			return off
		}
	}
	m, ok := f.value.(*ast.MappingNode)
	if !ok {
		r.problem(f.at, i18n.Text("fix.form"), "key", f.key, "form", "{ prevote: off, … }, paper, etcd")
		return nil
	}
	var names, off []string
	for _, rule := range config.Rules() {
		names = append(names, rule.Name)
	}
	for _, g := range r.fields(m, above, i18n.Text("part.rule"), names) {
		if r.oneOf(g, []string{"on", "off"}) == "off" {
			off = append(off, g.key)
		}
	}
	slices.Sort(off)
	return off
}

func (r *reader) viewField(f field, above int) View {
	m, ok := f.value.(*ast.MappingNode)
	if !ok {
		r.problem(f.at, i18n.Text("fix.form"), "key", f.key, "form", "{ show: cluster, layers: [log] }")
		return View{}
	}
	return r.view(m, above)
}

func (r *reader) view(m *ast.MappingNode, above int) View {
	var v View
	known := []string{"show", "member", "layers", "focus", "zoom"}
	for _, f := range r.fields(m, above, i18n.Text("part.view-field"), known) {
		switch f.key {
		case "show":
			v.Focus = []string{r.pane(Line{r.word(f), f.at})}
		case "member":
			v.Member = r.member(f)
		case "layers":
			v.Layers = []string{}
			for _, l := range r.list(f, above, i18n.Text("form.layers")) {
				r.need(slices.Contains(cue.Layers(), l.Text), l.LineNumber, unlisted(i18n.Text("part.layer"), l.Text, cue.Layers()))
				v.Layers = append(v.Layers, l.Text)
			}
		case "focus":
			for _, l := range r.list(f, above, i18n.Text("form.panes")) {
				v.Focus = append(v.Focus, r.pane(l))
			}
		case "zoom":
			v.Zoom = r.pane(Line{r.word(f), f.at})
		}
	}
	return v
}

func (r *reader) pane(l Line) string {
	if !cue.IsScreen(l.Text) {
		r.problem(l.LineNumber, unlisted(i18n.Text("part.pane"), l.Text, cue.Screens()))
	}
	return l.Text
}

// word returns the text of a scalar value.
func (r *reader) word(f field) string {
	switch f.value.(type) {
	case *ast.StringNode, *ast.IntegerNode, *ast.BoolNode, *ast.FloatNode:
		if w := strings.TrimSpace(f.value.GetToken().Value); w != "" {
			return w
		}
	}
	r.problem(f.at, i18n.Text("fix.word"), "key", f.key)
	return ""
}

func (r *reader) oneOf(f field, known []string) string {
	w := r.word(f)
	if w != "" && !slices.Contains(known, w) {
		r.problem(f.at, unlisted(i18n.Literal(f.key), w, known))
	}
	return w
}

func (r *reader) matching(f field, pattern *regexp.Regexp, want i18n.String) string {
	w := r.word(f)
	if w != "" && !pattern.MatchString(w) {
		r.problem(f.at, i18n.Text("fix.misfit"), "key", f.key, "word", short(w), "form", want)
	}
	return w
}

func (r *reader) number(f field, low, high uint64) uint64 {
	w := r.word(f)
	n, err := strconv.ParseUint(w, 10, 64)
	if w != "" && (err != nil || n < low || n > high) {
		r.problem(f.at, i18n.Text("fix.number"), "key", f.key, "word", short(w), "from", low, "to", high)
		return high
	}
	return n
}

func (r *reader) member(f field) raft.ID {
	w := r.word(f)
	if !memberName.MatchString(w) {
		r.problem(f.at, i18n.Text("fix.misfit"), "key", f.key, "word", short(w), "form", i18n.Text("form.member"))
		return 0
	}
	return raft.ID(w[1] - '0')
}

// list parses a sequence of scalar values.
func (r *reader) list(f field, above int, want i18n.String) []Line {
	seq, ok := f.value.(*ast.SequenceNode)
	if !ok {
		r.problem(f.at, i18n.Text("fix.list"), "key", f.key, "form", want)
		return nil
	}
	var out []Line
	for _, v := range seq.Values {
		item := field{f.key, v, f.at}
		if v != nil && v.GetToken() != nil {
			item.at = above + v.GetToken().Position.Line
		}
		if w := r.word(item); w != "" {
			out = append(out, Line{w, item.at})
		}
	}
	return out
}

func (r *reader) matchingList(f field, above int, pattern *regexp.Regexp, want i18n.String) []Line {
	lines := r.list(f, above, want)
	for _, l := range lines {
		if !pattern.MatchString(l.Text) {
			r.problem(l.LineNumber, i18n.Text("fix.list-item"), "key", f.key, "word", short(l.Text), "form", want)
		}
	}
	return lines
}
