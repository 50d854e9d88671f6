package pane

import (
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/block"
	"etcdscope/tui/frame"
)

// Lanes is the main view: a row for each member with its role and its timer, and the messages that fly toward it;
// below, what happened last and what comes next.
type Lanes struct {
	table   block.Table
	labels  labels
	links   linkText
	caption caption
	notes   notes
	lane    lane
	scene   *Input // the one that is drawn now
	buf     line
}

func init() { add(NewLanes) }

// NewLanes returns the pane of members and messages.
func NewLanes() *Lanes { return &Lanes{buf: make(line, 0, 64)} }

// Name is the pane's name in the pane menu.
func (p *Lanes) Name() string { return "lanes" }

// Title is the same for every cluster: the status bar above it has its state.
func (p *Lanes) Title(s *Input) string { return s.say("lanes.title") }

// Blocks names the role of each member and the messages between them, and tells the events around this moment.
func (p *Lanes) Blocks(l *block.List, s *Input) {
	t, c := s.Theme, &p.caption
	p.scene = s
	p.labels.sync(s.View, &t.Glyph, s.lang())
	p.rows(s)
	l.Show(block.Point, &p.table)
	l.Space()
	c.sync(s)
	if c.last != nil {
		l.Fact(block.Point, t.Text, s.say("lanes.now"), c.lastText)
	}
	if c.nextText != "" && !s.Running {
		l.Fact(block.Proof, t.Faint, s.say("lanes.next"), c.nextText)
	}
	for _, m := range s.View.Members {
		if roleOf(m) == down {
			p.sayDown(l, s, m)
		}
	}
	for _, text := range p.links.get(s) {
		l.Say(block.Proof, t.Text, text)
	}
	for _, n := range p.notes.get(s) {
		st, rank := t.Text, block.Proof
		if n.bad {
			st, rank = t.Warn, block.Point
		}
		l.Say(rank, st, n.text)
	}
	l.Say(block.Legend, t.Faint, s.say("lanes.legend"))
}

// sayDown says why a member is down. An error matters more than a command that stopped it.
func (p *Lanes) sayDown(l *block.List, s *Input, m *state.MemberView) {
	switch m.DownReason {
	case state.DownCrashed, state.DownPowerOff, state.DownRestoring:
		l.Say(block.Detail, s.Theme.Text, does(s, m))
	default:
		l.Say(block.Point, s.Theme.Warn, does(s, m))
	}
}

// laneLeast is what the messages of a member need before other columns are left out for them.
const laneLeast = 24

func (p *Lanes) rows(s *Input) {
	t, all := s.Theme, &p.table
	all.Begin(t, s.Selected != raft.None,
		block.Column{Head: ""},
		block.Column{Head: s.say("lanes.role")},
		block.Column{Head: s.say("lanes.term"), Rank: 2, Right: true},
		block.Column{Head: s.say("lanes.timer"), Rank: 1, Least: 10},
		block.Column{Head: s.say("lanes.ticks"), Rank: 3, Right: true},
		block.Column{Head: s.say("lanes.messages"), Grow: true, Least: laneLeast},
	)
	all.At, all.Region, all.Airy = s.row(), RegionMember, true
	for _, m := range s.View.Members {
		is, st := roleOf(m), frame.Style{}
		if m.ID == s.Selected {
			st = st.With(frame.Bold)
		}
		all.Row(int(m.ID))
		all.Bytes(t.Text.With(st.A), p.buf[:0].member(m.ID))
		b := p.buf[:0].glyph(roleGlyph(&t.Glyph, is)).text(" ").text(s.say(roleWords[is]))
		if m.Raft.Transferee != raft.None && is == leader {
			b = b.text(" ").glyph(t.Glyph.Request).member(m.Raft.Transferee)
		}
		all.Bytes(roleStyle(t, is).With(st.A), b)
		all.Bytes(hue(t, m.Raft.Term).With(st.A), p.buf[:0].num(uint64(m.Raft.Term)))
		left, total := timer(s, m)
		if total == 0 {
			all.Text(t.Faint, "-")
			all.Text(t.Faint, "")
		} else {
			all.Bar(timerStyle(s, m), int64(left), int64(total))
			all.Bytes(t.Faint, p.buf[:0].count(left, total))
		}
		all.Draws(p)
	}
}

