package present

import (
	"strconv"

	"etcdscope/tui/frame"
)

const (
	letterWidth = 4 // cells for the letter before an answer, including the space after it
	countWidth  = 5 // cells for the vote count after a bar
	minScale    = 8 // minimum number of votes for a full bar, so that a single vote does not fill it
	maxBarRows  = 3
)

// drawAnswers draws the answers to the current question into the side column, each with a bar for its votes.
func (p *Presenter) drawAnswers(f *frame.Frame, r frame.Rect) {
	th, lang := p.m.Appearance()
	colors, answers := &th.Colors, p.scene().Question.Answers
	scale, spare := minScale, r.H
	for i, text := range answers {
		scale = max(scale, p.votes[i])
		spare -= len(frame.Wrap(text.In(lang), r.W-letterWidth)) + 1
	}
	perAnswer := max(0, spare) / len(answers)
	gap := min(1, perAnswer)
	barRows := min(maxBarRows, 1+perAnswer-gap)
	for i, text := range answers {
		f.Text(r.X, r.Y, colors.Motion.Solid, " "+string(rune('A'+i))+" ")
		_, body := r.SplitLeft(letterWidth)
		rows := f.TextWrap(body, colors.Strong, text.In(lang))
		bar := frame.Rect{X: body.X, Y: r.Y + rows, W: body.W - countWidth, H: barRows}
		f.Fill(bar, colors.Line, '░')
		f.Text(bar.Right()+1, bar.Y+barRows/2, colors.Strong, strconv.Itoa(p.votes[i]))
		bar.W = (bar.W*p.votes[i] + scale - 1) / scale
		f.Fill(bar, colors.Follower.Text, '█')
		_, r = r.SplitTop(rows + barRows + gap)
	}
}
