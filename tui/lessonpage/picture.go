package lessonpage

import (
	"slices"

	"etcdscope/cluster/command/cue"
	"etcdscope/lessons"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
	"etcdscope/tui/view"
	"etcdscope/tui/view/views"
)

// Size of the view beside a lesson's text in a terminal of 120x40 cells.
const pictureW, pictureH = 74, 35

// ApplyStep sets the member, the layers and the highlights that the lesson's current step asks for.
func ApplyStep(in *view.Input, v *lessons.PlayerView) {
	in.Highlights, in.QuietRules = v.Highlights, v.QuietRules
	if in.Selection == (view.Selection{}) {
		in.Selection.Member = v.Member
	}
	for i, name := range cue.Layers() {
		if v.Layers != nil && !slices.Contains(v.Layers, name) {
			in.Hidden |= view.Log << i
		}
	}
}

// Input returns the input from which the view of the player's current step is drawn.
func Input(p *lessons.Player, t *theme.Theme, lang i18n.Lang) *view.Input {
	s, v := p.Session(), p.View()
	in := &view.Input{
		Instant: explain.Instant{View: s.View(), Now: s.Now(), Pos: s.Pos(), Event: s.Event, Paused: true},
		End:     s.End(), Oldest: s.Oldest(), Theme: t, Lang: lang, Names: p.Lesson().Clients,
		LargeLogs: v.Screen() == cue.Logs, Auth: v.Screen() == cue.Auth,
	}
	ApplyStep(in, &v)
	in.UpdateSituation(new(explain.Reader))
	return in
}

// Locate implements [lessons.Locator]. It draws the step's view as in a terminal of 120x40 cells.
func Locate(p *lessons.Player, h cue.Highlight) bool {
	t, _ := theme.Named("mono") // this theme always exists
	in, v, f := Input(p, &t, i18n.English), p.View(), frame.New(pictureW, pictureH)
	in.Highlights = []cue.Highlight{h}
	views.Named(cue.ViewOf(v.Screen())).Draw(f, f.Bounds(), in)
	return len(in.Locate(h)) > 0
}
