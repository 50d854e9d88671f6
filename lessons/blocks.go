package lessons

import (
	"slices"
	"strconv"
	"strings"

	"github.com/yuin/goldmark/ast"

	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/locale"
	"etcdscope/lessons/i18n"
)

// fenceBlock is a fenced code block: its name, the arguments after the name, and its lines.
type fenceBlock struct {
	name, args string
	at         int
	lines      []Line
}

// fences returns the supported block names and their parsers.
func fences() []struct {
	name string
	read func(*reader, fenceBlock)
} {
	return []struct {
		name string
		read func(*reader, fenceBlock)
	}{
		{"film", (*reader).readFilm},
		{"predict", (*reader).readPredict},
		{"ask", (*reader).readAsk},
		{"do", func(r *reader, f fenceBlock) { r.once(&r.step.Do, padded("do"), f.lines) }},
		{"choose", (*reader).readChoose},
		{"moves", (*reader).readMoves},
		{"solution", (*reader).readSolution},
		{"story", (*reader).readStory},
		{"goal", (*reader).readGoal},
		{"hint", (*reader).readHint},
		{"mistake", (*reader).readMistake},
		{"observe", (*reader).readObserve},
		{"explain", func(r *reader, f fenceBlock) { r.once(&r.step.Explain, padded("explain"), f.lines) }},
		{"note", (*reader).readNote},
		{"pause", (*reader).readPause},
		{"curtain", (*reader).readCurtain},
		{"view", (*reader).readView},
		{"highlight", (*reader).readHighlight},
		{"allow", func(r *reader, f fenceBlock) { r.step.Allow = append(r.step.Allow, words(f.lines)...) }},
		{"deny", func(r *reader, f fenceBlock) { r.step.Deny = append(r.step.Deny, words(f.lines)...) }},
		{"link", (*reader).readLink},
		{"scene", (*reader).readScene},
	}
}

// fence parses one fenced block.
func (r *reader) fence(n *ast.FencedCodeBlock, at int) {
	f := fenceBlock{at: at, lines: r.segment(n)}
	if n.Info != nil {
		info := strings.TrimSpace(string(n.Info.Segment.Value(r.src)))
		f.name, f.args, _ = strings.Cut(info, " ")
		f.args = strings.TrimSpace(f.args)
	}
	last := at
	if len(f.lines) > 0 {
		last = f.lines[len(f.lines)-1].LineNumber
	}
	runsOn := slices.ContainsFunc(f.lines, func(l Line) bool { return strings.HasPrefix(l.Text, "```") })
	if runsOn || !isFenceEnd(r.lineText(last+1)) {
		r.problem(at, i18n.Text("fix.open-block"), "block", f.name)
	}
	if !runsOn {
		r.dispatch(f)
	}
}

func isFenceEnd(line string) bool {
	mark := strings.TrimSpace(line)
	return len(mark) >= 3 && (strings.Trim(mark, "`") == "" || strings.Trim(mark, "~") == "")
}

func (r *reader) dispatch(f fenceBlock) {
	var known []string
	for _, k := range fences() {
		if k.name == f.name && r.allowedHere(f) {
			k.read(r, f)
		}
		known = append(known, k.name)
	}
	switch {
	case f.name == "":
		r.problem(f.at, i18n.Text("fix.nameless-block"), "known", known)
	case !slices.Contains(known, f.name):
		r.problem(f.at, unlisted(i18n.Text("part.block"), f.name, known))
	}
}

// allowedHere reports whether the block is in a valid position: inside a step or, for predict blocks, in the review.
func (r *reader) allowedHere(f fenceBlock) bool {
	takesArgs := f.name == "hint" || f.name == "highlight" && f.args == "after"
	if f.args != "" && !takesArgs && !strings.HasPrefix(f.args, "#") {
		r.problem(f.at, i18n.Text("fix.behind-block"), "text", short(f.args), "block", f.name)
	}
	if r.step != nil || (r.section == "review" && f.name == "predict") {
		return true
	}
	if r.section != unknownSection {
		r.problem(f.at, i18n.Text("fix.outside"), "block", f.name)
	}
	return false
}

// meaningful returns the trimmed lines that are neither blank nor comments.
func meaningful(lines []Line) []Line {
	var out []Line
	for _, l := range lines {
		if t := strings.TrimSpace(l.Text); t != "" && !strings.HasPrefix(t, "#") {
			out = append(out, Line{t, l.LineNumber})
		}
	}
	return out
}

