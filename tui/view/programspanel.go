package view

import (
	"cmp"
	"slices"
	"strconv"

	"etcdscope/cluster/api"
	"etcdscope/tui/frame"
)

// boxedPrograms is the height of a view from which the programs get a border and include the uneventful ones.
const boxedPrograms = 26

// DrawPrograms draws one row for each external program at the top of r, and returns the rest of r. If they do not all
// fit, it keeps the most urgent ones, so that a lost lease is always visible, and counts the others.
func (in *Input) DrawPrograms(f *frame.Frame, r frame.Rect) (rest frame.Rect) {
	list, boxed := in.Programs(), r.H >= boxedPrograms
	all := len(list)
	slices.SortStableFunc(list, func(a, b Program) int { return cmp.Compare(b.Urgency(), a.Urgency()) })
	if all == 0 || r.H < 8 || r.W < 30 || in.Beginner || !boxed && list[0].Urgency() == 0 {
		return r
	}
	list = list[:min(all, (r.H+2)/6)]
	if !boxed {
		list = slices.DeleteFunc(list, func(p Program) bool { return p.Urgency() == 0 })
	}
	slices.SortFunc(list, func(a, b Program) int { return a.ID - b.ID })
	title := in.T("view.programs.title") + more(all-len(list))
	var rows frame.Rect
	if boxed {
		rows, rest = r.SplitTop(len(list) + 2)
		rows = in.DrawBox(f, rows, title, in.Colors().Neutral).Inset(1, 0)
	} else {
		rows, rest = r.SplitTop(len(list) + 1)
		f.HLine(r.X, r.Y, r.W, in.Colors().Line, '─')
		f.Text(r.X+2, r.Y, in.Colors().Neutral.Text.With(frame.Bold), " "+title+" ")
		_, rows = rows.Inset(1, 0).SplitTop(1)
	}
	columns := in.programColumns(list, rows.W)
	for i := range list {
		in.drawProgram(f, rows.Row(i), &list[i], columns)
	}
	return rest
}

// programColumns holds the widths of the columns of the programs panel. The last column, for the rejection or the
// latest request, takes the rest.
type programColumns struct{ name, route, lease, lock int }

const (
	columnGap = 2
	timeWidth = len(" 10.0/10 s")
)

// programColumns divides width cells among the columns. Empty columns get none, and rejections make the others narrow.
func (in *Input) programColumns(list []Program, width int) (c programColumns) {
	rejected := slices.ContainsFunc(list, func(p Program) bool { return p.Rejection != nil })
	roomy := width >= 110 || width >= 70 && !rejected
	for i := range list {
		p := &list[i]
		c.name = max(c.name, min(frame.Width(in.ClientName(p.ID)), width/6)+len("  "))
		if p.Lease != nil {
			c.lease = 22
		}
		if len(p.Locks) > 0 {
			c.lock = max(c.lock, frame.Width(in.lockStatus(p, lockNameWidth(width)))+columnGap)
		}
	}
	if roomy {
		c.route = len(" c10 > n1 ")
	}
	if c.lease > 0 && roomy && width-c.name-c.route-c.lock >= 40 {
		c.lease = 40
	}
	return c
}

func lockNameWidth(rowWidth int) int { return max(8, rowWidth/6) }

func (in *Input) drawProgram(f *frame.Frame, r frame.Rect, p *Program, widths programColumns) {
	c, lockName := in.Colors(), lockNameWidth(r.W)
	chip, lockStyle := c.Neutral.Soft, c.Text
	if len(p.Locks) > 0 {
		symbol, hue := in.ClaimStyle(&p.Locks[0])
		if chip, lockStyle = hue.Soft, hue.Text; symbol == '★' {
			chip = hue.Solid
		}
	}
	if p.Lease != nil && p.Lease.LostAt != 0 {
		chip = c.Fault.Solid
	}
	name, r := r.SplitLeft(widths.name)
	f.Clear(name, chip)
	f.TextIn(name.Inset(1, 0), frame.Left, chip.With(frame.Bold), ShortenKey(in.ClientName(p.ID), name.W-2))
	route, r := r.SplitLeft(max(widths.route, 1))
	if widths.route > 0 {
		f.TextIn(route.Inset(1, 0), frame.Left, c.Dim, "c"+strconv.Itoa(p.ID)+" → "+api.MemberName(p.Endpoint))
	}
	if p.Lease == nil && len(p.Locks) == 0 {
		widths.lease = 0
	}
	lease, r := r.SplitLeft(widths.lease)
	in.drawProgramLease(f, lease, p)
	reason, request := in.rejectionStatus(p)
	if len(p.Locks) == 0 || reason != "" && r.W-widths.lock < min(14, frame.Width(reason)) {
		widths.lock = 0 // the chip still shows the lock's state
	}
	lock, r := r.SplitLeft(widths.lock)
	f.TextIn(lock, frame.Left, lockStyle, in.lockStatus(p, lockName))
	if reason == "" {
		if r.W >= 16 && len(p.Locks) == 0 {
			f.TextIn(r, frame.Left, c.Dim, in.latestRequest(p, r.W))
		}
		return
	}
	x := f.TextIn(r, frame.Left, c.Fault.Text.With(frame.Bold), reason)
	if _, r = r.SplitLeft(x - r.X + 1); r.W >= min(frame.Width(request), 14) {
		f.TextIn(r, frame.Left, c.Dim, request)
	}
}

// drawProgramLease draws a countdown bar and the renewals, or the reason why there is no countdown.
func (in *Input) drawProgramLease(f *frame.Frame, r frame.Rect, p *Program) {
	s := in.leaseStatus(p)
	r, _ = r.SplitLeft(r.W - 1)
	style, text := s.hue.Text, s.time+more(p.Leases)
	if s.ttl != 0 {
		var bar frame.Rect
		bar, r = r.SplitLeft(max(0, min(10, r.W-frame.Width(text)-2)))
		f.HLine(bar.X, bar.Y, bar.W, in.Colors().Line, '─')
		f.Bar(bar.X, bar.Y, bar.W, style, int64(min(s.left, s.ttl)), int64(s.ttl), "━")
		_, r = r.SplitLeft(max(1, timeWidth-len(s.time)))
	} else if s.hue == &in.Colors().Fault {
		style = style.With(frame.Bold)
	}
	x := f.TextIn(r, frame.Left, style, text)
	if _, r = r.SplitLeft(x - r.X + 1); r.W >= frame.Width(s.renewals) {
		if s.hue != &in.Colors().Candidate {
			style = in.Colors().Dim
		}
		f.TextIn(r, frame.Left, style, s.renewals)
	}
}
