package api

import (
	"fmt"
	"hash/fnv"
	"strconv"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
)

// RPC is what a real program outside asks for at once: one call of etcd's gRPC API. The zero value is none: then a
// simulated client asks. The watches of a stream share its number.
type RPC struct {
	ID    int // from 1
	Watch int // of a watch: its number in the stream, from 1
}

// String is the number, such as 7 or, of a watch, 7/2.
func (r RPC) String() string {
	switch {
	case r.ID == 0:
		return ""
	case r.Watch == 0:
		return strconv.Itoa(r.ID)
	}
	return fmt.Sprintf("%d/%d", r.ID, r.Watch)
}

// ParseRPC reads what String writes.
func ParseRPC(text string) (r RPC, ok bool) {
	number, watch, inside := strings.Cut(text, "/")
	r.ID, _ = strconv.Atoi(number)
	if inside {
		r.Watch, _ = strconv.Atoi(watch)
	}
	return r, r.ID > 0 && r.Watch >= 0 && r.String() == text
}

// Contains says whether a request belongs to a call; the number of a stream means all its watches.
func (r RPC) Contains(o RPC) bool { return r.ID == o.ID && (r.Watch == 0 || r.Watch == o.Watch) }

// External says whether a real program asks, and no simulated client. It logs in, waits, repeats and connects again by
// itself.
func (a *Caller) External() bool { return a.RPC != RPC{} }

// HealthInterval is for how long members must have been connected before this asker may add or remove one. For a real program
// that is etcd's HealthInterval, 5 s, which are five election timeouts; a learner at the prompt need not wait.
func (a *Caller) HealthInterval(t *config.Timing) clock.Time {
	if !a.External() {
		return 0
	}
	return 5 * t.Ticks(t.ElectionMin)
}

// Salt makes what a member draws for a real program differ from all that it drew before, also in a past that was
// changed since. It is 0 for a simulated client. A login shows no token; in its place it has a secret of the front, so
// that nobody can work its token out from the seed.
func (a *Caller) Salt() uint64 {
	if !a.External() {
		return 0
	}
	h := fnv.New64a()
	_, _ = fmt.Fprint(h, a.RPC, a.Token) // a hash takes everything
	return h.Sum64()
}
