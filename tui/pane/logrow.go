package pane

import (
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/block"
	"etcdscope/tui/frame"
)

const (
	logLeast  = 36  // cells that the entries need before other columns are left out for them
	logPart   = 6   // cells of a key and of a value
	textsKept = 512 // entries that are read only once
)

// rows fills the table of logs.
func (p *Logs) rows() {
	s, t, all := p.scene, p.scene.Theme, &p.logs
	all.Begin(t, s.Selected != raft.None, block.Column{}, block.Column{},
		block.Column{Head: s.say("log.commit"), Rank: 1, Right: true},
		block.Column{Head: s.say("log.applied"), Rank: 2, Right: true},
		block.Column{Scale: p, Grow: true, Least: logLeast})
	all.At, all.Region, all.Tall, all.Airy = s.row(), RegionMember, 1, true
	for _, m := range s.View.Members {
		is := roleOf(m)
		all.Row(int(m.ID))
		all.Text(roleStyle(t, is), i18n.Member(m.ID))
		all.Sign(roleStyle(t, is), roleGlyph(&t.Glyph, is), s.say(roleWords[is]))
		p.buf = p.buf[:0].num(uint64(m.Raft.Commit))
		all.Bytes(t.Text, p.buf)
		all.Bytes(t.Text, p.buf[:0].num(uint64(m.Raft.Applied)))
		all.Draws(p)
	}
}

// text is what an entry does, in a few cells.
func (p *Logs) text(e *raft.Entry) string {
	if len(e.Data) == 0 {
		return payload(e, 0, "")
	}
	text, known := p.texts[&e.Data[0]]
	if !known {
		text = payload(e, logPart, string(p.scene.Theme.Glyph.Ellipsis))
		if p.texts == nil || len(p.texts) >= textsKept {
			p.texts = make(map[*byte]string)
		}
		p.texts[&e.Data[0]] = text
	}
	return text
}

// DrawCell draws one log as a row of bricks; the head is the numbers of the entries.
func (p *Logs) DrawCell(f *frame.Frame, r frame.Rect, row int) {
	t := p.scene.Theme
	if p.fitted != r.W {
		at, n := p.at(), int(p.last-p.first)+1
		if p.cursor == 0 { // what is not committed comes first, with the entry before it
			p.strip.from = n
			if p.asked > p.first {
				at = p.asked - 1
			}
		}
		p.fitted = r.W
		p.strip.fit(r.W, n, int(at-p.first), p.width)
	}
	for c := p.strip.from; c < p.strip.to; c++ {
		x, w := p.strip.at(c)
		at, i := frame.Rect{X: r.X + x, Y: r.Y, W: w - 1, H: r.H}, p.first+raft.Index(c)
		if row == block.Head {
			st := t.Faint
			if i == p.asked {
				st = t.Now.With(frame.Underline)
			}
			num(f, at.X+max(0, at.W-digits(uint64(i)))/2, at.Y, st, uint64(i))
			continue
		}
		if p.lead != nil && i == p.lead.Commit {
			f.VLine(at.Right(), r.Y, r.H, t.Fence, t.Glyph.CommitFence)
		}
		m := p.scene.View.Members[row]
		if e, ok := m.Raft.Entry(i); ok {
			p.drawEntry(f, at, m, &e)
		}
	}
	if row != block.Head {
		p.drawHidden(f, r, &p.scene.View.Members[row].Raft)
	}
}

// width is how wide a column is: as its widest entry between two signs, and a cell of air.
func (p *Logs) width(column int) int {
	i := p.first + raft.Index(column)
	wide := digits(uint64(i))
	for _, m := range p.scene.View.Members {
		if e, ok := m.Raft.Entry(i); ok {
			text, term := frame.Width(p.text(&e)), digits(uint64(e.Term))+1
			if wide = max(wide, text+2, term+2); i == p.cursor {
				wide = max(wide, text+term+3)
			}
		}
	}
	return wide + 1
}

// drawEntry draws an entry in the colour of its term: solid once the member knows that it is committed, hollow before.
// It has no right end as long as the member's own disk does not have it.
func (p *Logs) drawEntry(f *frame.Frame, r frame.Rect, m *state.MemberView, e *raft.Entry) {
	t := p.scene.Theme
	st, sign := hue(t, e.Term), t.Glyph.Stored
	in := st
	switch {
	case e.Index <= m.Raft.Applied:
		sign, in = t.Glyph.Applied, st.With(frame.Reverse)
	case e.Index <= m.Raft.Commit:
		sign, in = t.Glyph.Committed, st.With(frame.Reverse)
	case p.conflicts(&m.Raft, e.Index):
		sign, in = t.Glyph.Conflict, st.With(t.Conflict.A)
	}
	r.H = min(r.H, 2)
	f.VLine(r.X, r.Y, r.H, st, sign)
	if e.Index <= m.Raft.DurableIndex {
		f.VLine(r.Right()-1, r.Y, r.H, st, sign)
	}
	if r = r.Inset(1, 0); in.A&frame.Reverse != 0 {
		f.Clear(r, in)
	}
	x, y := f.Text(r.X, r.Y, in, p.text(e))+1, r.Y
	if r.H > 1 { // larger, every entry says its term; otherwise only that at the cursor
		x, y = r.X, r.Y+1
	}
	if r.H > 1 || e.Index == p.cursor {
		num(f, f.Text(x, y, in, "t"), y, in, uint64(e.Term))
	}
}

// drawHidden draws what stands for entries that no column shows: those in a snapshot, and a log that ends before.
func (p *Logs) drawHidden(f *frame.Frame, r frame.Rect, v *raft.View) {
	t, from := p.scene.Theme, p.first+raft.Index(p.strip.from)
	switch {
	case v.Last == 0:
	case v.Last < from:
		num(f, f.Rune(r.X, r.Y, t.Faint, t.Glyph.ArrowLeft)+1, r.Y, t.Faint, uint64(v.Last))
	case v.First > from:
		r.W = p.strip.x[min(int(v.First-from), len(p.strip.x)-1)] - 1
		f.Rune(r.X, r.Y, t.Faint, '[')
		f.Rune(r.Right()-1, r.Y, t.Faint, ']')
		f.TextIn(frame.Rect{X: r.X + 1, Y: r.Y, W: r.W - 2, H: 1}, frame.Center, t.Faint, p.scene.say("log.snapshot"))
	}
}

// Words says which entries a log has.
func (p *Logs) Words(row int) string {
	v := &p.scene.View.Members[row].Raft
	if v.Last < v.First {
		return p.scene.say("log.none")
	}
	return p.scene.say("log.range", "first", i18n.Number(int64(v.First)), "last", i18n.Number(int64(v.Last)))
}
