// Package requesttext describes client requests in the user's language: the path of a write or a read through the
// cluster, what delayed its response, and whether a read returned the latest value. The analysis itself is done by
// package trace.
package requesttext
