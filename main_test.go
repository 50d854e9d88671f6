package etcdscope_test

import (
	"testing"

	"etcdscope/scopetest/effort"
)

func TestMain(m *testing.M) { effort.Main(m) }
