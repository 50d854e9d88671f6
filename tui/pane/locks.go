package pane

import (
	"cmp"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/mvcc"
	"etcdscope/tui/block"
	"etcdscope/tui/frame"
)

// Locks shows which client has which lock or leads which election, which ones believe so wrongly, and which is next.
// What clients believe is compared with the newest store of a running member.
type Locks struct {
	table, needs block.Table
	of           *state.View
	list         []claim // by name, then in the order of their tokens
	dark         bool    // no member runs
	buf          line
}

// claim is a client that wants a lock or an election, with the place of its key in the line.
type claim struct {
	*api.Op
	place place
}

type place uint8

const (
	unknown place = iota // it has no key yet, or none can be seen
	gone
	inLine
	oldest
)

// wrong says whether the client believes to have what it does not have.
func (c *claim) wrong() bool { return c.HoldsLock() && (c.place == gone || c.place == inLine) }

func (c *claim) who() string { return string(append(line(nil), 'c').int(int64(c.Client()))) }

func init() { add(NewLocks) }

// NewLocks returns the pane of locks and elections.
func NewLocks() *Locks { return &Locks{buf: make(line, 0, 64)} }

// Name is the pane's name in the pane menu.
func (p *Locks) Name() string { return "locks" }

// Title names the pane.
func (p *Locks) Title(s *Input) string { return s.say("locks.title") }

// sync works the list out anew if the moment is another one. What was given up is not listed any more.
func (p *Locks) sync(v *state.View) {
	if v == nil || p.of == v {
		return
	}
	p.of, p.list = v, p.list[:0]
	for _, o := range v.Contenders() {
		if o.Contender.State != api.LockReleased {
			p.list = append(p.list, claim{Op: o})
		}
	}
	slices.SortStableFunc(p.list, func(a, b claim) int { // claims without a token come last
		return cmp.Or(cmp.Compare(a.LockName(), b.LockName()), cmp.Compare(uint64(a.Contender.Token-1), uint64(b.Contender.Token-1)))
	})
	store, taken := newestStore(v), false
	p.dark = store == nil
	for i := range p.list {
		c := &p.list[i]
		taken = taken && c.LockName() == p.list[i-1].LockName()
		if store == nil || c.Contender.Token == 0 || c.Kind() == opcode.ClientObserve {
			continue
		}
		kv, ok := store.Get(c.Contender.Key, 0)
		switch {
		case !ok || kv.CreateRevision != c.Contender.Token:
			c.place = gone
		case taken:
			c.place = inLine
		default:
			c.place, taken = oldest, true
		}
	}
}

// newestStore is the store that knows most of those that are open, or nil.
func newestStore(v *state.View) (best *mvcc.View) {
	for _, m := range v.Members {
		if m.Store != nil && (best == nil || m.Store.Revision > best.Revision) {
			best = m.Store
		}
	}
	return best
}

// Blocks says which client has the lock at the cursor and which is next, which are wrong, all claims, and what that one
// lacks.
func (p *Locks) Blocks(l *block.List, s *Input) {
	t := s.Theme
	p.sync(s.View)
	if len(p.list) == 0 {
		l.Say(block.Point, t.Text, s.say("locks.none"))
		return
	}
	at := &p.list[max(0, min(p.table.At, len(p.list)-1))]
	l.Say(block.Point, t.Text, p.point(s, at))
	for i, said := 0, 0; i < len(p.list) && said < wrongSaid; i++ {
		if c := &p.list[i]; c.wrong() {
			said++
			words := byKind(c, i18n.Text("lock.wrong"), i18n.Text("lock.stale"))
			l.Say(block.Point, t.Warn, s.tell(words, "who", c.who(), "name", clip(c.Key())))
		}
	}
	p.rows(s)
	l.Show(block.Proof, &p.table)
	if list := s.View.LockChecks(at.Op); len(list) > 0 {
		l.Space()
		l.Show(block.Detail, conditions(&p.needs, s, i18n.LockConditions(s.lang(), list)))
	}
	l.Space()
	l.Say(block.Legend, t.Faint, s.say("lock.token"))
}

const (
	wrongSaid = 2  // clients that get a sentence saying that they are wrong; the table marks all
	nameCells = 16 // of the names that strangers gave, in the table
)

// byKind picks the words for a lock or for an election.
func byKind(c *claim, lock, election i18n.String) i18n.String {
	if c.Kind() == opcode.ClientLock {
		return lock
	}
	return election
}

