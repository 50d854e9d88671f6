// Package twin runs a second simulation beside a session, with one difference and synchronized in virtual time. The
// original session is the left side and the twin is the right side.
//
// A twin is not notified of user actions. [Twin.Follow] derives its state from the left side's command history and
// current time, so it stays synchronized however the user steps, undoes or forks.
package twin
