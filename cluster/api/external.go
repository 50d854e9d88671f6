package api

import (
	"fmt"
	"hash/fnv"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
)

// RPC identifies a gRPC call from an external client. The zero value means that the request comes from a simulated
// client. All watches on one stream have the same ID.
type RPC struct {
	ID    int // call number, starting at 1
	Watch int // number of the watch within its stream, starting at 1; otherwise 0
}

// String returns the call number, such as "7", or "7/2" for a watch. It returns "" for the zero value.
func (r RPC) String() string {
	switch {
	case r.ID == 0:
		return ""
	case r.Watch == 0:
		return strconv.Itoa(r.ID)
	}
	return fmt.Sprintf("%d/%d", r.ID, r.Watch)
}

// ParseRPC parses the output of String. It rejects the zero value.
func ParseRPC(text string) (r RPC, ok bool) {
	number, watch, inside := strings.Cut(text, "/")
	r.ID, _ = strconv.Atoi(number)
	if inside {
		r.Watch, _ = strconv.Atoi(watch)
	}
	return r, r.ID > 0 && r.Watch >= 0 && r.String() == text
}

// Contains reports whether o is r, or is one of the watches on the stream r.
func (r RPC) Contains(o RPC) bool { return r.ID == o.ID && (r.Watch == 0 || r.Watch == o.Watch) }

// External reports whether the caller is an external gRPC client. Such a client handles authentication, timeouts,
// retries and reconnection itself.
func (a *Caller) External() bool { return a.RPC != RPC{} }

// HealthInterval returns how long members must have been connected before this caller may add or remove one. For an
// external client it is five election timeouts, which equals etcd's HealthInterval of 5 s. For a simulated client it is
// 0, so that an interactive user need not wait.
func (a *Caller) HealthInterval(t *config.Timing) clock.Time {
	if !a.External() {
		return 0
	}
	return 5 * t.Ticks(t.ElectionMin)
}

// Salt returns a value to mix into the random numbers that a member generates for an external client, so that the
// client never sees the same numbers twice, even after history is rewound. It returns 0 for a simulated client.
//
// The salt depends on the caller's Token. An Authenticate request has no token yet, so the gRPC server stores a secret
// in Token. This prevents anyone from deriving the issued token from the seed.
func (a *Caller) Salt() uint64 {
	if !a.External() {
		return 0
	}
	h := fnv.New64a()
	_, _ = fmt.Fprint(h, a.RPC, a.Token) // writing to a hash cannot fail
	return h.Sum64()
}

// InvalidToken stands in a command for an auth token that this cluster did not issue.
const InvalidToken = "invalid"

// MaxNameLen is the maximum length of a client's name in bytes.
const MaxNameLen = 32

// CleanName makes untrusted text fit for the name of a client. It replaces spaces and invisible characters with
// underscores, and drops what exceeds MaxNameLen.
func CleanName(text string) string {
	var b strings.Builder
	for _, r := range text {
		if !unicode.IsPrint(r) || r == ' ' || r == utf8.RuneError {
			r = '_'
		}
		if b.Len()+utf8.RuneLen(r) > MaxNameLen {
			break
		}
		b.WriteRune(r)
	}
	return b.String()
}
