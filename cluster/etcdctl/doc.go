// Package etcdctl formats responses as etcdctl 3.7 does, in the output formats simple, json, table and fields.
//
// Response converts a client operation into the etcd API message, Text formats it, and Printer tracks which output is
// still outstanding. The tests in cluster/interop compare the output with that of etcdctl's own printer.
package etcdctl
