package screen

import (
	"regexp"
	"strings"

	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/bigtext"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
)

// banner describes the current situation with a headline and a sentence.
type banner struct {
	wording wording
	words   i18n.Narration    // text formatted from wording
	subject explain.Situation // the current situation, or Cue.Situation if that is set
}

// draw draws the banner at the top of r and returns the remaining area. The height is constant, so that the view below
// does not move, except that the banner grows rather than truncating a long sentence.
func (b *banner) draw(f *frame.Frame, r frame.Rect, in *Input, padded bool) frame.Rect {
	words := b.withCue(in.Cue)
	headline := strings.TrimSpace(words.Name + " " + words.Headline)
	if in.ExternalText {
		words.Text, words.Reason = "", ""
	}
	if padded {
		_, r = r.SplitTop(1)
	}
	rest := r
	if in.Projector {
		rest = b.drawLarge(f, r, in, &words)
	} else {
		rest = b.drawSmall(f, r, in, headline, words.Text, words.Reason)
	}
	f.Region(RegionBanner, frame.Rect{X: r.X, Y: r.Y, W: r.W, H: rest.Y - r.Y})
	if padded {
		_, rest = rest.SplitTop(1)
	}
	return rest
}

// drawSmall draws the headline as a label with the sentence next to it, or below it if that takes fewer lines. The
// reason is appended to the sentence if both fit.
func (b *banner) drawSmall(f *frame.Frame, r frame.Rect, in *Input, headline, sentence, reason string) frame.Rect {
	hue, band := b.colors(in)
	rows := 2
	switch {
	case in.ExternalText:
		rows = 1
	case r.W < narrowWidth:
		rows = 4
	}
	indent := 1
	if headline != "" {
		headline = frame.Truncate(headline, r.W-2, "…")
		indent = frame.Width(headline) + 3
	}
	if both := sentence + in.Lang.Space() + reason; reason != "" && len(wrap(both, r.W-indent-1)) <= 2 {
		sentence = both
	}
	lines, below := wrap(sentence, r.W-indent-1), false
	if len(lines) > rows || indent > r.W/2 {
		if wide := wrap(sentence, r.W-2); len(wide) < len(lines) || indent > r.W/2 {
			lines, below = wide, true
		}
	}
	text := frame.Rect{X: r.X + indent, Y: r.Y, H: len(lines)}
	if below {
		text.X, text.Y = r.X+1, r.Y+1
	}
	area, rest := r.SplitTop(max(rows, text.Bottom()-r.Y))
	style := in.Colors().Strong.On(hue.Soft.BG)
	style.Attrs = 0
	if band {
		style = hue.Solid
	}
	f.Clear(area, style)
	if headline != "" {
		f.Text(r.X, r.Y, hue.Solid, " "+headline+" ")
	}
	drawSentence(f, text.X, text.Y, lines, style, keyCap(in, band))
	return rest
}

// drawLarge draws the headline of projector mode, as large as it fits, with the sentence below it.
func (b *banner) drawLarge(f *frame.Frame, r frame.Rect, in *Input, words *i18n.Narration) frame.Rect {
	hue, band := b.colors(in)
	size := bigtext.Large
	if r.W >= 110 && r.H >= 34 {
		size = bigtext.Huge
	}
	head, r := r.SplitTop(size.Rows())
	style := hue.Text.With(frame.Bold)
	if band {
		style = hue.Solid
		f.Clear(head, style)
	}
	drawHeadline(f, head.Inset(2, 0), in.Theme, style, size, words)
	if in.ExternalText {
		return r
	}
	lines := wrap(words.Text, r.W-4)
	text, rest := r.SplitTop(max(2, len(lines)))
	drawSentence(f, text.X+2, text.Y, lines, in.Colors().Strong, keyCap(in, false))
	return rest
}

