// Package quorum computes the index acknowledged by a majority of voters, and the result of a vote.
//
// It is independent of logs, terms and messages, and never modifies its arguments. In a joint configuration, a decision
// requires a majority of both the incoming and the outgoing voters (Raft §6).
//
// Start reading at majority.go; joint.go combines two majorities.
package quorum