// words splits lines at spaces and commas.
func words(lines []Line) []Line {
	var out []Line
	for _, l := range meaningful(lines) {
		for _, w := range strings.FieldsFunc(l.Text, func(c rune) bool { return c == ' ' || c == ',' || c == '\t' }) {
			out = append(out, Line{w, l.LineNumber})
		}
	}
	return out
}

func (r *reader) countCommands(lines []Line) {
	before := r.commands
	r.commands += len(lines)
	if before <= MaxCommands && r.commands > MaxCommands {
		r.problem(lines[0].LineNumber, i18n.Text("fix.many-commands"), "of", MaxCommands)
	}
	for _, l := range lines {
		if len(l.Text) > MaxValue {
			r.problem(l.LineNumber, i18n.Text("fix.long-command"), "n", len(l.Text), "of", MaxValue)
		}
	}
}

func (r *reader) readFilm(f fenceBlock) {
	lines := meaningful(f.lines)
	r.countCommands(lines)
	r.step.Prelude = append(r.step.Prelude, lines...)
}

// readChoose parses the choices of a step, such as "- cut n1 n2; run 5 | en: … | zh: …".
func (r *reader) readChoose(f fenceBlock) {
	for _, l := range meaningful(f.lines) {
		action, isItem := strings.CutPrefix(l.Text, "- ")
		commands, words, _ := strings.Cut(action, "|")
		o := Option{LineNumber: l.LineNumber}
		r.shortOption(&o, "|"+words, nil)
		c := Choice{LineNumber: l.LineNumber, Text: o.Reason}
		for _, piece := range shellwords.SplitCommands(commands) {
			c.Commands = append(c.Commands, Line{piece, l.LineNumber})
		}
		if !isItem || len(c.Commands) == 0 || !r.whole(c.Text) {
			r.problem(l.LineNumber, i18n.Text("fix.choice"))
			continue
		}
		r.countCommands(c.Commands)
		r.step.Choices = append(r.step.Choices, c)
	}
	if n := len(r.step.Choices); n > maxOptions {
		r.problem(f.at, i18n.Text("fix.options"), "n", n)
	}
}

// readObserve parses the predicates that must hold after the solution, and the invariant that it is expected to
// violate.
func (r *reader) readObserve(f fenceBlock) {
	for _, l := range meaningful(f.lines) {
		rest, breaks := strings.CutPrefix(l.Text, "breaks:")
		if !breaks {
			r.step.Assertions = append(r.step.Assertions, l)
			continue
		}
		name, rule, blames := strings.Cut(rest, " without ")
		if r.step.Violates != nil || blames == (rule == "") {
			r.problem(l.LineNumber, i18n.Text("fix.broken"))
			continue
		}
		r.step.Violates = &ExpectedViolation{
			LineNumber: l.LineNumber, Invariant: strings.TrimSpace(name), Rule: strings.TrimSpace(rule),
		}
	}
}

func (r *reader) readSolution(f fenceBlock) {
	lines := meaningful(f.lines)
	r.countCommands(lines)
	r.step.Solution = append(r.step.Solution, lines...)
}

func (r *reader) readGoal(f fenceBlock) {
	g := &r.step.Goal
	if g.LineNumber != 0 {
		r.problem(f.at, i18n.Text("fix.two-goals"))
		return
	}
	g.LineNumber = f.at
	for _, l := range meaningful(f.lines) {
		name, rest, found := strings.Cut(l.Text, ":")
		rest = strings.TrimSpace(rest)
		switch {
		case found && name == "keep":
			g.Keep = append(g.Keep, r.constraint(Line{rest, l.LineNumber}))
		case found && name == "never":
			g.Never = append(g.Never, r.constraint(Line{rest, l.LineNumber}))
		case found && name == "within":
			g.Within = r.amount(l.LineNumber, rest, "ticks")
		case found && name == "budget":
			unit := "faults"
			if len(r.step.Moves) > 0 {
				unit = "moves"
			}
			g.Budget = r.amount(l.LineNumber, rest, unit)
		case found && name == "par":
			g.MinCommands = r.amount(l.LineNumber, rest, "commands")
		case found && isName(name):
			known := []string{"keep", "never", "within", "budget", "par"}
			r.problem(l.LineNumber, unlisted(i18n.Text("part.line"), name, known))
		default:
			g.Conditions = append(g.Conditions, l)
		}
	}
	if len(g.Conditions) == 0 {
		r.problem(f.at, i18n.Text("fix.empty-goal"))
	}
}

