package pane

import (
	"slices"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/mvcc/lease"
	"etcdscope/tui/block"
)

// Leases shows the selected member's leases: what each has left, and the keys that go with it.
type Leases struct {
	table block.Table
	of    *lease.View
	list  []lease.Lease // in order of expiry
	buf   line
}

func init() { add(NewLeases) }

// NewLeases returns the pane of leases.
func NewLeases() *Leases { return &Leases{buf: make(line, 0, 64)} }

// Name is the pane's name in the pane menu.
func (p *Leases) Name() string { return "leases" }

// Title names the member whose leases they are.
func (p *Leases) Title(s *Input) string { return s.say("leases.title", "who", s.selectedName()) }

// Blocks says which lease ends next, which member counts the time, and what every lease has.
func (p *Leases) Blocks(l *block.List, s *Input) {
	m, t := s.selected(), s.Theme
	if m == nil {
		return
	}
	who := i18n.Member(m.ID)
	if m.Leases == nil {
		l.Say(block.Point, t.Text, s.say("leases.down", "who", who))
		return
	}
	p.sync(m, s.Now)
	if len(p.list) == 0 {
		l.Say(block.Point, t.Text, s.say("leases.none"))
		return
	}
	l.Say(block.Point, t.Text, p.point(s, m, who))
	if r := m.Clock.Rate; r != clock.NominalRate {
		rate := string(line(nil).int(r / clock.NominalRate).text(".").int(r % clock.NominalRate / 100))
		l.Say(block.Proof, t.Warn, s.say("leases.fast", "who", who, "rate", rate))
	}
	p.rows(s, m)
	l.Show(block.Proof, &p.table)
	l.Space()
	l.Say(block.Legend, t.Faint, s.say("leases.same"))
}

// point is what will happen next to a lease of m.
func (p *Leases) point(s *Input, m *state.MemberView, who string) string {
	if !m.Leases.Primary {
		if s.leader() == nil {
			return s.say("leases.nobody")
		}
		return s.say("leases.still", "who", who)
	}
	next := &p.list[0]
	keys := strings.Join(shown(next.Keys, 3), ", ")
	left := leaseLeft(m, next, s.Now)
	words := [...]string{"leases.next-bare", "leases.next", "leases.over-bare", "leases.over"}
	i := min(1, len(next.Keys))
	if slices.Contains(m.Expiring, next.ID) || left == 0 {
		i += 2
	}
	return s.say(words[i], "time", string(line(nil).seconds(left)), "keys", keys)
}

// rows fills the table.
func (p *Leases) rows(s *Input, m *state.MemberView) {
	t, all := s.Theme, &p.table
	all.Begin(t, s.Focused,
		block.Column{Head: s.say("lease.id")},
		block.Column{Head: "", Least: 12, Rank: 2},
		block.Column{Head: s.say("lease.left"), Rank: 1, Right: true},
		block.Column{Head: s.say("lease.keys"), Grow: true},
		block.Column{Head: s.say("lease.again"), Rank: 3, Right: true},
	)
	for i := range p.list {
		one := &p.list[i]
		left, granted, st := leaseLeft(m, one, s.Now), clock.Time(one.TTL)*clock.Second, t.Timer
		if left*timerLow <= granted {
			st = t.TimerLow
		}
		all.Row(i)
		all.Bytes(t.Text, p.buf[:0].lease(int64(one.ID)))
		all.Bar(st, int64(left), int64(granted))
		switch {
		case slices.Contains(m.Expiring, one.ID):
			all.Text(t.Warn, s.say("lease.ended"))
		default:
			all.Bytes(t.Text, p.buf[:0].seconds(left).text(" / ").int(one.TTL).text(" s"))
		}
		all.Text(t.Text, strings.Join(shown(one.Keys, 20), "  "))
		again := one.TTL
		if one.Checkpoint > 0 {
			again = one.Checkpoint
		}
		all.Bytes(t.Faint, p.buf[:0].int(again).text(" s"))
	}
}

// shown is the first few keys of strangers as they can be drawn, and how many more there are.
func shown(keys []string, most int) []string {
	var out []string
	for _, key := range keys[:min(most, len(keys))] {
		out = append(out, clip([]byte(key)))
	}
	if more := len(keys) - most; more > 0 {
		out = append(out, "+"+i18n.Number(int64(more)))
	}
	return out
}

// sync works the list out anew if the leases are others.
func (p *Leases) sync(m *state.MemberView, at clock.Time) {
	if p.of != m.Leases {
		p.of, p.list = m.Leases, m.LeaseList(at)
	}
}

// leaseLeft is what a lease has left by the clock of a member that counts: not below 0.
func leaseLeft(m *state.MemberView, l *lease.Lease, now clock.Time) clock.Time {
	if l.Expiry == lease.Forever {
		return clock.Time(l.TTL) * clock.Second
	}
	return max(0, clock.Time(l.Expiry)-m.Clock.At(now))
}

// Key moves the cursor among the leases, or asks for the one at the cursor.
func (p *Leases) Key(key string, s *Input) Result {
	m := s.selected()
	if m == nil || m.Leases == nil {
		return none()
	}
	p.sync(m, s.Now)
	if key == "enter" && len(p.list) > 0 {
		b := line(nil).text("lease timetolive ").lease(int64(p.list[min(p.table.At, len(p.list)-1)].ID))
		return Result{Handled: true, Command: string(b.text(" --keys --via ").member(m.ID))}
	}
	return Result{Handled: p.table.Key(key, len(p.list))}
}

// Hints lists the keys of the pane.
func (p *Leases) Hints(s *Input) []Hint {
	list := []Hint{{Key: "j/k", Text: i18n.Text("hint.lease")}, {Key: "enter", Text: i18n.Text("hint.ask")}}
	if m := s.selected(); m == nil || m.Leases == nil || m.Leases.Len == 0 {
		for i := range list {
			list[i].Disabled = s.say("off.no-lease-here")
		}
	}
	return list
}
