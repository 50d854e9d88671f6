package tui

import (
	"slices"

	"etcdscope/cluster/command/cue"
	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/lessonpage"
	"etcdscope/tui/screen"
	"etcdscope/tui/screentext"
	"etcdscope/tui/view"
)

// coveredLayers maps each name that a lesson may list in a "curtain" block to the layers that the name hides in the
// cluster view.
var coveredLayers = map[string]view.Layers{
	"logs": view.Log, "disk": view.WAL, "keys": view.MVCC | view.Watch, "revisions": view.MVCC | view.Watch,
}

// decorate puts the lesson in the side column, and replaces the banner if the banner would reveal an answer.
func (l *lessonMode) decorate(in *screen.Input) {
	a, v := l.app, l.player.View()
	in.Side, in.NoHints, in.SingleView = l.drawPage, true, true
	in.Finished, in.Since, in.Brief = (v.GoalMet || v.Finished) && in.Paused, v.Since, len(v.Segments) > 0
	in.Simple = in.Brief
	for _, name := range v.Hidden {
		in.Hidden |= coveredLayers[name]
	}
	if a.display.main.Current() == cue.ViewOf(v.Screen()) {
		lessonpage.ApplyStep(&in.Input, &v)
	}
	if a.Playing() && v.GoalMet { // highlights would reveal the outcome
		in.Highlights = nil
	}
	prompt := func(headline, text string) {
		in.Cue = &screen.Cue{Narration: i18n.Narration{Headline: headline, Text: text}, Neutral: true}
	}
	player := &a.clock.player
	switch n, segment := player.Segment(); {
	// While the playback pauses on the last frame of a demo segment, the headline states the segment's outcome.
	case n > 0:
		in.Cue = &screen.Cue{Narration: i18n.Narration{Text: segment.Text.In(in.Lang)}}
		in.Side = nil // it would hold only the title, which the status bar shows
		in.Since, in.Finished, in.Paused = segment.From, player.Holding(), player.Holding()
	case player.Playing() && slices.Contains(v.Hidden, lessons.Headline):
		prompt(a.look.t("screen.look"), a.look.t("screen.look-then-bet"))
	case player.Playing():
	case v.Waiting:
		prompt(a.look.t("screen.your-bet"), v.Question.Text.In(in.Lang))
	case len(v.Choices) > 0 && !v.CanUndoChoice && !v.GoalMet:
		prompt(a.look.t("screen.your-move"), a.look.t("screen.choose"))
	case v.FellShort() && (in.Paused || v.Failure.Failed()): // a green banner would look like success
		prompt(a.look.t("lesson-page.not-yet-headline"), "")
		in.Cue.KeepText = true
	case v.ShellLine != "" && v.CommandsUsed == 0:
		prompt(a.look.t("screen.your-move"), a.look.t("screen.waits-for-line"))
	}
}

func (l *lessonMode) style() lessonpage.Style {
	a := l.app
	style := lessonpage.Style{
		Theme: &a.look.theme, Lang: a.look.lang, Playing: a.Playing(), NoKeys: a.driver.active(),
		Detached: a.externalText,
	}
	if line := l.player.View().ShellLine; line != "" && !a.Playing() {
		style.Shell.Line, style.Shell.Listening = a.listeners.AddEndpoint(line)
	}
	if l.next != nil {
		style.NextTitle = l.next.Title.In(a.look.lang)
	}
	return style
}

// layoutPage lays out the lesson in r. It returns the wrapped title, the page, and the page's area below the title.
func (l *lessonMode) layoutPage(r frame.Rect) (title []string, page *lessonpage.Page, body frame.Rect) {
	v, style := l.player.View(), l.style()
	title, page = frame.Wrap(lessonpage.Title(&v, style), r.W), lessonpage.New(&v, style)
	_, body = r.SplitTop(len(title) + 1)
	page.Fit(body.W, body.H)
	return title, page, body
}

func (l *lessonMode) drawPage(f *frame.Frame, r frame.Rect) {
	title, page, body := l.layoutPage(r)
	for i, line := range title {
		f.TextIn(r.Row(i), frame.Left, l.app.look.theme.Colors.Dim, line)
	}
	page.Draw(f, body)
}

// drawFooter shows the etcdctl command that the learner must run, or else the gRPC server's status. It draws nothing
// unless the lesson uses gRPC.
func (l *lessonMode) drawFooter(r frame.Rect) frame.Rect {
	a := l.app
	if !l.usesGRPC() || a.externalText {
		return r
	}
	style := l.style()
	if style.Shell.Line == "" {
		a.listeners.Draw(a.frame, r, &a.look.theme, a.look.lang, true)
	}
	return lessonpage.DrawShell(a.frame, r, style)
}

// texts returns the texts of the current step, in which the glossary looks for terms.
func (l *lessonMode) texts() []string {
	v, lang := l.player.View(), l.app.look.lang
	texts := []string{v.Text.In(lang)}
	if v.Question != nil {
		texts = append(texts, v.Question.Text.In(lang))
	}
	if v.Finished {
		texts = append(texts, v.TermList(lang))
	}
	return append(texts, v.Do.In(lang))
}

func (l *lessonMode) page() (p screentext.Page) {
	v, style := l.player.View(), l.style()
	p.Title = lessonpage.Title(&v, style)
	p.Lines, p.Choices = lessonpage.New(&v, style).ScreenText()
	return p
}
