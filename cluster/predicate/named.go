package predicate

import "slices"

// Named is a sequence with a name, which the commands find and break accept in its place.
type Named struct {
	Name, Source string

	// The remaining fields apply only to find.
	RuleOff string // rule that must be disabled for this to be possible, or ""
	Members int    // smallest cluster in which it is worth searching; 0 means any
	View    string // name of the view that shows it best; "" means the cluster view
}

// NamedList is a list of named sequences, in the order in which menus show them.
type NamedList []Named

// Questions lists what find can search for by name. A search satisfies a predicate in the cheapest way, so each is
// written to be true only of the situation that its name promises. For example, comparing the revisions of a put and a
// get would accept a get that was sent first.
var Questions = NamedList{
	{Name: "split-vote", Source: "split_vote() and has_quorum()", Members: 2},
	{Name: "stale-read", Source: "stale_read()", Members: 2, View: "clients"},
	{Name: "two-leaders", Source: "size(leaders()) >= 2", Members: 3},
	{
		Name: "two-leaders-one-term", Source: "size(filter(leaders(), term(#) == max_term())) >= 2",
		RuleOff: "vote-once", Members: 2,
	},
	{Name: "overwritten-entry", Source: "truncated().writes >= 1", Members: 3},
	{Name: "figure-8", Source: "truncated().replicas > size(voters()) / 2", Members: 5},
	{Name: "torn-wal", Source: "wal_repaired()", View: "member"},
	{Name: "snapshot", Source: "count(snapshot_installed) >= 1", Members: 3},
	{Name: "timed-out-write", Source: "timed_out_commit()", View: "clients"},
	{Name: "lost-write", Source: "violated(durability)", RuleOff: "fsync"},
	{Name: "rejected-candidate", Source: `count(vote_rejected, reason="vote-log") >= 1`, Members: 3},
	{Name: "shorter-leader", Source: "last(any) > last(leader) and term(leader) == max_term()", Members: 3},
	{Name: "quorum-lost", Source: "count(quorum_lost) >= 1", Members: 2},
	{
		Name: "compacted-watch", View: "revisions",
		Source: `watch(jobs).state == cancelled and resp(jobs).err contains "compacted"`,
	},
	{Name: "expired-lease", Source: "renewed_lease_expired()", View: "clients"},
	{Name: "two-lock-holders", Source: "size(lock(job).believers) >= 2", View: "clients"},
}

// Presets lists the breakpoints that have a name.
var Presets = NamedList{
	{Name: "election", Source: "count(elected) >= 1"},
	{Name: "split-vote", Source: "split_vote()"},
	{Name: "truncation", Source: "count(truncate) >= 1"},
	{Name: "snapshot", Source: "count(snapshot_done) + count(snapshot_sent) + count(snapshot_installed) >= 1"},
	{Name: "lease-expiry", Source: "count(lease_expire) >= 1"},
	{Name: "stale-read", Source: "stale_read()"},
	{Name: "violation", Source: "violated(all_invariants)"},
}

// Find returns the item with the given name, or nil.
func (l NamedList) Find(name string) *Named {
	if i := slices.IndexFunc(l, func(n Named) bool { return n.Name == name }); i >= 0 {
		return &l[i]
	}
	return nil
}

// Names returns the names of the items, in order.
func (l NamedList) Names() []string {
	names := make([]string, len(l))
	for i := range l {
		names[i] = l[i].Name
	}
	return names
}
