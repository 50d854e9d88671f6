// Package grpcserver serves etcd's gRPC API for the members of a session, so that external clients such as etcdctl and
// clientv3 can connect. Each member has its own port, which it shares with the HTTP API of package httpserver.
//
// A request becomes a session command, and its response comes from the simulated member. This package has no logic for
// keys, leases or users; the few responses that it produces itself are in local.go. Handlers never access the session.
// They queue their requests, and the goroutine that owns the session drains the queue between events by calling
// Server.Serve.
//
// Start reading at Server.Serve, then roundTrip in call.go.
package grpcserver
