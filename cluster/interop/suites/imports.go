//go:build imports

package suites

// These imports keep the packages under test, and their test dependencies, in go.mod and go.sum.
import (
	_ "go.etcd.io/etcd/tests/v3/common"
	_ "k8s.io/apiserver/pkg/storage/etcd3"
	_ "k8s.io/apiserver/pkg/storage/etcd3/testserver"
)