// timerLow is the part of its time from which on a timer is about to fire: the last fifth.
const timerLow = 5

// timer returns what is left and what there was of the timer that will make the member act: the election timer,
// and of a leader that of the next heartbeat. total is 0 where no timer runs.
func timer(s *Input, m *state.MemberView) (left, total int) {
	switch {
	case !m.Up:
		return 0, 0
	case m.Raft.Role == raft.Leader:
		total = s.heartbeat()
		return max(0, total-m.Raft.HeartbeatElapsed), total
	}
	return max(0, m.Raft.Timeout-m.Raft.Elapsed), m.Raft.Timeout
}

// timerStyle is how a timer looks: a leader's, which restarts the others' by a heartbeat, or one that may start an
// election, above all when it soon will.
func timerStyle(s *Input, m *state.MemberView) frame.Style {
	left, total := timer(s, m)
	switch {
	case m.Raft.Role == raft.Leader:
		return s.Theme.Leader
	case left*timerLow <= total:
		return s.Theme.TimerLow
	}
	return s.Theme.Timer
}

// DrawCell draws the messages on their way to a member.
func (p *Lanes) DrawCell(f *frame.Frame, r frame.Rect, row int) {
	p.drawLane(f, r.X, r.Y, r.W, p.scene, p.scene.View.Members[row])
}

// Words names the messages on their way to a member.
func (p *Lanes) Words(row int) string {
	m, b := p.scene.View.Members[row], line(nil)
	for i := range p.scene.View.InFlight {
		if fl := &p.scene.View.InFlight[i]; fl.To == m.ID {
			if len(b) > 0 {
				b = b.text(", ")
			}
			b = b.text(i18n.Message(p.scene.lang(), fl.Message))
		}
	}
	return string(b)
}

// Key moves the selection among members and messages.
func (p *Lanes) Key(key string, s *Input) Result {
	switch key {
	case "j", "down":
		return Result{Handled: true, Select: s.step(1)}
	case "k", "up":
		return Result{Handled: true, Select: s.step(-1)}
	case "m":
		if id := nextMessage(s); id != 0 {
			return Result{Handled: true, Message: id}
		}
	case "w", "enter":
		if fl := flightOf(s, s.Message); fl != nil {
			return Result{Handled: true, Why: fl.SentBy}
		}
	}
	return none()
}

// nextMessage returns the message after the selected one, the first one after the last.
func nextMessage(s *Input) uint64 {
	if s.View == nil || len(s.View.InFlight) == 0 {
		return 0
	}
	for i := range s.View.InFlight {
		if s.View.InFlight[i].ID > s.Message {
			return s.View.InFlight[i].ID
		}
	}
	return s.View.InFlight[0].ID
}

func flightOf(s *Input, id uint64) *transport.InFlight {
	if s.View == nil || id == 0 {
		return nil
	}
	for i := range s.View.InFlight {
		if s.View.InFlight[i].ID == id {
			return &s.View.InFlight[i]
		}
	}
	return nil
}

// Hints lists the keys of the pane.
func (p *Lanes) Hints(s *Input) []Hint {
	message := Hint{Key: "m", Text: i18n.Text("hint.message")}
	if s.View == nil || len(s.View.InFlight) == 0 {
		message.Disabled = s.say("off.no-message-flight")
	}
	why := Hint{Key: "w", Text: i18n.Text("hint.why")}
	if flightOf(s, s.Message) == nil {
		why.Disabled = s.say("off.select-message-m")
	}
	return []Hint{{Key: "j/k", Text: i18n.Text("hint.member")}, message, why}
}
