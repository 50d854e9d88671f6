package member

import (
	"slices"
	"strings"

	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// authPainter draws the auth picture: the check of the latest request above a table with one row per grant.
type authPainter struct {
	*access
	f  *frame.Frame
	in *view.Input

	user, role, permission, key int // column widths, including gaps
}

// arrowWidth is the width of the arrows between the columns.
const arrowWidth = len(" --> ")

func (v *View) drawAuth(f *frame.Frame, box frame.Rect, in *view.Input, m *state.MemberView) {
	hue := in.Colors().Neutral
	if m.Auth != nil && m.Auth.Enabled {
		hue = in.Colors().Committed
	}
	r := in.DrawBox(f, box, authTitle(in, m), hue).Inset(1, 0)
	if m.Auth == nil || r.W < minWidth || r.H < 3 {
		return
	}
	p := authPainter{access: accessOf(in, m), f: f, in: in}
	if len(p.grants) == 0 {
		in.DrawEmptyState(f, r, in.T("view.auth.empty"))
		return
	}
	pitch := 1
	if r.H >= 2*len(p.grants)+8 {
		pitch, r = 2, r.Inset(min(2, r.W/50), 1)
	}
	_, r = r.SplitTop(p.drawCheck(r) + min(pitch, r.H/8))
	p.fitColumns(r.W)
	head, r := r.SplitTop(pitch)
	p.drawHead(head.Row(0))
	first := 0
	if p.request != nil && p.request.Caller.User != "" {
		first = slices.IndexFunc(p.grants, func(g grant) bool { return g.user == p.request.Caller.User })
	}
	n := min(len(p.grants), r.H)
	first = max(0, min(first, len(p.grants)-n))
	v.authScroll = max(-first, min(v.authScroll, len(p.grants)-n-first))
	first += v.authScroll
	for i := range n {
		p.drawGrant(r.Row(i*pitch), first+i, i == 0)
	}
	legend := in.T("view.auth.legend")
	if hidden := len(p.grants) + p.omitted - n; hidden > 0 {
		legend = "+" + i18n.Number(hidden) + " ↑↓   " + legend
	}
	f.TextIn(box.Row(box.H-1).Inset(2, 0), frame.Left, in.Colors().Dim, " "+view.FitLegend(legend, box.W-6)+" ")
}

// drawCheck draws the stages of the request's permission check as a chain, and returns the number of rows used.
func (p *authPainter) drawCheck(r frame.Rect) (rows int) {
	c, stages := p.in.Colors(), p.check(p.in, max(12, r.W/4))
	x := r.X
	for i, text := range stages {
		style := c.Neutral.Soft
		switch {
		case i == 1:
			style = c.Motion.Soft
		case i < len(stages)-1:
		case strings.HasPrefix(text, "✕"):
			style = c.Fault.Solid
		case strings.HasPrefix(text, "✓"):
			style = c.Committed.Solid
		}
		if i > 0 && x+frame.Width(text)+len(" >   ") > r.Right() && rows < r.H/3 {
			x, rows = r.X, rows+1
		}
		_, row := r.Row(rows).SplitLeft(x - r.X)
		if i > 0 {
			_, row = row.SplitLeft(p.f.TextIn(row, frame.Left, c.Dim, " → ") - row.X)
		}
		x = p.f.TextIn(row, frame.Left, style, " "+text+" ")
	}
	return rows + min(1, len(stages))
}

// fitColumns divides the width among the columns, and drops the keys for which there is no room.
func (p *authPainter) fitColumns(width int) {
	p.user, p.role = frame.Width(p.in.T("view.auth.users")), frame.Width(p.in.T("view.auth.roles"))
	p.permission = frame.Width(p.in.T("view.auth.permissions"))
	for i := range p.grants {
		g := &p.grants[i]
		p.user = max(p.user, frame.Width(view.ShortenValue(g.user, width/7))+2)
		p.role = max(p.role, frame.Width(g.roleText(p.in, width/7))+2)
		p.permission = max(p.permission, frame.Width(g.permissionText(p.in, width/6)))
	}
	p.user, p.role = p.user+arrowWidth, p.role+arrowWidth
	p.permission = min(p.permission+3, width-p.user-p.role)
	for _, key := range p.keys {
		p.key = max(p.key, len("RW  "), frame.Width(view.ShortenKey(key, width/8))+2)
	}
	p.keys = p.keys[:min(len(p.keys), max(0, width-p.user-p.role-p.permission)/max(p.key, 1))]
}

// cells splits a row into the user, role and permission columns, followed by one column per key.
func (p *authPainter) cells(r frame.Rect) []frame.Rect {
	widths := append([]int{p.user, p.role, p.permission}, slices.Repeat([]int{p.key}, len(p.keys))...)
	cells := make([]frame.Rect, len(widths))
	for i, w := range widths {
		cells[i], r = r.SplitLeft(w)
	}
	return cells
}

func (p *authPainter) drawHead(r frame.Rect) {
	c, cells := p.in.Colors(), p.cells(r)
	for i, text := range []string{p.in.T("view.auth.users"), p.in.T("view.auth.roles"), p.in.T("view.auth.permissions")} {
		p.f.TextIn(cells[i], frame.Left, c.Dim, text)
	}
	for i, key := range p.keys {
		style := c.MVCC.Text
		if p.isRequested(key) {
			style = c.Strong.With(frame.Underline)
		}
		p.f.TextIn(cells[3+i], frame.Center, style, view.ShortenKey(key, p.key-2))
	}
}

func (p *authPainter) isRequested(key string) bool {
	return p.request != nil && p.request.End() == nil && string(p.request.Key()) == key
}

// drawGrant draws row i. A user or role that continues from the row above is not repeated, unless top is set.
func (p *authPainter) drawGrant(r frame.Rect, i int, top bool) {
	c, g, cells := p.in.Colors(), &p.grants[i], p.cells(r)
	sameUser := !top && p.grants[i-1].user == g.user
	sameRole := sameUser && p.grants[i-1].role == g.role
	chip, text, line := c.Neutral.Soft, c.Text, c.Line
	active := p.request != nil && g.user != "" && g.user == p.request.Caller.User
	if active {
		chip, text, line = c.Motion.Soft, c.Strong, c.Motion.Text
	}
	// link draws a name, unless it continues, and an arrow to the next column.
	link := func(r frame.Rect, name string, continues bool) {
		x := r.Right() - arrowWidth + 1
		if continues {
			x = p.f.Rune(x, r.Y, line, '╰')
		} else {
			x = p.f.TextIn(r, frame.Left, chip, " "+name+" ") + 1
		}
		p.f.HLine(x, r.Y, r.Right()-2-x, line, '─')
		p.f.Rune(r.Right()-2, r.Y, line, '▶')
	}
	if g.user != "" && !sameRole {
		link(cells[0], view.ShortenValue(g.user, p.user-arrowWidth-2), sameUser)
	}
	if name := g.roleText(p.in, p.role-arrowWidth-2); g.role == "" {
		p.f.TextIn(cells[1].Inset(1, 0), frame.Left, c.Dim, name)
	} else {
		link(cells[1], name, sameRole)
	}
	if g.permission == nil {
		text = c.Dim
	}
	p.f.TextIn(cells[2], frame.Left, text, g.permissionText(p.in, r.W/6))
	for k, key := range p.keys {
		mark, style := g.allows(key), c.Committed.Text
		if mark == "" {
			mark, style = "·", c.Dim
		}
		if p.f.TextIn(cells[3+k], frame.Center, style, mark); active && p.isRequested(key) {
			p.f.Tint(cells[3+k], frame.Style{BG: c.Motion.Soft.BG})
		}
	}
}

// authKey handles a key while the auth picture is shown.
func (v *View) authKey(key string) view.Action {
	const page = 10
	step := map[string]int{"up": -1, "k": -1, "down": 1, "j": 1, "pgup": -page, "pgdown": page}[key]
	if v.authScroll += step; key == "e" {
		return view.Action{Handled: true, Command: "show member"}
	}
	return view.Action{Handled: step != 0}
}

// hasAuth reports whether a member has any users or roles.
func hasAuth(m *state.MemberView) bool {
	return m.Auth != nil && len(m.Auth.Users)+len(m.Auth.Roles) > 0
}