// point says which client has what the claim at the cursor wants, and which is next.
func (p *Locks) point(s *Input, at *claim) string {
	if p.dark {
		return s.say("locks.dark")
	}
	words, who, next := byKind(at, i18n.Text("lock.free"), i18n.Text("lock.vacant")), "", ""
	for i := range p.list {
		switch c := &p.list[i]; {
		case c.LockName() != at.LockName():
		case c.HoldsLock() && c.place == oldest:
			words, who = byKind(at, i18n.Text("lock.has"), i18n.Text("lock.leads")), c.who()
		case next == "" && !c.HoldsLock() && c.place >= inLine && c.Contender.Active():
			next = s.say("lock.next", "who", c.who())
		}
	}
	return s.tell(words, "who", who, "name", clip(at.Key())) + next
}

// rows fills the table; a name stands only where it is another one than above.
func (p *Locks) rows(s *Input) {
	t, all := s.Theme, &p.table
	short := func(name []byte) string {
		return frame.Truncate(clip(name), nameCells, string(t.Glyph.Ellipsis))
	}
	all.Begin(t, s.Focused,
		block.Column{Head: s.say("lock.name")},
		block.Column{Head: s.say("lock.client")},
		block.Column{},
		block.Column{Head: s.say("lock.believes"), Grow: true},
		block.Column{Head: s.say("lock.key"), Rank: 1},
		block.Column{Head: s.say("lock.number"), Rank: 2, Right: true},
	)
	for i := range p.list {
		c := &p.list[i]
		all.Row(i)
		if i == 0 || p.list[i-1].LockName() != c.LockName() {
			all.Text(t.Text, short(c.Key()))
		} else {
			all.Text(t.Text, "")
		}
		all.Bytes(t.Text, p.buf[:0].text(c.who()).text(" ").text(short([]byte(c.Caller.Tag))))
		st, sign := lockLook(s, c)
		all.Sign(st, sign, "")
		all.Bytes(st, p.state(s, c))
		all.Text(t.Text, s.say([...]string{"", "lock.gone", "lock.in-line", "lock.first"}[c.place]))
		if c.Contender.Token == 0 {
			all.Text(t.Text, "")
		} else {
			all.Bytes(t.Text, p.buf[:0].int(c.Contender.Token))
		}
	}
}

// state is what a client believes, with what it was told or stands for.
func (p *Locks) state(s *Input, c *claim) line {
	b := p.buf[:0].text(i18n.ContenderState(s.lang(), c.Contender.State.String()))
	if i := slices.IndexFunc(s.View.Clients, func(v *state.ClientView) bool { return v.ID == c.Client() }); i >= 0 &&
		s.View.Clients[i].Paused {
		b = b.text(i18n.Say(s.lang(), i18n.Asleep))
	}
	if more := cmp.Or(c.Err, c.Contender.Value); more != "" {
		b = b.text(s.say("lock.more")).text(clip([]byte(more)))
	}
	return b
}

// lockLook is the look of what a client believes: it is so, it is wrong, it is over, it is on the way.
func lockLook(s *Input, c *claim) (frame.Style, rune) {
	t := s.Theme
	switch {
	case c.wrong():
		return t.Warn, t.Glyph.Warn
	case c.HoldsLock():
		return t.Leader, t.Glyph.Leader
	case !c.Contender.Active():
		return t.Faint, t.Glyph.Down
	}
	return t.Follower, t.Glyph.Follower
}

// Key moves the cursor among the claims, or asks for the queue of the one at the cursor.
func (p *Locks) Key(key string, s *Input) Result {
	p.sync(s.View)
	if key == "enter" && len(p.list) > 0 {
		name := p.list[min(p.table.At, len(p.list)-1)].LockName()
		return Result{Handled: true, Command: "get " + word(name+"/") + " --prefix --sort-by CREATE --order ASCEND"}
	}
	return Result{Handled: p.table.Key(key, len(p.list))}
}

// Hints lists the keys of the pane.
func (p *Locks) Hints(s *Input) []Hint {
	list := []Hint{{Key: "j/k", Text: i18n.Text("hint.lock")}, {Key: "enter", Text: i18n.Text("hint.read-queue")}}
	if p.sync(s.View); len(p.list) == 0 {
		for i := range list {
			list[i].Disabled = s.say("off.nobody-wants-lock")
		}
	}
	return list
}
