package stage

import (
	"slices"

	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
)

// Input is what the stage shows.
type Input struct {
	explain.Instant
	Theme    *theme.Theme
	Lang     i18n.Lang
	Selected raft.ID                            // None: no member
	Quiet    bool                               // reduced motion: what flies stands in the middle of its way
	Cue      *Cue                               // what a director lays over the picture, or nil
	Names    i18n.Names                         // of the clients, in a lesson
	Picture  Picture                            // what stands beside the lesson; the ring as a rule
	Side     func(f *frame.Frame, r frame.Rect) // draws the right column instead of timers and logs; nil: the stage does
	Reads    bool                               // the right column is text to read, and wants room
	Demo     bool                               // it answers a question for somebody who has had no lesson
	Wordless bool                               // others write the sentence, and what is to be read
	Near     bool                               // the reader sits near: usual letters are read better than enlarged ones
}

// byLink says whether the user plays freely in a web page. No lesson has told such a user what a word or a shade means.
func (s *Input) byLink() bool { return s.Near && !s.Reads && s.Cue == nil }

// Cue is what a Guide changes of the picture. It adds no fact.
type Cue struct {
	Words   i18n.Narration     // instead of the moment's own; a Text alone leaves it its headline
	Moment  *explain.Situation // what the seats and the colour are about; nil: what the run is about
	Band    bool               // the headline is a band
	Plain   bool               // it is none
	Blink   bool               // the offered keys stand out
	Curtain bool               // nothing may give away the next leader: no timers
	Choose  bool               // every member that runs can be chosen by its digit
	Bet     raft.ID            // the member that the learner bet on
	Pulse   bool               // heartbeats carry words
	Back    raft.ID            // a member that has just come back
	Rights  bool               // the votes for the leader are lit up
	Hall    bool               // the last row of a hall shall read the sentence: the picture gives way to it
	Story   bool               // sentences follow each other: where letters are large, all get two lines, and nothing jumps
}

// Stage draws pictures. It remembers the last one, so that the next costs little. The zero value is ready.
type Stage struct {
	reader explain.Reader
	moment explain.Situation
	seats  explain.Tally
	words  i18n.Narration
	told   told

	caption i18n.Narration // the headline of words with a sentence of the Cue

	b       brush
	dots    dots
	ring    ring
	tear    tear
	race    race
	taken   []frame.Rect
	wishes  []wish
	broken  []mark
	bricks  map[brickKey]string
	picture Picture                // that is shown
	thrown  []explain.DroppedEntry // what logs have lost, while they are shown
	shown   [states]bool           // what has to be explained below them
	signs   map[rune]*sign
}

// Moment is what the picture that was drawn last is about.
func (p *Stage) Moment() explain.Situation { return p.moment }

// Connectivity is how the members stood to each other in the picture that was drawn last.
func (p *Stage) Connectivity() *explain.Connectivity { return p.reader.Connectivity() }

// Look reads what the run is about, without drawing it.
func (p *Stage) Look(s *Input) explain.Situation {
	p.moment = p.reader.Read(&s.Instant)
	subject := p.moment
	if s.Cue != nil && s.Cue.Moment != nil {
		subject = *s.Cue.Moment
	}
	p.seats = p.reader.Tally(&s.Instant, &subject)
	if now := (told{p.moment, s.Lang, s.Reads, s.byLink(), s.Demo, s.Wordless, p.unled(s)}); p.told != now {
		p.told, p.words = now, now.words(s.Names)
	}
	if s.Cue != nil && s.Cue.Moment != nil {
		p.moment = subject
	}
	p.race.follow(s, &p.moment)
	p.picture = p.pictureOf(s)
	return p.moment
}

// unled is the write of a user that has no leader to go to, while the moment is about something else. Where a lesson or
// a Guide speaks, that is their affair.
func (p *Stage) unled(s *Input) (none explain.Situation) {
	if s.Reads || s.Cue != nil || !p.moment.Value.IsZero() {
		return none
	}
	m, ok := p.reader.LeaderlessWrite(&s.Instant)
	if !ok {
		return none
	}
	m.Value = shown(m.Value)
	return m
}

