// Package grpcserver lets real programs talk to the members of a session: each member has a port that speaks etcd's
// gRPC API.
//
// A request becomes a command of the session, and its answer is what the member says in the simulation. The front
// decides nothing about keys, leases or users; the little that it answers by itself stands in own.go. Its goroutines
// never touch the session: they leave their requests in a queue, and the one goroutine that owns the session empties it
// with Front.Serve, between two events.
//
// Start reading at Front.Serve, then ask in call.go.
package grpcserver
