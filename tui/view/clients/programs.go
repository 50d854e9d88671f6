package clients

import (
	"cmp"
	"slices"

	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/mvcc/lease"
	"etcdscope/tui/theme"
	"etcdscope/tui/view"
)

// withPrograms merges the locks and elections of external programs into the sorted list of simulated contenders.
func withPrograms(list []contender, locks []state.ProgramLock) []contender {
	for i := range locks {
		c := contender{program: &locks[i]}
		if locks[i].State == state.ClaimLost {
			c.position = -1
		}
		list = append(list, c)
	}
	slices.SortStableFunc(list, byQueue)
	return list
}

// byQueue orders contenders by lock name and then by the create revision of their keys. A contender without a key has
// revision 0, which wraps around to the largest value and therefore sorts last.
func byQueue(a, b contender) int {
	return cmp.Or(cmp.Compare(a.LockName(), b.LockName()),
		cmp.Compare(uint64(a.createRevision()-1), uint64(b.createRevision()-1)))
}

// LockName returns the name of the contender's lock or election.
func (c *contender) LockName() string {
	if c.program != nil {
		return c.program.Name
	}
	return c.Op.LockName()
}

// Client returns the contender's client number.
func (c *contender) Client() int {
	if c.program != nil {
		return c.program.Client
	}
	return c.Op.Client()
}

func (c *contender) createRevision() int64 {
	if c.program != nil {
		return c.program.CreateRevision
	}
	return c.Contender.Token
}

// selection returns the contender's request or, for a program, its key. Programs can compete for the same key, so the
// lease tells them apart.
func (c *contender) selection(in *view.Input) view.Selection {
	if l := c.program; l != nil {
		return view.Selection{Kind: view.Key, Member: in.Member().ID, Key: l.Key, Lease: int64(l.Lease)}
	}
	return requestSelection(c.Op)
}

// programStatus is like contender.status. It shows what the store says, because a program's belief is unknown.
func programStatus(in *view.Input, l *state.ProgramLock) (rune, string, *theme.Hue) {
	var text string
	switch {
	case l.State == state.ClaimLost:
		text = in.T("view.clients.lock.lost")
	case l.State == state.ClaimOutdone:
		text = in.T("view.clients.lock-outdone")
	case l.State == state.ClaimWaits && l.Behind != 0:
		text = in.T("view.clients.lock-watches", "client", in.ClientName(l.Behind))
	case l.State == state.ClaimWaits:
		text = in.T("view.clients.lock.waiting")
	case l.Election:
		text = in.T("view.clients.lock-leads")
	default:
		text = in.T("view.clients.lock.held")
	}
	if len(l.Value) > 0 {
		text += " · " + view.ShortenValue(l.Value, 60)
	}
	symbol, hue := in.ClaimStyle(l)
	return symbol, text, hue
}

// programRenewals describes how an external program has renewed a lease, or returns "" if none has.
func programRenewals(in *view.Input, id lease.ID) string {
	text, latest := "", state.ProgramLease{}
	for _, c := range in.View.Clients {
		for i := 0; c.Program != nil && i < len(c.Program.Leases); i++ {
			if l := c.Program.Leases[i]; l.ID == id && l.Renewals > 0 && l.RenewedAt > latest.RenewedAt {
				latest, text = l, in.T("view.clients.leases.renewed", "client", in.ClientName(c.ID),
					"time", view.FormatDuration(in.Now-l.RenewedAt), "n", i18n.Number(l.Renewals))
			}
		}
	}
	return text
}
