// Package find searches for a run in which a condition comes true, and shortens it to a few commands.
//
// A [Search] continues clones of a session's cluster with random faults and requests, and evaluates the condition after
// every event. Its vocabulary is a few common faults plus whatever the condition refers to; see moves.go. It alternates
// between three strategies, because none is best for every question; see explore.go. The first successful run is shrunk
// by deleting steps, and then written as a script that [Result.Play] replays on a branch.
//
// A search depends only on the session and the query. It starts no goroutines: the caller drives it with
// [Search.Step], and can stop at any time. It is not exhaustive. A failed search proves nothing, and a result is short
// but not necessarily the shortest.
package find
