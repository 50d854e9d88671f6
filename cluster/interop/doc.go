// Package interop tests etcdscope against etcd 3.7.3 by giving both the same inputs and comparing the outputs. It is a
// separate module, so that the main module does not depend on etcd's server.
//
// It contains only tests, benchmarks and the ratio command, which tabulates benchmark results.
//
// wal_etcd_test.go and mvcc_etcd_test.go show how etcd's packages are driven; read those first, then wal_test.go and
// mvcc_test.go. README.md explains how to run the tests.
package interop