// Picture is what the stage shows of the cluster.
type Picture uint8

// The pictures.
const (
	Ring    Picture = iota
	Logs            // every member's log, with the term of each entry
	History         // what every revision changed
)

// PictureOf is the picture for a lesson that wants to show these panes.
func PictureOf(focus []string) Picture {
	switch {
	case slices.Contains(focus, "logs"):
		return Logs
	case slices.Contains(focus, "keys"):
		return History
	}
	return Ring
}

// layout is how much room the parts have.
type layout struct {
	scale int  // of the headline: pixels a pixel
	small bool // the sentence has large letters
	lines int  // of them, for a hall
	head  frame.Rect
	text  frame.Rect
	ring  frame.Rect
	side  frame.Rect
}

// The sizes from which the parts of the picture grow.
const (
	hallW, hallH = 110, 36 // the headline is twice as large
	roomW, roomH = 100, 30 // the sentence has large letters

	leastRing          = 12     // rows of the ring, below what a hall shall read
	leastLogs          = 15     // rows of what stands in its place
	smallSide          = 8      // rows of what stands below the ring on a phone
	uprightW, uprightH = 76, 22 // narrower and higher, what the moment is about stands below the ring
)

func (p *Stage) plan(r frame.Rect, s *Input) (l layout) {
	l.scale = 1
	if r.W >= hallW && r.H >= hallH {
		l.scale = 2
	}
	l.small = r.W >= roomW && r.H >= roomH-1 && !s.Theme.Glyph.ASCII && !s.Near
	rest := r
	l.head, rest = rest.SplitTop(4 * l.scale)
	rows := 2
	switch {
	case l.small:
		rows = smallRows + 2
	case r.H >= roomH:
		rows = 3
	}
	least := leastRing
	if p.picture != Ring {
		least = leastLogs
	}
	if s.Wordless {
		rows, l.small = 0, false
	} else if s.Cue != nil && s.Cue.Story {
		if l.small && rest.H >= least+2*smallRows+2 {
			l.lines, rows = p.hallLines(r, s), 2*smallRows+2
		}
	} else if n := p.hallLines(r, s); n > 0 && rest.H >= least+smallRows*n {
		l.lines, rows = n, smallRows*n+1
		if l.small {
			rows++
		}
	}
	l.text, rest = rest.SplitTop(rows)
	l.text = l.text.Inset(2, 0)
	if l.small {
		_, l.text = l.text.SplitTop(1)
	}
	if s.Wordless && s.Reads {
		l.ring = rest.Inset(2, 0)
		return l
	}
	share := 58
	if s.Reads && r.W < roomW {
		share = 42
		if p.picture == Logs { // four entries want their room
			share = 50
		}
	}
	if r.W < uprightW && rest.H >= uprightH { // beside each other they would both be narrow
		l.ring, l.side = rest.SplitTop(rest.H * 11 / 20)
		if s.Wordless { // the screen is small, and what moves matters most
			l.ring, l.side = rest.SplitBottom(smallSide)
		}
		_, l.side = l.side.SplitTop(1)
		l.ring, l.side = l.ring.Inset(2, 0), l.side.Inset(2, 0)
		return l
	}
	l.ring, l.side = rest.SplitLeft(rest.W * share / 100)
	l.side = frame.Rect{X: l.side.X + 2, Y: l.side.Y, W: l.side.W - 4, H: l.side.H}
	l.ring = frame.Rect{X: l.ring.X + 2, Y: l.ring.Y, W: l.ring.W - 3, H: l.ring.H}
	return l
}

