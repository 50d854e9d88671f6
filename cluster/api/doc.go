// Package api defines the etcd client API as plain data: requests, responses, and the client operations that pair them.
// It corresponds to etcd's etcdserverpb, extended by the lock and election recipes of clientv3/concurrency.
//
// A [Request] carries a [Body], with one type per RPC, such as [Put]. Code that routes, checks or displays requests
// should use their [Traits] instead of switching on the type. An [Op] is a request together with its outcome.
//
// Values are immutable once they have been sent or published in a view, so they may be shared freely.
package api
