package cluster

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/config"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/mvcc"
	"etcdscope/raft"
	"etcdscope/tui/view"
)

// summary caches data derived from the cluster's state. It is computed once per state, because most frames differ only
// in the positions of messages.
type summary struct {
	key    summaryKey
	reader explain.Reader
	labels labelCache

	logs      logSummary
	partition partition
	subject   panelSubject
	lost      []transport.InFlight // recently lost messages

	newest  *mvcc.View                 // the store with the highest revision, or nil if all members are down
	keys    []string                   // most recently changed keys, newest first
	watches [config.MaxNodes][]*api.Op // by member
	latest  []*api.Op                  // each client's current request, newest first
}

// summaryKey is the cache key of a summary.
type summaryKey struct {
	state     *state.View
	last      *event.Event
	situation explain.Situation
	selection view.Selection
	lang      i18n.Lang
	largeLogs bool
}

func (s *summary) update(in *view.Input) {
	key := summaryKey{in.View, nil, in.Situation, in.Selection, in.Lang, in.LargeLogs}
	if in.Event != nil {
		key.last = in.Event(in.Pos)
	}
	if key == s.key {
		return
	}
	s.key = key
	// Update the reader's state without reading the history.
	s.reader.SteadyState(&explain.Instant{View: in.View, Now: in.Now})
	s.logs = summarizeLogs(in, &s.reader)
	s.partition = findPartition(in.Connectivity)
	s.lost = recentLosses(in)
	s.findKeys(in)
	s.findRequests(in)
	s.subject = s.chooseSubject(in)
}

// findKeys picks the keys whose values the table shows.
func (s *summary) findKeys(in *view.Input) {
	const changes, most = 32, 8
	s.newest, s.keys = nil, s.keys[:0]
	for _, m := range in.View.Members {
		if m.Store != nil && (s.newest == nil || m.Store.Revision > s.newest.Revision) {
			s.newest = m.Store
		}
	}
	if s.newest == nil {
		return
	}
	add := func(key string) {
		if len(s.keys) < most && !slices.Contains(s.keys, key) {
			if _, ok := s.newest.Key(key); ok {
				s.keys = append(s.keys, key)
			}
		}
	}
	add(in.Selection.Key)
	add(in.Situation.Value.Key)
	for _, change := range slices.Backward(s.newest.Recent(changes)) {
		add(string(change.KV.Key))
	}
	for _, k := range s.newest.Keys(most) {
		add(k.Key)
	}
}

// findRequests sorts the clients' operations into watches and requests.
func (s *summary) findRequests(in *view.Input) {
	s.watches, s.latest = [config.MaxNodes][]*api.Op{}, s.latest[:0]
	for _, o := range slices.Backward(in.View.Ops) {
		if o.Parent != 0 {
			continue // part of a lock or election request, which is shown instead
		}
		if o.Kind() == opcode.ClientWatch && o.State == api.OpPending {
			if in.View.Member(uint64(o.Via)) != nil {
				s.watches[o.Via-1] = append(s.watches[o.Via-1], o)
			}
			continue
		}
		i := slices.IndexFunc(s.latest, func(l *api.Op) bool { return l.Client() == o.Client() })
		switch {
		case i < 0:
			s.latest = append(s.latest, o)
		case isOpen(o) && !isOpen(s.latest[i]) && !isRecent(s.latest[i], in.View, in.View.At):
			s.latest[i] = o
		}
	}
	for i := range s.watches {
		slices.Reverse(s.watches[i])
	}
}

// hasQuorum reports whether a member exchanges messages with a majority of the voters.
func hasQuorum(in *view.Input, id raft.ID) bool {
	return in.Connectivity.Conf != nil && in.Connectivity.HasQuorum(id)
}
