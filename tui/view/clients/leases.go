package clients

import (
	"cmp"
	"slices"
	"strconv"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apitext"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/mvcc/lease"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// leases is the list of a member's leases, in order of expiry.
type leases struct {
	of   *lease.View
	list []lease.Lease
}

func (l *leases) sync(in *view.Input) {
	if m := in.Member(); m.Leases != l.of {
		l.of, l.list = m.Leases, m.LeaseList(in.Now)
	}
}

// selected returns the index of the selected lease, or -1.
func (l *leases) selected(in *view.Input) int {
	if in.Selection.Kind != view.Lease {
		return -1
	}
	return slices.IndexFunc(l.list, func(x lease.Lease) bool { return int64(x.ID) == in.Selection.Lease })
}

func leaseSelection(in *view.Input, l *lease.Lease) view.Selection {
	return view.Selection{Kind: view.Lease, Member: in.Member().ID, Lease: int64(l.ID)}
}

// remaining returns a lease's remaining time according to the member's clock. Leases count down only on the leader.
func remaining(m *state.MemberView, l *lease.Lease, now clock.Time) clock.Time {
	if l.Expiry == lease.Forever {
		return clock.Time(l.TTL) * clock.Second
	}
	return max(0, clock.Time(l.Expiry)-m.Clock.At(now))
}

func (v *View) drawLeases(f *frame.Frame, box frame.Rect, in *view.Input) {
	m, list := in.Member(), v.leases.list
	r := in.DrawBox(f, box, in.T("view.clients.leases", "member", api.MemberName(m.ID)),
		in.Colors().Neutral).Inset(1, 0)
	if len(list) == 0 {
		in.DrawEmptyState(f, r, noLeases(in))
		return
	}
	pitch := 1
	if 2*len(list) <= r.H {
		pitch = 2
	}
	first, n := window(len(list), max(0, v.leases.selected(in)), r.H)
	for i := range n {
		drawLease(f, frame.Rect{X: r.X, Y: r.Y + i*pitch, W: r.W, H: pitch}, in, &list[first+i])
	}
	footer(f, box, in, leaseClock(in), first, len(list)-first-n)
}

func noLeases(in *view.Input) string {
	if m := in.Member(); !m.Up {
		return in.T("view.clients.leases.down", "member", api.MemberName(m.ID))
	}
	return in.T("view.clients.leases.empty")
}

// leaseClock returns a note if the member's leases are not counting down or its clock rate is skewed, or else "".
func leaseClock(in *view.Input) string {
	switch m := in.Member(); {
	case !m.Leases.Primary && in.View.Leader() == nil:
		return in.T("view.clients.leases.no-leader")
	case !m.Leases.Primary:
		return in.T("view.clients.leases.follower")
	case m.Clock.Rate != clock.NominalRate:
		rate := strconv.FormatFloat(float64(m.Clock.Rate)/float64(clock.NominalRate), 'f', -1, 64)
		return in.T("view.clients.leases.rate", "member", api.MemberName(m.ID), "rate", rate)
	}
	return ""
}

// drawLease draws a countdown bar with the lease's keys, and its renewals if r has a second row.
func drawLease(f *frame.Frame, r frame.Rect, in *view.Input, l *lease.Lease) {
	c, m := in.Colors(), in.Member()
	left, ttl := remaining(m, l, in.Now), clock.Time(l.TTL)*clock.Second
	hue := c.Committed
	switch {
	case !m.Leases.Primary:
		hue = c.Neutral
	case left == 0:
		hue = c.Fault
	case 3*left < ttl:
		hue = c.Candidate
	}
	name, rest := r.SplitLeft(len("..abcd "))
	bar, rest := rest.SplitLeft(r.W / 4)
	times, keys := rest.SplitLeft(max(len(" 10.0/10 s "), frame.Width(countdown(in, l))+2))
	f.TextIn(name, frame.Left, c.Text, view.ShortenKey(apitext.LeaseID(l.ID), name.W-2))
	f.HLine(bar.X, r.Y, bar.W, c.Line, '─')
	f.Bar(bar.X, r.Y, bar.W, hue.Text, int64(left), int64(ttl), "━")
	f.TextIn(times.Inset(1, 0), frame.Right, hue.Text, countdown(in, l))
	f.TextIn(keys, frame.Left, c.MVCC.Text, keyList(l.Keys, keys.W))
	f.TextIn(frame.Rect{X: bar.X, Y: r.Y + 1, W: r.Right() - bar.X, H: r.H - 1}, frame.Left, c.Dim, renewals(in, l))
	if in.AddTarget(f, r, leaseSelection(in, l)) {
		f.Rune(name.Right()-2, r.Y, c.Strong, '◂')
		f.Tint(name.Row(0), c.Motion.Soft)
	}
}

func countdown(in *view.Input, l *lease.Lease) string {
	m := in.Member()
	left := remaining(m, l, in.Now)
	if left == 0 || slices.Contains(m.Expiring, l.ID) {
		return in.T("view.clients.leases.expired")
	}
	const tenth = clock.Second / 10
	return strconv.FormatFloat(float64(left/tenth)/10, 'f', 1, 64) + "/" + i18n.Number(l.TTL) + " s"
}

// keyList returns as many keys as fit in width cells, followed by the number of omitted keys.
func keyList(keys []string, width int) string {
	text := ""
	for i, key := range keys {
		more := ""
		if n := len(keys) - i - 1; n > 0 {
			more = " +" + i18n.Number(n)
		}
		room := width - frame.Width(text) - len(more)
		if i > 0 && frame.Width(view.ShortenKey(key, width)) > room {
			return text + "+" + i18n.Number(len(keys)-i)
		}
		text += view.ShortenKey(key, room) + " "
	}
	return text[:max(0, len(text)-1)]
}

// renewals describes which client keeps a lease alive, and the checkpointed TTL from which a new leader would resume.
func renewals(in *view.Input, l *lease.Lease) string {
	text := in.T("view.clients.leases.unrenewed")
	for _, o := range slices.Backward(in.View.Ops) {
		if _, ok := o.Body.(*api.LeaseKeepAlive); !ok || o.LeaseID() != l.ID {
			continue
		}
		client := in.ClientName(o.Client())
		if o.Lease != nil && o.Lease.RenewedAt > 0 {
			text = in.T("view.clients.leases.renewed", "client", client,
				"time", view.FormatDuration(in.Now-o.Lease.RenewedAt),
				"n", i18n.Number(max(1, o.Batches)))
		} else if o.State == api.OpPending {
			text = in.T("view.clients.leases.renewing", "client", client)
		}
		break
	}
	text = cmp.Or(programRenewals(in, l.ID), text)
	if l.Checkpoint > 0 {
		text += " · " + in.T("view.clients.leases.checkpoint", "n", i18n.Number(l.Checkpoint))
	}
	return text
}
