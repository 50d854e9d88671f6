// Package fuzz searches randomized runs for invariant violations.
//
// [Generate] derives a [Run], a list of command lines, from a seed. [Run.Check] executes it, repairs all faults and
// checks that the cluster recovers. [Failure.Minimize] shrinks a failing run to a short counterexample. The package is
// deterministic and starts no goroutines; cmd/etcdscope/search checks many seeds in parallel.
//
// The workloads and faults are listed in scenarios.txt. Faults outside Raft's fault model, such as a disk that loses
// synced data, exempt some invariants; see exemptions.go. The rules directory holds a [RuleScenario] for each rule that
// can be disabled; [OpenCounterexample] plays one for the user.
package fuzz
