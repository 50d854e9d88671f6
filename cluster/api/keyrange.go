package api

import "bytes"

// EncodeRangeEnd is RangeEnd the other way round.
func EncodeRangeEnd(end []byte) []byte {
	if end != nil && len(end) == 0 {
		return []byte{0}
	}
	return end
}

// DecodeRangeEnd turns etcd's range_end into the store's: empty is the single key, a zero byte is everything above.
func DecodeRangeEnd(end []byte) []byte {
	switch {
	case len(end) == 0:
		return nil
	case len(end) == 1 && end[0] == 0:
		return []byte{}
	}
	return end
}

// PrefixEnd is the first key behind all keys that begin with prefix; empty when there is none.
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
