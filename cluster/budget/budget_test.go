package budget

import (
	"errors"
	"math"
	"testing"

	"etcdscope/cluster/errdefs"
)

func TestAccount(t *testing.T) {
	a := NewAccount(3 << 20)
	if err := a.Charge(2 << 20); err != nil {
		t.Fatal(err)
	}
	for _, n := range []int64{1<<20 + 1, math.MaxInt64} {
		if err := a.Charge(n); err == nil || !errors.Is(err, errdefs.OutOfMemory) || err.N != 3 {
			t.Errorf("charging %d bytes more: %v", n, err)
		}
	}
	a.Release(1 << 20)
	if err := a.Charge(2 << 20); err != nil {
		t.Errorf("refused charges were recorded, or the release was not: %v", err)
	}
}
