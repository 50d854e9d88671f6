package auth

import (
	"bytes"
	"testing"
)

// TestMemoize checks that results are cached, and that modifying a returned hash does not affect the cache.
func TestMemoize(t *testing.T) {
	runs := 0
	work := func() int { runs++; return runs }
	a := memoize(work, []byte("ab"), []byte("c"))
	b := memoize(work, []byte("ab"), []byte("c"))
	c := memoize(work, []byte("a"), []byte("bc"))
	if a != 1 || b != 1 || c != 2 {
		t.Errorf("got %d, %d and %d, want 1, 1 and 2", a, b, c)
	}
	first, err := HashPassword("secret", [SaltBytes]byte{1}, MinCost)
	if err != nil {
		t.Fatal(err)
	}
	kept := bytes.Clone(first)
	first[0] = 0
	if again, err := HashPassword("secret", [SaltBytes]byte{1}, MinCost); err != nil || !bytes.Equal(again, kept) {
		t.Errorf("modifying a returned hash corrupted the cache: %q, %v", again, err)
	}
}
