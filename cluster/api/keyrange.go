package api

import "bytes"

// EncodeRangeEnd converts the store's range end into etcd's range_end. It is the inverse of DecodeRangeEnd.
func EncodeRangeEnd(end []byte) []byte {
	if end != nil && len(end) == 0 {
		return []byte{0}
	}
	return end
}

// DecodeRangeEnd converts etcd's range_end into the store's representation. An empty range_end (a single key) becomes
// nil, and "\x00" (no upper bound) becomes an empty non-nil slice.
func DecodeRangeEnd(end []byte) []byte {
	switch {
	case len(end) == 0:
		return nil
	case len(end) == 1 && end[0] == 0:
		return []byte{}
	}
	return end
}

// PrefixEnd returns the smallest key that is greater than every key with the given prefix, or an empty slice if there
// is none.
func PrefixEnd(prefix []byte) []byte {
	end := bytes.Clone(prefix)
	for len(end) > 0 && end[len(end)-1] == 0xff {
		end = end[:len(end)-1]
	}
	if len(end) == 0 {
		return []byte{}
	}
	end[len(end)-1]++
	return end
}
