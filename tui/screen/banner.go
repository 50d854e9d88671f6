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

// banner tells the current situation with a headline and a sentence.
type banner struct {
	wording wording
	words   i18n.Narration    // formatted from wording
	subject explain.Situation // the situation, or the one that a cue put in its place
}

// draw draws the banner at the top of r and returns the rest. Its height is constant, so that the view below does not
// jump, unless a sentence needs more lines: a sentence is never cut.
func (b *banner) draw(f *frame.Frame, r frame.Rect, in *Input, airy bool) frame.Rect {
	words := b.cued(in.Cue)
	headline := strings.TrimSpace(words.Name + " " + words.Headline)
	if in.Wordless {
		words.Text, words.Because = "", ""
	}
	if airy {
		_, r = r.SplitTop(1)
	}
	rest := r
	if in.Projector {
		rest = b.drawLarge(f, r, in, &words)
	} else {
		rest = b.drawSmall(f, r, in, headline, words.Text, words.Because)
	}
	f.Region(RegionBanner, frame.Rect{X: r.X, Y: r.Y, W: r.W, H: rest.Y - r.Y})
	if airy {
		_, rest = rest.SplitTop(1)
	}
	return rest
}

// drawSmall draws the headline as a chip with the sentence beside it, or below it if that needs no more lines. The
// reason follows the sentence if both fit.
func (b *banner) drawSmall(f *frame.Frame, r frame.Rect, in *Input, headline, sentence, reason string) frame.Rect {
	hue, band := b.look(in)
	rows := 2
	switch {
	case in.Wordless:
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
	style.A = 0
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
	hue, band := b.look(in)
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
	if in.Wordless {
		return r
	}
	lines := wrap(words.Text, r.W-4)
	text, rest := r.SplitTop(max(2, len(lines)))
	drawSentence(f, text.X+2, text.Y, lines, in.Colors().Strong, keyCap(in, false))
	return rest
}

// drawHeadline prefers the whole headline in large letters, then its verb alone with the subject in ordinary text.
func drawHeadline(f *frame.Frame, r frame.Rect, th *theme.Theme, st frame.Style, most bigtext.Size, w *i18n.Narration) {
	whole, middle := strings.TrimSpace(w.Name+" "+w.Headline), r.Y+(r.H-1)/2
	for size := most; size >= bigtext.Large && !th.Glyph.ASCII; size-- {
		y, name := r.Y+(r.H-size.Rows()+1)/2, frame.Width(w.Name)+2
		switch {
		case size.Fits(whole, r.W):
			size.Draw(f, r.X, y, st, whole)
			return
		case (size == bigtext.Large || !bigtext.Large.Fits(whole, r.W)) && w.Headline != "" && size.Fits(w.Headline, r.W-name):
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

// keyEdge takes the place of keyMark while a sentence is wrapped: it is one cell wide, like the padding of a key cap.
const keyEdge = "▏"

// wrap gives each of two sentences its own line if both fit, and otherwise fills the lines.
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
	case in.Cue != nil && in.Cue.Blink:
		return c.Leader.Solid
	default:
		return c.Motion.Solid
	}
}

// look returns the banner's hue, and whether it is a solid band, which marks a decisive event as opposed to a state.
func (b *banner) look(in *Input) (hue theme.Hue, band bool) {
	c, cue := in.Colors(), in.Cue
	if cue != nil && cue.Plain {
		return c.Neutral, false
	}
	return hueOf(c, b.subject.Kind), cue != nil && cue.Band || b.subject.Kind.Decisive() && b.subject.Event != 0
}

func hueOf(c *theme.Colors, kind explain.Kind) theme.Hue {
	switch kind {
	case explain.NoLeader, explain.PreVote, explain.Campaign, explain.SplitVote, explain.CommitBlocked, explain.WriteTimedOut,
		explain.StaleRead, explain.LeaderWithoutQuorum:
		return c.Candidate
	case explain.Elected, explain.Leading, explain.TwoLeaders:
		return c.Leader
	case explain.Committed, explain.WriteAcknowledged, explain.EntryReplaced, explain.Healed, explain.SnapshotInstalled, explain.FreshRead,
		explain.LockAcquired, explain.Restarted, explain.VoterAdded:
		return c.Committed
	case explain.Applied, explain.Compacted, explain.HistoricalRead:
		return c.MVCC
	case explain.WatchEvent:
		return c.Watch
	case explain.Replicating:
		return c.WAL
	case explain.Crashed, explain.PowerLost, explain.Stopped, explain.AlreadyBootstrapped, explain.PeersUnreachable, explain.NotAMember,
		explain.SilentLeader, explain.DiskError, explain.LostWrite, explain.InvariantViolated, explain.NoQuorum,
		explain.Partitioned, explain.LogTruncated, explain.NoSpace:
		return c.Fault
	}
	return c.Neutral
}
