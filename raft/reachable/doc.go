// Package reachable decides whether any Raft execution can produce a given set of logs, terms, votes and commit
// indexes.
//
// The model is the paper's Raft without snapshots or membership changes. Messages may be lost, delayed, duplicated and
// reordered. Members may crash at any time, and a leader may lose entries that it sent before persisting them. Only
// persisted state is considered: the final state needs no leader and has no messages in flight.
//
// Nothing in a term depends on later terms, so every execution can be reordered by term. Find searches the terms
// backwards, tracking for each member the set of logs that it could have had at the end of the term. A leader enlarges
// the sets of the members that replicated its log, and narrows those of its voters. The state is reachable if every
// member could have started with an empty log.
//
// Exactness is tested, not proved: exhaustive models of three and five members agree with Find on every state within
// their bounds. A search that exceeds its budget returns Unknown.
package reachable
