package trace

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/raft"
)

// Bottleneck is the delay on a write's critical path that exceeded its normal duration by the largest amount.
type Bottleneck struct {
	Reason       Delay
	Member, Peer raft.ID
	Duration     clock.Time // total duration of all legs that have this Reason
	Stage        Stage      // stage that best represents the delay; it runs on StageMember
	StageMember  raft.ID
	Normal       bool // whether the delay was no longer than in a fault-free cluster
	Unfinished   bool // whether the delay had not ended when the client stopped waiting
}

// findBottleneck sums the legs of the critical path by cause and sets the write's Bottleneck.
func (f *finder) findBottleneck() {
	w := f.w
	if len(w.Path) == 0 {
		return
	}
	if w.RejectedBy != raft.None {
		w.Bottleneck = Bottleneck{Member: w.RejectedBy, StageMember: w.RejectedBy, Stage: Admission}
		if w.Index > 0 {
			w.Bottleneck.Stage = Apply
		}
		return
	}
	if w.State == api.OpUnknown && w.Err == apierr.ErrConnReset { // the member went down before responding
		w.Bottleneck = Bottleneck{
			Reason: Down, Member: w.Endpoint, Duration: w.Total(), Stage: Response, StageMember: w.Endpoint, Unfinished: true,
		}
		return
	}
	var worst, longest Bottleneck
	most := clock.Time(-1)
	for i := range w.Path {
		s, extra := f.sum(i)
		if s.Duration > longest.Duration || i == 0 {
			longest = s
		}
		if extra > most {
			worst, most = s, extra
		}
	}
	if w.Bottleneck = worst; most <= w.Total()/8 {
		w.Bottleneck = longest
		w.Bottleneck.Normal = true
	}
}

// sum totals the legs that have the same cause as leg i. It also returns the time in excess of their usual duration.
func (f *finder) sum(i int) (s Bottleneck, extra clock.Time) {
	one := &f.w.Path[i]
	s = Bottleneck{Reason: one.Reason, Member: one.Member, Peer: one.Peer}
	longest := clock.Time(-1)
	for k := range f.w.Path {
		l := &f.w.Path[k]
		same := l.Member == one.Member && l.Peer == one.Peer || l.Member == one.Peer && l.Peer == one.Member
		if l.Reason != one.Reason || !same {
			continue
		}
		s.Duration += l.Duration()
		s.Unfinished = s.Unfinished || l.Unfinished
		if l.Duration() > longest {
			longest, s.Stage, s.StageMember = l.Duration(), l.Stage, l.StageMember
		}
		extra += max(0, l.Duration()-usual(f.r.View.Config, l))
	}
	if s.Reason == Disk && f.span(s.Member, Sync).Done() {
		s.Stage, s.StageMember = Sync, s.Member // the wait may have occurred in another stage
	}
	return s, extra
}

// usual returns the duration of a leg in the absence of faults.
func usual(c *config.Config, l *Leg) clock.Time {
	if c == nil {
		return 0
	}
	t := &c.Timing
	switch l.Reason {
	case Client:
		return t.Client
	case Disk:
		return t.Fsync
	case Link:
		return t.LinkMax + t.Handle
	case Processing:
		return t.Apply + t.Handle
	}
	return 0
}

// maskedSlowDisk returns the member with the slowest fsync if that was far slower than usual but did not delay the
// response. Otherwise it returns raft.None.
func (f *finder) maskedSlowDisk() (who raft.ID) {
	conf := f.r.View.Config
	if !f.w.Bottleneck.Normal || conf == nil {
		return raft.None
	}
	most := 3 * conf.Timing.Fsync
	for i := range f.w.Spans {
		id := raft.ID(i + 1)
		s := f.span(id, Sync)
		took := s.Duration()
		if s.From > 0 && !s.Done() {
			took = f.r.View.At - s.From
		}
		if took > most {
			who, most = id, took
		}
	}
	return who
}

// DiskDelayedAfterCommit reports whether the bottleneck is a disk that delayed the response after the write was
// committed. A member that is blocked on its disk neither applies entries nor sends messages.
func (w *WritePath) DiskDelayedAfterCommit() bool {
	s := &w.Bottleneck
	if s.Normal || s.Reason != Disk || w.CommittedAt == 0 {
		return false
	}
	for i := range w.Path {
		if l := &w.Path[i]; l.Reason == Disk && l.Member == s.Member && l.From >= w.CommittedAt {
			return 2*l.Duration() >= s.Duration
		}
	}
	return false
}
