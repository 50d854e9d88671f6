// Package fuzz runs many clusters at once and looks for one that breaks a promise.
//
// Draw invents a run of a seed as plain lines of the command language, and Judge plays it: anything may fail, then all
// faults stop and the cluster must recover. A Check does so for many seeds on all cores, and makes the story of what it
// finds as short as it can.
//
// Start reading at scenarios.txt, which is what may happen in a run, then judge.go. What excuses a broken promise
// stands in excuses.go. The folder rules holds a story for each rule that can be switched off.
package fuzz