// constraint parses "PREDICATE | en: … | zh: …" and returns the predicate. The text, which is optional, is shown when
// the constraint fails.
func (r *reader) constraint(l Line) Line {
	for _, lang := range i18n.Langs() {
		at := strings.Index(l.Text, "| "+lang.Tag()+":")
		if at < 0 {
			continue
		}
		o := Option{LineNumber: l.LineNumber}
		r.shortOption(&o, l.Text[at:], nil)
		if r.step.Goal.Reasons == nil {
			r.step.Goal.Reasons = map[int]i18n.String{}
		}
		r.step.Goal.Reasons[l.LineNumber] = o.Reason
		return Line{strings.TrimSpace(l.Text[:at]), l.LineNumber}
	}
	return l
}

// amount parses a number with an optional unit, such as "60 ticks".
func (r *reader) amount(at int, s, unit string) int {
	number, _ := strings.CutSuffix(strings.TrimSpace(s), strings.TrimSuffix(unit, "s"))
	number = strings.TrimSpace(strings.TrimSuffix(strings.TrimSpace(number), unit))
	n, err := strconv.Atoi(number)
	if err != nil || n < 0 || n > MaxEvents {
		r.problem(at, i18n.Text("fix.amount"), "word", short(s), "unit", unit)
		return 0
	}
	return n
}

func (r *reader) readHint(f fenceBlock) {
	h := Hint{LineNumber: f.at}
	how, rest, _ := strings.Cut(f.args, " ")
	rest = strings.TrimSpace(rest)
	switch {
	case how == "when" && rest != "":
		h.Kind, h.When = HintWhen, Line{rest, f.at}
	case how == "after":
		h.Kind, h.After = HintAfter, r.amount(f.at, rest, "commands")
	case how == "show" && rest == "":
		h.Kind = HintShow
	default:
		r.problem(f.at, i18n.Text("fix.hint-kind"))
		return
	}
	h.Text = r.pair(f.lines)
	if n := len(r.step.Hints); n > 0 && r.step.Hints[n-1].Kind > h.Kind {
		r.problem(f.at, i18n.Text("fix.hint-order"))
	}
	r.step.Hints = append(r.step.Hints, h)
}

func (r *reader) readMistake(f fenceBlock) {
	lines := meaningful(f.lines)
	r.countCommands(lines)
	if len(lines) == 0 {
		r.problem(f.at, i18n.Text("fix.no-mistake"))
	}
	hint := len(r.step.Hints) - 1
	if hint < 0 || r.step.Hints[hint].Kind == HintShow {
		r.problem(f.at, i18n.Text("fix.lone-mistake"))
		return
	}
	r.step.Mistakes = append(r.step.Mistakes, Mistake{LineNumber: f.at, Commands: lines, Hint: hint})
}

func (r *reader) readNote(f fenceBlock) {
	var b strings.Builder
	for _, l := range f.lines {
		b.WriteString(strings.TrimRight(l.Text, " \t") + "\n")
	}
	r.step.Note += b.String()
}

func (r *reader) readPause(f fenceBlock) {
	if len(meaningful(f.lines)) > 0 {
		r.problem(f.at, i18n.Text("fix.pause"))
	}
	r.step.Pause = true
}

func (r *reader) readCurtain(f fenceBlock) {
	for _, w := range words(f.lines) {
		if w.Text != Headline {
			r.pane(w)
		}
		r.step.Hidden = append(r.step.Hidden, w.Text)
	}
	if len(r.step.Hidden) == 0 {
		r.problem(f.at, i18n.Text("fix.curtain"))
	}
}

func (r *reader) readView(f fenceBlock) {
	if m, ok := r.yaml(f.source(), f.at); ok {
		v := r.view(m, f.at)
		r.step.View = &v
	}
}

func (r *reader) readScene(f fenceBlock) {
	if m, ok := r.yaml(f.source(), f.at); ok {
		s := r.scene(m, f.at, f.at)
		r.step.Scene = &s
	}
}

// source returns the contents of the block for the YAML parser.
func (f fenceBlock) source() []byte {
	var b strings.Builder
	for _, l := range f.lines {
		b.WriteString(l.Text + "\n")
	}
	return []byte(b.String())
}

func (r *reader) readLink(f fenceBlock) {
	for _, l := range meaningful(f.lines) {
		title, url, _ := strings.Cut(l.Text, "|")
		link := Link{LineNumber: l.LineNumber, Title: strings.TrimSpace(title), URL: strings.TrimSpace(url)}
		if link.URL != "" && !strings.HasPrefix(link.URL, "https://") {
			r.problem(l.LineNumber, i18n.Text("fix.link"), "url", short(link.URL))
		}
		r.step.Links = append(r.step.Links, link)
	}
}

// padded returns the name of a block for use between two words of a message.
func padded(name string) i18n.String {
	return locale.Build(func(l i18n.Lang) string { return l.Pad() + name + l.Pad() })
}
