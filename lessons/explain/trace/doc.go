// Package trace says what became of clients' requests: the way of one write through every layer of every member, and
// all requests side by side on one axis with the faults.
//
// It reads recorded events and a view and answers with times, stages and codes; package i18n has the words. It judges
// one thing only: what an answer waited for, and why an old value may be an answer.
//
// Start reading at requestpath.go, then path.go; chart.go has the requests on their axis.
package trace

//go:generate go run golang.org/x/tools/cmd/stringer@v0.54.0 -type Delay,Stage,Step,Verdict -output names_string.go
