package stage

import (
	"strconv"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
)

// drawSide draws what the moment is about: without a leader the timers run down, otherwise the logs.
func (p *Stage) drawSide(r frame.Rect, s *Input) {
	r = p.drawWinners(r, s)
	if p.racing(s) {
		p.drawRace(p.drawPending(r, s), s)
		return
	}
	p.drawLogs(r, s)
}

// racing says whether the timers are what to look at.
func (p *Stage) racing(s *Input) bool {
	if s.byLink() && (s.Names != nil || written(s.View)) {
		return false // the rings show them, too, and a newcomer takes the writes for lost when they go out of sight
	}
	g := p.reader.Connectivity()
	switch p.moment.Kind {
	case explain.NoLeader, explain.SilentLeader, explain.PreVote, explain.Campaign, explain.SplitVote, explain.Elected:
		return true
	case explain.Leading:
		return !written(s.View)
	}
	return !g.Works && g.Groups == 1
}

// written says whether any log has a client's write.
func written(v *state.View) bool {
	for _, o := range v.Ops {
		if o.Index > 0 && !explain.ValueOf(o).IsZero() {
			return true
		}
	}
	return false
}

// race is how the timers stood when the first ran out. It is shown until the winner is known.
type race struct {
	who  raft.ID
	term raft.Term
	seen bool // the timers were on the screen until then
	left [config.MaxNodes]int
	now  [config.MaxNodes]int
	at   clock.Time // when now was
	past map[vote][config.MaxNodes]int
}

// vote names a race by the member that ended it.
type vote struct {
	who  raft.ID
	term raft.Term
}

// racesKept is how many races are remembered, for going back in time.
const racesKept = 64

// notThere is the timer of a member that took no part in the race.
const notThere = -1

// watched is for how long the timers may have been out of sight, in ticks: after more, how the race ended is not known.
const watched = 3

// follow remembers the timers of the race that has just ended.
func (q *race) follow(s *Input, m *explain.Situation) {
	over := m.Kind == explain.Campaign || m.Kind == explain.PreVote || m.Kind == explain.Elected ||
		m.Kind == explain.SplitVote
	switch {
	case !over:
		q.who, q.at = raft.None, s.View.At
		for _, o := range s.View.Members {
			if q.now[o.ID-1] = o.Raft.Timeout - o.Raft.Elapsed; !o.Up {
				q.now[o.ID-1] = notThere
			}
		}
	case q.who == raft.None || q.term != m.Term: // a second candidate of the same term did not end the race
		gap := s.View.At - q.at
		q.seen = q.at > 0 && gap >= 0 && gap <= watched*tick(s.View)
		q.who, q.term, q.left = m.Who, m.Term, q.now
		q.remember(vote{m.Who, m.Term})
	}
}

// remember keeps a race that was watched, and brings it back after a jump in time.
func (q *race) remember(v vote) {
	if !q.seen {
		q.left, q.seen = q.past[v]
		return
	}
	if q.past == nil || len(q.past) >= racesKept {
		q.past = make(map[vote][config.MaxNodes]int)
	}
	q.past[v] = q.left
}

// tick is how long a tick of the timers lasts.
func tick(v *state.View) clock.Time {
	if v.Config == nil {
		return 10 * clock.Millisecond
	}
	return v.Config.Timing.Tick
}

// drawRace draws one bar for each timer. It is as long as the time that is left, as the ring round the member is.
func (p *Stage) drawRace(r frame.Rect, s *Input) {
	title := i18n.Say(s.Lang, i18n.AsksForVotes)
	if frame.Width(title) > r.W {
		title = i18n.Say(s.Lang, i18n.Timers)
	}
	p.b.f.TextIn(r.Row(0), frame.Left, plain(s.Theme.Stage.Dim), title)
	_, body := r.SplitTop(1)
	rows := min(5, max(1, body.H/max(1, p.ring.count)))
	longest := 1
	for _, m := range s.View.Members {
		longest = max(longest, m.Raft.Timeout)
	}
	y := body.Y
	for _, m := range s.View.Members {
		if p.ring.cast[m.ID-1] && y < body.Bottom() {
			p.drawRunner(frame.Rect{X: r.X, Y: y, W: r.W, H: rows}, m, longest, s)
			y += rows
		}
	}
}