// Draw draws the scene into r.
func (p *Stage) Draw(f *frame.Frame, r frame.Rect, s *Input) {
	if s.View == nil || r.Empty() {
		return
	}
	p.Look(s)
	p.b = newBrush(f, s.Theme)
	p.b.near = s.Near
	f.PushClip(r)
	defer f.PopClip()
	l := p.plan(r, s)
	alone := p.picture != Ring && s.Side == nil // beside them there is nothing more to say
	if alone {
		l.ring.W = l.side.Right() - l.ring.X
	}
	f.Region(RegionSaid, frame.Rect{X: r.X, Y: r.Y, W: r.W, H: l.text.Bottom() - r.Y})
	p.drawHead(l, s)
	if !s.Wordless {
		p.drawText(l, s)
	}
	switch p.picture {
	case Logs:
		p.drawOnlyLogs(l.ring, s)
	case History:
		p.drawHistory(l.ring, s)
	default:
		p.drawRing(l.ring, s)
	}
	switch {
	case l.side.Empty():
	case s.Side != nil:
		s.Side(f, l.side)
	case !alone:
		p.drawSide(l.side, s)
	}
}

// RegionSaid is the headline and its sentence for the mouse.
const RegionSaid = "said"

// Sentence is what the moment itself says, in any language.
func (p *Stage) Sentence(l i18n.Lang, n i18n.Names) string {
	return words(l, n, &p.moment).Text
}

// Says are the words over the picture of a scene that was drawn last.
func (p *Stage) Says(s *Input) i18n.Narration { return *p.said(s) }

// changes says whether the picture shows changes while the moment is about members, which are not drawn.
func (p *Stage) changes() bool { return p.picture == History && p.moment.Kind == explain.Leading }

// said are the words of the picture.
func (p *Stage) said(s *Input) *i18n.Narration {
	switch c := s.Cue; {
	case c == nil || c.Words == (i18n.Narration{}):
		if p.changes() && p.newestChange(s) {
			return &p.caption
		}
		return &p.words
	case c.Words.Name == "" && c.Words.Headline == "":
		if !p.changes() || !p.newestChange(s) {
			p.caption = p.words
		}
		p.caption.Text = c.Words.Text
		return &p.caption
	default:
		return &c.Words
	}
}

// tones are the colours of the moments; what has none here is on its way, and white.
var tones = [explain.NumKinds]func(*theme.Stage) frame.Color{
	explain.NoLeader: asks, explain.PreVote: asks, explain.Campaign: asks, explain.SplitVote: asks,
	explain.Elected: leads, explain.Leading: leads, explain.Committed: safe, explain.Applied: safe, explain.WriteAcknowledged: safe,
	explain.EntryReplaced: safe, explain.Healed: safe, explain.SnapshotInstalled: safe, explain.FreshRead: safe, explain.WatchEvent: safe,
	explain.LockAcquired: safe, explain.Restarted: safe, explain.VoterAdded: safe, explain.Crashed: lost, explain.PowerLost: lost,
	explain.Stopped:             lost,
	explain.AlreadyBootstrapped: lost, explain.PeersUnreachable: lost, explain.NotAMember: lost,
	explain.SilentLeader: lost, explain.DiskError: lost, explain.LostWrite: lost,
	explain.InvariantViolated: lost, explain.NoQuorum: lost,
}

func asks(t *theme.Stage) frame.Color  { return t.Asks }
func leads(t *theme.Stage) frame.Color { return t.Leads }
func safe(t *theme.Stage) frame.Color  { return t.Safe }
func lost(t *theme.Stage) frame.Color  { return t.Lost }

// tone is the colour of the moment.
func (p *Stage) tone(s *Input) frame.Color {
	if p.changes() {
		return s.Theme.Stage.Text
	}
	if f := tones[p.moment.Kind]; f != nil {
		return f(&s.Theme.Stage)
	}
	return s.Theme.Stage.Text
}

// solid is the style of text on a colour.
func solid(t *theme.Stage, c frame.Color) frame.Style {
	if t.Mono {
		return frame.Style{A: frame.Reverse | frame.Bold}
	}
	if c == t.Text || c == t.Timer {
		return frame.Style{FG: t.Paper, BG: c, A: frame.Bold}
	}
	return frame.Style{FG: t.Ink, BG: t.Fill(c), A: frame.Bold}
}

// plain is the style of text in a colour.
func plain(c frame.Color) frame.Style { return frame.Style{FG: c} }

func bold(c frame.Color) frame.Style { return frame.Style{FG: c, A: frame.Bold} }
