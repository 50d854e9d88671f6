package trace

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/raft"
)

// Bottleneck is what an answer waited for longest, compared with how long that usually takes.
type Bottleneck struct {
	Why        Delay
	Who, Other raft.ID
	Took       clock.Time // in all legs together
	Stage      Stage      // where it shows best, and whose
	Member     raft.ID
	Usual      bool // no longer than usual
	Open       bool // and it is not over
}

// blame adds up the legs of the path by what was behind them, and finds what took longest beyond the usual.
func (f *finder) blame() {
	w := f.w
	if len(w.Path) == 0 {
		return
	}
	if w.RejectedBy != raft.None {
		w.Slow = Bottleneck{Who: w.RejectedBy, Member: w.RejectedBy, Stage: Admission}
		if w.Index > 0 {
			w.Slow.Stage = Apply
		}
		return
	}
	if w.State == api.OpUnknown && w.Err == apierr.ErrConnReset { // it died before it could answer
		w.Slow = Bottleneck{Why: Down, Who: w.Via, Took: w.Total(), Stage: Response, Member: w.Via, Open: true}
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
	if w.Slow = worst; most <= w.Total()/8 {
		w.Slow = longest
		w.Slow.Usual = true
	}
}

// sum adds up the legs with the same reason as leg i.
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
		s.Stage, s.Member = Sync, s.Who // others may wait for it elsewhere
	}
	return s, extra
}

// usual is how long a leg takes while nothing is wrong.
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

// spared is the member whose disk took longest over the write, and far longer than usual, though the answer did not
// wait for it.
func (f *finder) spared() (who raft.ID) {
	conf := f.r.View.Config
	if !f.w.Slow.Usual || conf == nil {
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

// Own says whether the disk that is slow had to finish though the write was committed: a member that works on its disk
// neither applies nor tells others.
func (w *WritePath) Own() bool {
	s := &w.Slow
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
