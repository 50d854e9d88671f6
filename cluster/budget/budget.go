// Package budget divides the memory of the process among everything that input can make it allocate.
//
// Share codes, saved sessions, scripts, lessons and the requests of external clients are all untrusted, and a few bytes
// of any of them can ask for gigabytes. Code that allocates on their behalf therefore charges an [Account] first, or
// compares its estimate with one of the shares below. Estimates depend only on the simulated state, never on the Go
// heap, so the same input is always accepted or always refused, and they also work in a browser.
package budget

import "etcdscope/cluster/errdefs"

// Total is the memory in bytes that the process stays within, including its bbolt files, which are usually in a tmpfs.
const Total = 1 << 30

// The shares of Total, in bytes. They are limits that are not all reached at once: for example, a cluster whose
// stores are full accepts few requests.
const (
	// Cluster is for the current state of a simulated cluster. A run that exceeds it is stopped.
	Cluster = 736 << 20
	// Admission is the part of Cluster beyond which requests are refused, except for those that free memory.
	Admission = 680 << 20
	// Stores is the part of Admission for the key-value stores of all members. Exceeding it raises the NOSPACE alarm.
	Stores = 544 << 20
	// History is for what recorded events keep alive. The oldest events are discarded to stay within it.
	History = 128 << 20
	// Checkpoints is for the optional copies of the cluster that make seeking fast.
	Checkpoints = 48 << 20
	// Input is for the parsed commands of one file or share code.
	Input = 160 << 20
	// Line is for the values that one command line expands to.
	Line = 32 << 20
	// Lesson is for the values that all lines of a lesson expand to.
	Lesson = 32 << 20
	// Transfer is for each stage in which data passes between clients and members: requests being received, requests
	// pending, results read from a store, and responses being sent.
	Transfer = 80 << 20
	// Request is the size of the largest request, whatever --max-request-bytes says.
	Request = 12 << 20
)

// Account tracks the use of one share. It is not safe for concurrent use.
type Account struct{ limit, used int64 }

// NewAccount returns an account from which limit bytes can be charged.
func NewAccount(limit int64) *Account { return &Account{limit: limit} }

// Charge records that n bytes are about to be allocated. If they do not fit, it records nothing and returns Exceeded.
func (a *Account) Charge(n int64) *errdefs.CommandError {
	if n > a.limit-a.used {
		return Exceeded(a.limit)
	}
	a.used += n
	return nil
}

// Release returns n charged bytes to the account.
func (a *Account) Release(n int64) { a.used -= n }

// Exceeded returns the error, with reason errdefs.OutOfMemory, for work that needs more than limit bytes.
func Exceeded(limit int64) *errdefs.CommandError {
	return &errdefs.CommandError{Reason: errdefs.OutOfMemory, N: limit >> 20}
}