// drawHeadline draws the whole headline in large type if it fits, or else only the verb, with the subject in normal
// text.
func drawHeadline(f *frame.Frame, r frame.Rect, th *theme.Theme, st frame.Style, most bigtext.Size, w *i18n.Narration) {
	whole, middle := strings.TrimSpace(w.Name+" "+w.Headline), r.Y+(r.H-1)/2
	for size := most; size >= bigtext.Large && !th.Glyph.ASCII; size-- {
		y, name := r.Y+(r.H-size.Rows()+1)/2, frame.Width(w.Name)+2
		switch {
		case size.Fits(whole, r.W):
			size.Draw(f, r.X, y, st, whole)
			return
		case (size == bigtext.Large || !bigtext.Large.Fits(whole, r.W)) &&
			w.Headline != "" && size.Fits(w.Headline, r.W-name):
			f.Text(r.X, middle, st, w.Name)
			size.Draw(f, r.X+name, y, st, w.Headline)
			return
		}
	}
	if spaced := strings.Join(strings.Split(whole, ""), " "); frame.Width(spaced) <= r.W {
		whole = spaced
	}
	f.TextIn(frame.Rect{X: r.X, Y: middle, W: r.W, H: 1}, frame.Left, st, whole)
}

// keyEdge replaces keyMark during wrapping. It is one cell wide, like the padding around a highlighted key name.
const keyEdge = "▏"

// wrap wraps text to the given width. Two sentences get one line each if both fit.
func wrap(sentence string, width int) []string {
	if sentence == "" {
		return nil
	}
	sentence = strings.ReplaceAll(sentence, keyMark, keyEdge)
	if end := sentenceEnd.FindStringIndex(sentence); end != nil && end[1] < len(sentence) {
		first, second := strings.TrimSpace(sentence[:end[1]]), sentence[end[1]:]
		if frame.Width(first) <= width && frame.Width(second) <= width {
			return []string{frame.Safe(first), frame.Safe(second)}
		}
	}
	return frame.Wrap(sentence, max(1, width))
}

var sentenceEnd = regexp.MustCompile(`[.?] +|[\x{3002}\x{ff1f}] *`)

func drawSentence(f *frame.Frame, left, y int, lines []string, text, key frame.Style) {
	inKey := false
	for i, line := range lines {
		x := left
		for j, part := range strings.Split(line, keyEdge) {
			if j > 0 {
				x, inKey = f.Rune(x, y+i, key, ' '), !inKey
			}
			if inKey {
				x = f.Text(x, y+i, key, part)
			} else {
				x = f.Text(x, y+i, text, part)
			}
		}
	}
}

func keyCap(in *Input, band bool) frame.Style {
	switch c := in.Colors(); {
	case band:
		return c.Motion.Soft.With(frame.Bold)
	case in.Cue != nil && in.Cue.HighlightKeys:
		return c.Leader.Solid
	default:
		return c.Motion.Solid
	}
}

// colors returns the banner's hue and whether the banner is a solid band. A band marks a decisive event rather than a
// continuing state.
func (b *banner) colors(in *Input) (hue theme.Hue, band bool) {
	c, cue := in.Colors(), in.Cue
	if cue != nil && cue.Neutral {
		return c.Neutral, false
	}
	return hueOf(c, b.subject.Kind), cue != nil && cue.Solid || b.subject.Kind.IsDecisive() && b.subject.Event != 0
}

func hueOf(c *theme.Colors, kind explain.Kind) theme.Hue {
	switch kind {
	case explain.NoLeader, explain.PreVote, explain.Campaign, explain.SplitVote, explain.CommitBlocked,
		explain.WriteTimedOut, explain.StaleRead, explain.LeaderWithoutQuorum:
		return c.Candidate
	case explain.Elected, explain.Leading, explain.TwoLeaders:
		return c.Leader
	case explain.Committed, explain.WriteAcknowledged, explain.EntryReplaced, explain.Healed, explain.SnapshotInstalled,
		explain.FreshRead, explain.LockAcquired, explain.Restarted, explain.VoterAdded:
		return c.Committed
	case explain.Applied, explain.Compacted, explain.HistoricalRead:
		return c.MVCC
	case explain.WatchEvent:
		return c.Watch
	case explain.Replicating:
		return c.WAL
	case explain.Crashed, explain.PowerLost, explain.Stopped, explain.AlreadyBootstrapped, explain.PeersUnreachable,
		explain.NotAMember, explain.ShutDown, explain.RemovalUnknown,
		explain.SilentLeader, explain.DiskError, explain.LostWrite, explain.InvariantViolated, explain.NoQuorum,
		explain.Partitioned, explain.LogTruncated, explain.NoSpace:
		return c.Fault
	}
	return c.Neutral
}