// drawRunner draws the timer of one member.
func (p *Stage) drawRunner(r frame.Rect, m *state.MemberView, longest int, s *Input) {
	t, g := &s.Theme.Stage, p.reader.Connectivity()
	x, mid := p.drawRunnerName(r, m, s)
	word, st, first := "", bold(t.Dim), p.race.who == m.ID && m.Up
	switch {
	case first:
	case !m.Up || m.Paused:
		word, st = p.role(s, m), bold(t.Lost)
	case m.IsLeader():
		word, st = i18n.Say(s.Lang, i18n.Leads), bold(t.Leads)
	case !g.Voter(m.ID):
		word = p.role(s, m)
	case s.Cue != nil && s.Cue.Curtain:
		word = "?"
	}
	if word != "" {
		p.b.f.Text(x, mid, st, word)
		return
	}
	left, c := m.Raft.Timeout-m.Raft.Elapsed, t.Timer
	if p.race.who != raft.None && p.race.seen {
		left, c = p.race.left[m.ID-1], t.Past
	}
	if first || m.Raft.Role == raft.Candidate || m.Raft.Role == raft.PreCandidate {
		p.drawRunOut(x, mid, first, s)
		return
	}
	if left == notThere && c == t.Past {
		return
	}
	w := max(1, (r.Right()-x)*max(0, min(left, longest))/longest)
	p.drawBar(frame.Rect{X: x, Y: r.Y, W: w, H: r.H}, mid, c, s)
	text := timeLeft(left, s)
	ink := solid(t, c)
	if c == t.Past {
		ink = frame.Style{FG: t.Text, BG: c}
	}
	if t.Mono || p.b.ascii {
		ink = bold(t.Text)
	}
	if frame.Width(text)+2 <= w {
		p.b.f.Text(x+w-frame.Width(text)-1, mid, ink, text)
	} else {
		p.b.f.Text(x+w+1, mid, plain(t.Text), text)
	}
}

// drawRunOut draws a timer of which nothing is left: its member asks for votes.
func (p *Stage) drawRunOut(x, y int, first bool, s *Input) {
	t, word := &s.Theme.Stage, i18n.Asks
	if first {
		word = i18n.First
	}
	x = p.b.f.Text(x, y, bold(t.Asks), timeLeft(0, s))
	p.b.f.Text(x+1, y, solid(t, t.Asks), " "+i18n.Say(s.Lang, word)+" ")
}

func timeLeft(left int, s *Input) string {
	return strconv.FormatInt(int64(max(0, left))*int64(tick(s.View)/clock.Millisecond), 10) + " ms"
}

// drawRunnerName writes the member's name and returns where its bar begins and which row is its middle.
func (p *Stage) drawRunnerName(r frame.Rect, m *state.MemberView, s *Input) (x, mid int) {
	t := &s.Theme.Stage
	name, st := i18n.Member(m.ID), bold(t.Text)
	switch {
	case s.Selected == m.ID || p.chosen(s, m):
		st = solid(t, t.Text)
	case m.IsLeader():
		st = bold(t.Leads)
	case !m.Up:
		st = plain(t.Dim)
	}
	if r.H >= smallRows && r.W >= 44 && p.b.enlarges() {
		p.b.small(r.X, r.Y, st, name)
		return r.X + 7, r.Y + 1
	}
	mid = r.Y + min(1, r.H/2)
	p.b.f.Text(r.X, mid, st, name)
	return r.X + 4, mid
}

// drawBar fills the bar of a timer: the middle row whole, and half of the rows beside it where it has some.
func (p *Stage) drawBar(r frame.Rect, mid int, c frame.Color, s *Input) {
	if p.b.ascii || s.Theme.Stage.Mono {
		sign := '='
		if !p.b.ascii {
			sign = '░'
		}
		p.b.f.HLine(r.X, mid, r.W, plain(c), sign)
		return
	}
	c = s.Theme.Stage.Fill(c)
	p.b.f.HLine(r.X, mid, r.W, frame.Style{BG: c}, ' ')
	if r.H >= 3 {
		p.b.f.HLine(r.X, mid-1, r.W, plain(c), '▄')
		p.b.f.HLine(r.X, mid+1, r.W, plain(c), '▀')
	}
}
