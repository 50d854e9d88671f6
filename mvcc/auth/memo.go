package auth

import (
	"crypto/sha256"
	"encoding/binary"
	"sync"
)

// memo caches the results of bcrypt calls. Replaying a run repeats them, and one call can take a second at high cost.
// The functions are pure, so cached results never become stale.
var memo = struct {
	sync.Mutex // simulations may run concurrently
	known      map[[sha256.Size]byte]any
}{known: map[[sha256.Size]byte]any{}}

// maxMemoEntries is the size at which memo is cleared.
const maxMemoEntries = 1024

// memoize returns the cached result for inputs, or calls work and caches its result.
func memoize[T any](work func() T, inputs ...[]byte) T {
	var all []byte
	for _, in := range inputs {
		all = append(binary.AppendUvarint(all, uint64(len(in))), in...)
	}
	key := sha256.Sum256(all)
	memo.Lock()
	known, ok := memo.known[key].(T)
	memo.Unlock()
	if ok {
		return known
	}
	out := work()
	memo.Lock()
	defer memo.Unlock()
	if len(memo.known) >= maxMemoEntries {
		clear(memo.known)
	}
	memo.known[key] = out
	return out
}
