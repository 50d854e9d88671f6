package clients

import (
	"cmp"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
	"etcdscope/tui/view"
)

// contender is a client that takes part in a lock or an election, with the actual position of its key in the queue.
type contender struct {
	*api.Op  // nil for an external program
	program  *state.ProgramLock
	position int // 1-based; 0 if there is no key yet or no member is up; -1 if the key was deleted
}

// staleHolder reports whether the client wrongly believes that it holds the lock.
func (c *contender) staleHolder() bool { return c.HoldsLock() && c.position != 0 && c.position != 1 }

// contenders returns the contenders sorted by lock name and then by the create revision of their keys. Queue positions
// are taken from the store with the highest revision.
func contenders(v *state.View) []contender {
	var list []contender
	for _, o := range v.Contenders() {
		if o.Contender.State != api.LockReleased {
			list = append(list, contender{Op: o})
		}
	}
	slices.SortStableFunc(list, byQueue)
	store, place := v.NewestStore(), 0
	for i := range list {
		c := &list[i]
		if i > 0 && c.LockName() != list[i-1].LockName() {
			place = 0
		}
		if _, observes := c.Body.(*api.Observe); store == nil || c.Contender.Token == 0 || observes {
			continue
		}
		if kv, ok := store.Get(c.Contender.Key, 0); ok && kv.CreateRevision == c.Contender.Token {
			place++
			c.position = place
		} else if store.Revision >= c.Contender.Token {
			c.position = -1
		}
	}
	return list
}

// status returns the symbol, status text and hue for a contender.
func (c *contender) status(in *view.Input) (rune, string, *theme.Hue) {
	if c.program != nil {
		return programStatus(in, c.program)
	}
	colors := in.Colors()
	symbol, text, hue := '○', in.T("view.clients.lock."+c.Contender.State.String()), &colors.Follower
	_, elects := c.Body.(*api.Elect)
	switch {
	case c.staleHolder() && elects:
		symbol, text, hue = '✕', in.T("view.clients.lock-stale-leader"), &colors.Fault
	case c.staleHolder():
		symbol, text, hue = '✕', in.T("view.clients.lock-stale-holder"), &colors.Fault
	case c.HoldsLock():
		if symbol, hue = '★', &colors.Leader; elects {
			text = in.T("view.clients.lock-leads")
		}
	case !c.Contender.Active():
		symbol, hue = '·', &colors.Neutral
	case c.Contender.State == api.LockObserving:
		symbol, hue = '◇', &colors.Watch
	case c.Contender.State == api.LockWaiting:
		if before := in.View.Predecessor(c.Op); before != nil {
			symbol, text = '↑', in.T("view.clients.lock-watches", "client", in.ClientName(before.Client()))
		}
	}
	if slices.ContainsFunc(in.View.Clients, func(v *state.ClientView) bool { return v.ID == c.Client() && v.Paused }) {
		text = in.T("view.role.paused") + " · " + text
	}
	if detail := cmp.Or(c.Err, c.Contender.Value); detail != "" {
		text += " · " + view.ShortenValue(detail, 60)
	}
	return symbol, text, hue
}

func (v *View) selectedContender(in *view.Input) int {
	return slices.IndexFunc(v.contenders, func(c contender) bool { return c.selection(in) == in.Selection })
}

func (v *View) drawLocks(f *frame.Frame, box frame.Rect, in *view.Input) {
	c, list := in.Colors(), v.contenders
	r := in.DrawBox(f, box, in.T("view.clients.locks"), c.Neutral).Inset(1, 0)
	if len(list) == 0 {
		in.DrawEmptyState(f, r, in.T("view.clients.locks.empty"))
		return
	}
	selected := v.selectedContender(in)
	first, n := window(len(list), max(0, selected), r.H)
	nameWidth := 0
	for i := range n {
		nameWidth = max(nameWidth, frame.Width(view.ShortenKey(list[first+i].LockName(), r.W/4)))
	}
	names, queues := r.SplitLeft(nameWidth + 1)
	for i := range n {
		x := &list[first+i]
		if i == 0 || x.LockName() != list[first+i-1].LockName() {
			f.TextIn(names.Row(i), frame.Left, c.Text.With(frame.Bold), view.ShortenKey(x.LockName(), nameWidth))
		}
		x.draw(f, queues.Row(i), in)
	}
	if _, rest := r.SplitTop(n); selected >= 0 && list[selected].Op != nil {
		drawConditions(f, rest, in, list[selected].Op)
	}
	footer(f, box, in, in.T("view.clients.locks.legend"), first, len(list)-first-n)
}

func (c *contender) draw(f *frame.Frame, r frame.Rect, in *view.Input) {
	colors := in.Colors()
	symbol, text, hue := c.status(in)
	chip := hue.Soft
	if c.Op != nil && c.HoldsLock() || symbol == '★' {
		chip = hue.Solid
	}
	name, rest := r.SplitLeft(min(r.W/2, frame.Width(in.ClientName(c.Client()))+len(" *  ")))
	f.TextIn(name, frame.Left, chip, " "+string(symbol)+" "+in.ClientName(c.Client())+" ")
	token, rest := rest.SplitLeft(max(len(" rev 10 "), len(c.token())+2))
	st := colors.Dim
	if c.position < 0 {
		st = st.With(frame.Strike)
	}
	f.TextIn(token.Inset(1, 0), frame.Left, st, c.token())
	f.TextIn(rest, frame.Left, hue.Text, text)
	if in.AddTarget(f, r, c.selection(in)) {
		f.Rune(token.X, r.Y, colors.Strong, '◂')
		f.Tint(rest, frame.Style{BG: colors.Motion.Soft.BG})
	}
}

func (c *contender) token() string {
	if c.createRevision() == 0 {
		return ""
	}
	return "rev " + i18n.Number(c.createRevision())
}

// drawConditions lists the conditions for acquiring the lock that a contender does not meet yet.
func drawConditions(f *frame.Frame, r frame.Rect, in *view.Input, o *api.Op) {
	for _, condition := range i18n.LockConditions(in.Lang, in.View.LockChecks(o)) {
		if !condition.Holds {
			_, r = r.SplitTop(f.TextWrap(r, in.Colors().Dim, "✕ "+frame.Safe(condition.Text)))
		}
	}
}
