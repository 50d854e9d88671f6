package invariant

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/mvcc"
)

// TestChangeLog compares lookups by key and by revision with a complete list while old changes are evicted.
func TestChangeLog(t *testing.T) {
	for _, n := range []int{10, retained - 1, 2*retained + 1} {
		const initial, keys = 1_000_000_000, 700
		w, all := changeLog{initial: initial}, make([]mvcc.Event, n)
		for i := range all {
			all[i].Delete = i%5 == 4
			all[i].KV.Key, all[i].KV.ModRevision = fmt.Appendf(nil, "k%d", i*i%keys), initial+int64(i)+1
			w.add(all[i : i+1])
		}
		clone, newest := w.clone(), initial+int64(n)
		w.add([]mvcc.Event{{KV: mvcc.KeyValue{Key: []byte("k0"), ModRevision: newest + 1}}})
		known := all[max(0, n-retained/2):]
		for i := range known {
			x := &known[i]
			if i%97 != 0 && i != len(known)-1 {
				continue
			}
			if got, _ := clone.last(x.KV.Key, x.KV.ModRevision); !reflect.DeepEqual(got, *x) {
				t.Fatalf("%s at %d: %v, want %v", x.KV.Key, x.KV.ModRevision, got, *x)
			}
		}
		o := &api.Op{Request: api.Request{Body: &api.Get{RangeOp: mvcc.RangeOp{Key: []byte("k0")}}}}
		want := slices.DeleteFunc(slices.Clone(known), func(x mvcc.Event) bool { return string(x.KV.Key) != "k0" })
		if got := clone.changes(o, newest-int64(len(known))+1, newest+5); !reflect.DeepEqual(got, want) {
			t.Errorf("%d changes of k0, want %d", len(got), len(want))
		}
	}
}

// TestMemoryIsBounded writes far more items than are retained.
func TestMemoryIsBounded(t *testing.T) {
	var v vector[uint64]
	for i := range uint64(5 * retained) {
		*v.at(i) = i
	}
	if n := len(v.parts) * partItems; n > retained {
		t.Errorf("%d items are kept, want %d", n, retained)
	}
	if newest := uint64(5*retained - 1); v.get(newest) != newest || !v.evicted(0) || v.get(0) != 0 {
		t.Errorf("the newest is %d, the oldest %d", v.get(newest), v.get(0))
	}
	*v.at(1 << 60) = 1
	if len(v.parts)*partItems > retained || v.get(1<<60) != 1 {
		t.Errorf("%d parts after a leap", len(v.parts))
	}
}
