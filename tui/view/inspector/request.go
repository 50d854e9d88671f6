package inspector

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apitext"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/mvcc/lease"
	"etcdscope/tui/view"
	"etcdscope/watch"
)

func (s *sheet) request(id api.OpID) bool {
	in := s.in
	i := slices.IndexFunc(in.View.Ops, func(o *api.Op) bool { return o.ID == id })
	if i < 0 {
		return false
	}
	o := in.View.Ops[i]
	s.title = in.T("inspector.request.title", "name", api.RequestName(o.Body), "client", in.ClientName(o.Client()))
	if key := o.Key(); len(key) > 0 {
		s.field("key", quoted(key), "")
	}
	if end := o.End(); len(end) > 0 {
		s.field("range_end", quoted(end), "")
	}
	if put, ok := o.Body.(*api.Put); ok {
		s.field("value", quoted(put.Value), "")
	}
	s.field("endpoint", memberName(o.Via), "")
	s.field(in.T("inspector.message.sent"), o.CallTime, "")
	if o.Index != 0 {
		position := in.T("inspector.entry.position", "index", i18n.Number(o.Index), "term", i18n.Number(o.Term))
		s.field(in.T("inspector.request.entry"), position, "")
	}
	s.response(o)
	return true
}

func (s *sheet) response(o *api.Op) {
	in := s.in
	s.heading(in.T("inspector.request.response"))
	switch o.State {
	case api.OpPending:
		s.text(s.c.Text, in.T("inspector.request.pending"))
	case api.OpUnknown:
		s.text(s.c.Candidate.Text, in.T("inspector.request.unknown"))
	}
	if o.State != api.OpPending {
		s.field(in.T("inspector.request.latency"), o.ReturnTime-o.CallTime, "")
	}
	if o.Err != "" {
		s.styled("error", s.c.Fault.Text, view.ShortenValue(o.Err, maxValueCells), "")
	}
	if o.Rev != 0 {
		s.field("header.revision", o.Rev, "")
	}
	kvs, countRest := limited(s, o.KVs)
	for _, kv := range kvs {
		s.field("kvs", quoted(kv.Key)+" "+quoted(kv.Value), "mod_revision "+i18n.Number(kv.ModRevision))
	}
	if countRest(); len(kvs) == 0 {
		s.text(s.c.Strong, view.ShortenValue(apitext.Summary(o), maxValueCells))
	}
}

func (s *sheet) watcher(m *state.MemberView, id api.OpID) bool {
	in, all := s.in, slices.Concat(m.Watchers, m.Cancelled)
	i := slices.IndexFunc(all, func(w watch.Watcher) bool { return api.OpID(w.Request) == id })
	if i < 0 {
		return s.request(id)
	}
	w := &all[i]
	s.title, s.hue = in.T("inspector.watcher.title", "who", memberName(m.ID)), s.c.Watch
	s.field("key", quoted(w.Key), "")
	if len(w.End) > 0 {
		s.field("range_end", quoted(w.End), "")
	}
	s.field("start_revision", w.StartRev, "")
	if i >= len(m.Watchers) {
		s.styled(in.T("inspector.watcher.group"), s.c.Fault.Text, in.T("inspector.watcher.canceled"), "")
	} else {
		s.field(in.T("inspector.watcher.group"), w.State, "")
	}
	if w.CompactRevision > 0 {
		s.field("compact_revision", w.CompactRevision, "")
	}
	s.field("minRev", w.Position+1, in.T("inspector.watcher.next"))
	s.field(in.T("inspector.watcher.buffer"), w.Queued, in.T("inspector.watcher.capacity", "n", i18n.Number(w.Buffer)))
	for _, o := range in.View.Ops {
		if o.ID == id {
			s.received(o)
		}
	}
	return true
}

// received lists the events that reached a watching client, newest first.
func (s *sheet) received(o *api.Op) {
	s.heading(s.in.T("inspector.watcher.received",
		"client", s.in.ClientName(o.Client()), "n", i18n.Number(len(o.Received))))
	older := max(0, len(o.Received)-maxItems)
	for _, e := range slices.Backward(o.Received[older:]) {
		text := "PUT " + quoted(e.KV.Key) + " " + quoted(e.KV.Value)
		if e.Delete {
			text = "DELETE " + quoted(e.KV.Key)
		}
		s.field("revision "+i18n.Number(e.KV.ModRevision), text, "")
	}
	if older > 0 {
		s.text(s.c.Dim, "+"+i18n.Number(older))
	}
}

func (s *sheet) lease(m *state.MemberView, id int64) bool {
	in, all := s.in, m.LeaseList(s.in.View.At)
	i := slices.IndexFunc(all, func(l lease.Lease) bool { return int64(l.ID) == id })
	if i < 0 {
		return false
	}
	l := &all[i]
	s.title, s.hue = in.T("inspector.lease.title", "who", memberName(m.ID)), s.c.MVCC
	s.field("ID", apitext.LeaseID(id), "")
	s.field("grantedTTL", i18n.Number(l.TTL)+" s", "")
	if l.Expiry == lease.Forever {
		s.field("TTL", "", in.T("inspector.lease.not-counted"))
	} else {
		s.field("TTL", i18n.Number(l.Remaining)+" s", "")
	}
	if l.Checkpoint > 0 {
		s.field("remainingTTL", i18n.Number(l.Checkpoint)+" s", "checkpoint")
	}
	s.field("keys", len(l.Keys), "")
	keys, countRest := limited(s, l.Keys)
	for _, key := range keys {
		s.indented(2, s.c.Text, quoted(key))
	}
	countRest()
	return true
}
