// Package trace reconstructs the progress of client requests: the path of one write or read through each layer of each
// member, and a timeline of all requests and faults.
//
// It reads recorded events and a view and returns times, stages and codes, which package i18n turns into text. It also
// determines what a response waited for and why a read may have been stale.
//
// Start reading at writepath.go, then criticalpath.go. The timeline is in chart.go.
package trace

//go:generate go run golang.org/x/tools/cmd/stringer@v0.54.0 -type Delay,Stage,Step,Verdict -output names_string.go
