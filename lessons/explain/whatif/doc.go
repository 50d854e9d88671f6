// Package whatif finds the cause of a symptom, and a remedy for it, by experiment.
//
// A run is deterministic, so it can be replayed without a fault. If the symptom goes away, the fault is a candidate.
// But removing any fault also shifts the timing of later events, which can hide a symptom by chance. A candidate is
// therefore replayed with other random timings, both with and without the fault, and is named only if the symptom
// follows the fault. In the same way, a remedy is suggested only after it has worked on a copy of the run.
//
// [Search] and [Adviser] do their work in steps of bounded size and start no goroutines. They contain no user-visible
// text. Start reading at search.go, then verdict.go.
package whatif
