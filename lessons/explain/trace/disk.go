package trace

import (
	"bytes"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
)

// disk records the stages of the write that the event e starts or completes: WAL write and sync, apply, backend commit
// and watch notification.
func (f *finder) disk(e *event.Event) {
	id, index := e.Member, f.w.Index
	if index == 0 || !f.has(id) {
		return
	}
	written, applied := f.span(id, Write), f.span(id, Apply)
	switch e.EffectiveKind() {
	case event.WALWrite:
		if saved := e.WALSave(); saved.PrevIndex < index && index <= saved.Last {
			f.reach(id, Write, f.since(id, Write), e)
		}
	case event.FsyncStart:
		if s := f.span(id, Sync); written.Done() && s.From == 0 {
			s.From = e.At
		}
	case event.FsyncDone:
		if s := f.span(id, Sync); written.Done() && s.From > 0 {
			f.reach(id, Sync, s.From, e)
		}
	case event.Apply:
		if a := e.Applied(); a.Index == index {
			f.reach(id, Apply, f.span(id, Commit).To, e).Rev = a.Rev
			f.reach(id, Revision, e.At, e).Rev = a.Rev
			if e.Err != "" && id == f.w.Endpoint {
				f.w.RejectedBy = id
			}
		}
	case event.BatchStart:
		if s := f.span(id, BackendCommit); applied.Done() && s.From == 0 {
			s.From = e.At
		}
	case event.BatchDone:
		if s := f.span(id, BackendCommit); s.From > 0 {
			f.reach(id, BackendCommit, s.From, e)
		}
	case event.WatchEvent:
		result := e.ClientResult()
		if result.N > 0 && applied.Done() && applied.Rev > 0 && result.Rev >= applied.Rev && f.watched(e.Op) {
			f.reach(id, Watch, applied.To, e)
		}
	}
}

// watched reports whether the given watch covers the key of the write.
func (f *finder) watched(id api.OpID) bool {
	i := slices.IndexFunc(f.r.View.Ops, func(o *api.Op) bool { return o.ID == id })
	if i < 0 || len(f.key) == 0 {
		return false
	}
	first, end := f.r.View.Ops[i].Key(), f.r.View.Ops[i].End()
	if end == nil {
		return bytes.Equal(first, f.key)
	}
	return bytes.Compare(first, f.key) <= 0 && (len(end) == 0 || bytes.Compare(f.key, end) < 0)
}
