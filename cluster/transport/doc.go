// Package transport defines Raft messages in flight and the state of the links between members, as plain data. Package
// network simulates the delivery.
package transport
