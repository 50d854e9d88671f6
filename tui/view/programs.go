package view

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/state"
	"etcdscope/mvcc/lease"
	"etcdscope/tui/theme"
)

// programLinger is how long an idle program, a lost lease and a rejection stay on screen.
const programLinger = 30 * clock.Second

// Program is the state of an external program, as the cluster and clients views show it.
type Program struct {
	*state.ClientView
	Lease     *state.ProgramLease // a recently lost lease, or else the latest live one, or nil
	Leases    int                 // number of live leases other than Lease
	Locks     []state.ProgramLock // lost ones first, then held ones
	Rejection *state.Rejection    // nil unless it is recent

	failing bool // whether Rejection is so recent that it matters more than a lock
}

// lockRank orders the locks of a program.
var lockRank = [...]int{state.ClaimLost: 0, state.ClaimHolds: 1, state.ClaimWaits: 2, state.ClaimOutdone: 3}

// Programs returns the external programs that are active, hold a lease or have recently lost one, in order of ID.
func (in *Input) Programs() (list []Program) {
	if !slices.ContainsFunc(in.View.Clients, func(c *state.ClientView) bool { return c.Program != nil }) {
		return nil
	}
	locks := in.ProgramLocks()
	for _, c := range in.View.Clients {
		if c.Program == nil {
			continue
		}
		p := Program{ClientView: c}
		in.findLeases(&p)
		for _, l := range locks {
			if l.Client == c.ID {
				p.Locks = append(p.Locks, l)
			}
		}
		slices.SortStableFunc(p.Locks, func(a, b state.ProgramLock) int {
			return cmp.Compare(lockRank[a.State], lockRank[b.State])
		})
		if r := &c.Program.Rejection; r.Count > 0 && in.isRecent(r.At) {
			p.Rejection, p.failing = r, in.Now-r.At < 5*clock.Second
		}
		if p.Urgency() > 0 || c.Pending > 0 || in.isRecent(c.Program.LastSeen) {
			list = append(list, p)
		}
	}
	return list
}

func (in *Input) isRecent(t clock.Time) bool { return in.Now-t < programLinger }

// ProgramLocks is like state.View.ProgramLocks, but omits the claims that were lost or refused a while ago.
func (in *Input) ProgramLocks() []state.ProgramLock {
	return slices.DeleteFunc(in.View.ProgramLocks(), func(l state.ProgramLock) bool {
		p := in.View.Client(l.Client).Program
		if i := slices.IndexFunc(p.Leases, func(x state.ProgramLease) bool { return x.ID == l.Lease }); i >= 0 &&
			p.Leases[i].LostAt != 0 {
			return l.State >= state.ClaimOutdone && !in.isRecent(p.Leases[i].LostAt)
		}
		return l.State >= state.ClaimOutdone && !in.isRecent(p.LastSeen)
	})
}

func (in *Input) findLeases(p *Program) {
	var live, lost *state.ProgramLease
	for i := range p.Program.Leases {
		switch l := &p.Program.Leases[i]; {
		case l.LostAt == 0:
			live = l
			p.Leases++
		case in.isRecent(l.LostAt) && (lost == nil || l.LostAt > lost.LostAt):
			lost = l
		}
	}
	if p.Lease = cmp.Or(lost, live); lost == nil && live != nil {
		p.Leases--
	}
}

// Urgency ranks a program's claim to space on screen. It is 0 for a program without a lease, a lock or a rejection, and
// highest for one that has lost a lease.
func (p *Program) Urgency() int {
	switch {
	case p.Lease != nil && p.Lease.LostAt != 0:
		return 6
	case p.failing:
		return 5
	case len(p.Locks) > 0 && lockRank[p.Locks[0].State] <= lockRank[state.ClaimHolds]:
		return 4
	case len(p.Locks) > 0:
		return 3
	case p.Rejection != nil:
		return 2
	case p.Lease != nil:
		return 1
	}
	return 0
}

// leaseStatus is what is shown of a program's lease.
type leaseStatus struct {
	left, ttl clock.Time // for the countdown bar; ttl is 0 if the lease is not counting down
	time      string     // the countdown, or what replaces it
	renewals  string
	hue       *theme.Hue
}

