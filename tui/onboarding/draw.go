package onboarding

import (
	"strings"
	"time"

	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/screen"
	"etcdscope/tui/screentext"
	"etcdscope/tui/view"
)

// bandTime is how long the banner is highlighted with a solid background at the start of an important step.
const bandTime = 1600 * time.Millisecond

// narrate returns the banner's text for the current step, and the label of the key that the user is asked to press.
func (t *tour) narrate(l i18n.Lang) (text i18n.Narration, keyLabel string) {
	step, v := t.step(), t.app.Session().View()
	name := step.message
	if step.then != "" && (step.when == nil && step.done(v) || step.when != nil && step.when(t, v)) {
		name = step.then
	}
	say := func(key string) string {
		return i18n.Text(key).In(l,
			"who", i18n.Member(step.who), "other", i18n.Member(step.other), "bet", i18n.Member(t.prediction))
	}
	if step.key != "" {
		keyLabel = say("onboarding." + step.message + ".key")
	}
	return i18n.Narration{Headline: say("onboarding." + name + ".head"), Text: say("onboarding." + name)}, keyLabel
}

// decorate sets the banner and display options in the screen's input for the current step. It hides the layers of the
// stack that the onboarding has not introduced yet.
func (t *tour) decorate(in *screen.Input) {
	step := t.step()
	text, _ := t.narrate(in.Lang)
	in.Cue = &screen.Cue{
		Narration: text, Situation: step.about(in.View), Solid: step.band && (t.elapsed < bandTime || step.predicts),
		HighlightKeys: t.blink > 0 && t.blink/(150*time.Millisecond)%2 == 0,
	}
	in.Cue.Keys, in.Cue.Action = t.offers(in.Lang)
	in.Hidden = view.AllLayers
	for i := range t.current + 1 {
		in.Hidden &^= steps[i].reveals
	}
	if t.current <= lastPredictionStep {
		in.Prediction = t.prediction
	}
	in.Beginner, in.HideTimers, in.PickMember = in.Hidden == view.AllLayers, step.predicts, step.predicts
	in.Now, in.Paused, in.Selection, in.HideBars = t.app.Session().Now(), t.atEnd(), view.Selection{}, !t.atEnd()
}

// offers returns the keys that the current step asks the user to press, and their label.
func (t *tour) offers(l i18n.Lang) (keys []string, label string) {
	_, label = t.narrate(l)
	switch step := t.step(); {
	case t.rewinding, step.key == "":
		return nil, label
	case step.predicts:
		return []string{"1", "2", "3", "4"}, label
	default:
		return []string{step.key}, label
	}
}

// choices returns the keys that the current step accepts, as buttons for the web frontend.
func (t *tour) choices() (all []screentext.Choice) {
	l := t.lang()
	keys, label := t.offers(l)
	for _, key := range keys {
		if t.step().predicts {
			label = i18n.Member(raft.ID(key[0] - '0'))
		}
		all = append(all, screentext.Choice{Key: key, Text: label, Primary: true})
	}
	if t.offersMenu() {
		all = append(all, screentext.Choice{Key: "enter", Text: i18n.Text("onboarding.next").In(l), Primary: true})
	}
	return append(all, screentext.ParseKeys(i18n.Text("onboarding.keys").In(l))...)
}

// drawKeyBar draws the keys that the current step accepts and the hint for leaving the onboarding. It draws nothing if
// a dialog is open or the frontend shows buttons.
func (t *tour) drawKeyBar(f *frame.Frame, r frame.Rect) (rest frame.Rect) {
	if _, covered := t.app.ModalState(); covered || t.app.HasButtons() {
		return r
	}
	th, l := t.app.Appearance()
	x := r.X + 1
	write := func(style frame.Style, text, key string) {
		end := f.Text(x, r.Y, style, text)
		screentext.AddKeyRegion(f, frame.Rect{X: x, Y: r.Y, W: end - x, H: 1}, key)
		x = end + 1
	}
	offer := func(label string, keys ...string) {
		for _, k := range keys {
			write(th.Colors.Motion.Solid, " "+k+" ", k)
		}
		write(th.Colors.Strong, label, strings.Join(keys, ""))
		x += 2
	}
	if keys, label := t.offers(l); len(keys) > 0 {
		offer(label, keys...)
	}
	if t.offersMenu() {
		offer(i18n.Text("onboarding.next").In(l), "enter")
	}
	exit := i18n.Text("onboarding.keys").In(l)
	if th.Glyph.ASCII {
		exit = i18n.ASCII(exit)
	}
	if w := frame.Width(exit); x+w <= r.Right() {
		screentext.DrawKeys(f, frame.Rect{X: r.Right() - 1 - w, Y: r.Y, W: w, H: 1}, th.Colors.Dim, exit)
	}
	return rest
}
