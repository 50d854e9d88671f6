package auth

import (
	"bytes"
	"cmp"
	"slices"
	"sort"

	"go.etcd.io/etcd/api/v3/authpb"
)

// span is the key range [begin, end). A nil end is unbounded.
type span struct{ begin, end []byte }

// spans is a sorted list of ranges that neither overlap nor touch.
type spans []span

// userPerms holds the key ranges that a user's roles grant access to.
type userPerms struct {
	user        string
	read, write spans
}

// openEnded reports whether end is the range_end "\x00", which means no upper bound.
func openEnded(end []byte) bool { return len(end) == 1 && end[0] == 0 }

// spanOf converts etcd's key and range_end to a span. An empty end selects the single key.
func spanOf(key, end []byte) span {
	switch {
	case len(end) == 0:
		return span{key, append(bytes.Clone(key), 0)}
	case openEnded(end):
		return span{key, nil}
	}
	return span{key, end}
}

// valid reports whether p describes a non-empty key range.
func (p *Permission) valid() bool {
	return len(p.Key) > 0 && (len(p.End) == 0 || openEnded(p.End) || bytes.Compare(p.Key, p.End) < 0)
}

// compareEnds compares two range ends. Nil sorts last.
func compareEnds(a, b []byte) int {
	switch {
	case a == nil && b == nil:
		return 0
	case a == nil:
		return 1
	case b == nil:
		return -1
	}
	return bytes.Compare(a, b)
}

// union merges ranges that overlap or touch.
func union(all []span) (out spans) {
	slices.SortStableFunc(all, func(a, b span) int { return bytes.Compare(a.begin, b.begin) })
	for _, x := range all {
		last := len(out) - 1
		if last < 0 || compareEnds(out[last].end, x.begin) < 0 {
			out = append(out, x)
		} else if compareEnds(x.end, out[last].end) > 0 {
			out[last].end = x.end
		}
	}
	return out
}

// cover reports whether s contains every key in x. An empty x is covered if s contains x.begin.
func (s spans) cover(x span) bool {
	i, found := slices.BinarySearchFunc(s, x.begin, func(a span, key []byte) int { return bytes.Compare(a.begin, key) })
	if !found {
		i--
	}
	return i >= 0 && compareEnds(x.begin, s[i].end) < 0 && compareEnds(x.end, s[i].end) <= 0
}

// refreshPermCache recomputes the permissions of all users (etcd's rangePermCache).
func (s *Store) refreshPermCache() {
	s.permCache = make([]userPerms, 0, len(s.users))
	for _, u := range s.users {
		s.permCache = append(s.permCache, s.merge(u))
	}
}

// merge returns the union of the permissions of u's roles.
func (s *Store) merge(u *authpb.User) userPerms {
	var read, write []span
	for _, name := range u.Roles {
		for _, p := range s.roles.get(name).GetKeyPermission() {
			x := spanOf(p.Key, p.RangeEnd)
			if p.PermType == authpb.READ || p.PermType == authpb.READWRITE {
				read = append(read, x)
			}
			if p.PermType == authpb.WRITE || p.PermType == authpb.READWRITE {
				write = append(write, x)
			}
		}
	}
	return userPerms{string(u.Name), union(read), union(write)}
}

// covered reports whether the user's cached permissions grant access a to the range.
func (s *Store) covered(user string, key, end []byte, a Access) bool {
	i, ok := slices.BinarySearchFunc(s.permCache, user, func(r userPerms, user string) int {
		return cmp.Compare(r.user, user)
	})
	if !ok {
		return false
	}
	if a == Read {
		return s.permCache[i].read.cover(spanOf(key, end))
	}
	return s.permCache[i].write.cover(spanOf(key, end))
}

// byKey sorts permissions by key only. It must be used with sort.Sort, as in etcd, because the order of equal keys is
// visible in the backend.
type byKey []*authpb.Permission

func (p byKey) Len() int           { return len(p) }
func (p byKey) Less(i, j int) bool { return bytes.Compare(p[i].Key, p[j].Key) < 0 }
func (p byKey) Swap(i, j int)      { p[i], p[j] = p[j], p[i] }

func sortByKey(list []*authpb.Permission) { sort.Sort(byKey(list)) }
