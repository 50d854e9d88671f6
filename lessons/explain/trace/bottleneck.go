package trace

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/raft"
)

// Bottleneck is the delay on a critical path that exceeded its usual duration the most.
type Bottleneck struct {
	Why        Delay
	Who, Other raft.ID
	Took       clock.Time // total over all legs with this cause
	Stage      Stage      // the most representative stage, which runs on Member
	Member     raft.ID
	Usual      bool // whether it took no longer than usual
	Open       bool // whether it is unfinished
}

// blame sums the legs of the critical path by cause and sets the write's Bottleneck.
func (f *finder) blame() {
	w := f.w
	if len(w.Path) == 0 {
		return
	}
	if w.RejectedBy != raft.None {
		w.Bottleneck = Bottleneck{Who: w.RejectedBy, Member: w.RejectedBy, Stage: Admission}
		if w.Index > 0 {
			w.Bottleneck.Stage = Apply
		}
		return
	}
	if w.State == api.OpUnknown && w.Err == apierr.ErrConnReset { // the member went down before responding
		w.Bottleneck = Bottleneck{Why: Down, Who: w.Via, Took: w.Total(), Stage: Response, Member: w.Via, Open: true}
		return
	}
	var worst, longest Bottleneck
	most := clock.Time(-1)
	for i := range w.Path {
		s, extra := f.sum(i)
		if s.Took > longest.Took || i == 0 {
			longest = s
		}
		if extra > most {
			worst, most = s, extra
		}
	}
	if w.Bottleneck = worst; most <= w.Total()/8 {
		w.Bottleneck = longest
		w.Bottleneck.Usual = true
	}
}

// sum totals the legs that have the same cause as leg i. It also returns the time in excess of their usual duration.
func (f *finder) sum(i int) (s Bottleneck, extra clock.Time) {
	one := &f.w.Path[i]
	s = Bottleneck{Why: one.Why, Who: one.Who, Other: one.Other}
	longest := clock.Time(-1)
	for k := range f.w.Path {
		l := &f.w.Path[k]
		same := l.Who == one.Who && l.Other == one.Other || l.Who == one.Other && l.Other == one.Who
		if l.Why != one.Why || !same {
			continue
		}
		s.Took += l.Took()
		s.Open = s.Open || l.Open
		if l.Took() > longest {
			longest, s.Stage, s.Member = l.Took(), l.Stage, l.Member
		}
		extra += max(0, l.Took()-usual(f.r.View.Config, l))
	}
	if s.Why == Disk && f.span(s.Who, Sync).Done() {
		s.Stage, s.Member = Sync, s.Who // the wait may have occurred in another stage
	}
	return s, extra
}

// usual returns the duration of a leg in the absence of faults.
func usual(c *config.Config, l *Leg) clock.Time {
	if c == nil {
		return 0
	}
	t := &c.Timing
	switch l.Why {
	case Client:
		return t.Client
	case Disk:
		return t.Fsync
	case Link:
		return t.LinkMax + t.Handle
	case Work:
		return t.Apply + t.Handle
	}
	return 0
}

// maskedSlowDisk returns the member with the slowest fsync if that was far slower than usual but did not delay the
// response. Otherwise it returns raft.None.
func (f *finder) maskedSlowDisk() (who raft.ID) {
	conf := f.r.View.Config
	if !f.w.Bottleneck.Usual || conf == nil {
		return raft.None
	}
	most := 3 * conf.Timing.Fsync
	for i := range f.w.Spans {
		id := raft.ID(i + 1)
		s := f.span(id, Sync)
		took := s.Took()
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
	if s.Usual || s.Why != Disk || w.CommittedAt == 0 {
		return false
	}
	for i := range w.Path {
		if l := &w.Path[i]; l.Why == Disk && l.Who == s.Who && l.From >= w.CommittedAt {
			return 2*l.Took() >= s.Took
		}
	}
	return false
}