func (in *Input) leaseStatus(p *Program) (s leaseStatus) {
	c, l := in.Colors(), p.Lease
	if l == nil {
		return leaseStatus{hue: &c.Neutral}
	}
	if l.LostAt != 0 {
		return leaseStatus{time: "✕ " + in.T("view.programs.lease-lost", "time", in.ago(l.LostAt)), hue: &c.Fault}
	}
	ttl, since := clock.Time(l.TTL)*clock.Second, in.Now-l.RenewedAt
	s = leaseStatus{time: in.T("view.programs.lease-stopped"), hue: &c.Neutral}
	if m := in.View.Leader(); m != nil && m.Leases != nil && m.Leases.Primary {
		if held, ok := m.Leases.TimeToLive(l.ID, 0); ok && held.Expiry != lease.Forever {
			s.left, s.ttl, s.hue = max(0, clock.Time(held.Expiry)-m.Clock.At(in.Now)), ttl, &c.Committed
			s.time = strconv.FormatFloat(float64(s.left/(clock.Second/10))/10, 'f', 1, 64) + "/" +
				strconv.FormatInt(l.TTL, 10) + " s"
		}
	}
	switch {
	case since > ttl*2/3:
		s.renewals, s.hue = in.T("view.programs.overdue", "time", in.ago(l.RenewedAt)), &c.Candidate
	case l.Renewals > 0:
		s.renewals = in.T("view.programs.renewed", "n", strconv.Itoa(l.Renewals))
	}
	return s
}

// ago returns the whole seconds since t.
func (in *Input) ago(t clock.Time) string {
	return strconv.FormatInt(int64(max(0, in.Now-t)/clock.Second), 10) + " s"
}

// ClaimStyle returns the symbol and the hue for a program's position in a lock or an election.
func (in *Input) ClaimStyle(l *state.ProgramLock) (rune, *theme.Hue) {
	switch c := in.Colors(); l.State {
	case state.ClaimHolds:
		return '★', &c.Leader
	case state.ClaimLost:
		return '✕', &c.Fault
	case state.ClaimWaits:
		return '↑', &c.Follower
	default:
		return '○', &c.Follower
	}
}

// lockStatus describes the first lock or election of a program. The lock's name takes at most width cells.
func (in *Input) lockStatus(p *Program, width int) string {
	if len(p.Locks) == 0 {
		return ""
	}
	l := &p.Locks[0]
	name, text := ShortenKey(l.Name, width), ""
	switch {
	case l.State == state.ClaimLost:
		text = in.T("view.programs.lost", "lock", name)
	case l.State != state.ClaimHolds:
		text = in.T("view.programs.waits", "lock", name)
	case l.Election:
		text = in.T("view.programs.leads", "lock", name)
	default:
		text = in.T("view.programs.holds", "lock", name)
	}
	symbol, _ := in.ClaimStyle(l)
	return string(symbol) + " " + text + more(len(p.Locks)-1)
}

func more(n int) string {
	if n == 0 {
		return ""
	}
	return " +" + strconv.Itoa(n)
}

// rejectionStatus returns the reason for which a program's requests failed, and the latest of these requests.
func (in *Input) rejectionStatus(p *Program) (reason, request string) {
	r := p.Rejection
	if r == nil {
		return "", ""
	}
	reason = cmp.Or(ShortenValue(strings.TrimPrefix(r.Err, "etcdserver: "), 80), in.T("view.programs.gave-up"))
	if r.Count > 1 {
		reason = strconv.Itoa(r.Count) + "× " + reason
	}
	request = strings.TrimSpace(r.Request + " " + ShortenKey(r.Key, 24))
	return "✕ " + reason, in.T("view.programs.rejected", "request", request, "time", in.ago(r.At))
}

// latestRequest describes the newest request of a program, other than a keep-alive.
func (in *Input) latestRequest(p *Program, width int) string {
	for _, o := range slices.Backward(in.View.Ops) {
		if _, renews := o.Body.(*api.LeaseKeepAlive); o.Client() == p.ID && !renews {
			return RequestLabel(&o.Request, width)
		}
	}
	return ""
}

// DescribePrograms returns one line of text for each of Programs.
func (in *Input) DescribePrograms() (lines []string) {
	const width = 60
	for _, p := range in.Programs() {
		s := in.leaseStatus(&p)
		reason, request := in.rejectionStatus(&p)
		if s.ttl != 0 {
			s.time = in.T("view.programs.lease") + " " + s.time
		}
		parts := []string{s.time + more(p.Leases), s.renewals, in.lockStatus(&p, width), reason, request}
		for i := range parts {
			parts[i] = strings.TrimLeft(parts[i], "★✕↑○ ")
		}
		who := in.T("view.programs.describe", "name", in.ClientName(p.ID), "id", "c"+strconv.Itoa(p.ID),
			"member", api.MemberName(p.Endpoint))
		lines = append(lines, strings.Join(slices.Insert(slices.DeleteFunc(parts, func(s string) bool { return s == "" }),
			0, who), ", "))
	}
	return lines
}
