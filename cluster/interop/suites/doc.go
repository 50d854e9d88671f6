// Package suites runs third-party tests against the simulator: etcd's end-to-end suite and the storage tests of the
// Kubernetes API server. See README.md.
package suites
