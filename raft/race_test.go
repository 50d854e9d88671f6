//go:build race

package raft_test

// raceDetector reports whether the race detector is enabled, which slows the tests about tenfold.
const raceDetector = true
