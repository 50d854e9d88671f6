package disk

import "testing"

// TestClearFault checks that ClearFault removes only the faults that match its kind and file.
func TestClearFault(t *testing.T) {
	d := New()
	d.Inject(Fault{Kind: Slow, File: "wal", N: 1000})
	d.Inject(Fault{Kind: Full, File: "wal"})
	if d.ClearFault(Slow, "db"); len(d.Faults()) != 2 {
		t.Errorf("a fault of the WAL ended with one of db: %v", d.Faults())
	}
	if d.ClearFault(Slow, ""); len(d.Faults()) != 1 || d.Faults()[0].Kind != Full {
		t.Errorf("left: %v", d.Faults())
	}
}
