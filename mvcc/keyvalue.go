package mvcc

import (
	"fmt"

	"google.golang.org/protobuf/encoding/protowire"
)

// KeyValue is one version of a key, like mvccpb.KeyValue. Its slices must not be modified.
type KeyValue struct {
	Key, Value                  []byte
	CreateRevision, ModRevision int64
	Version                     int64
	Lease                       int64
}

// Event is a put or delete of one key, as delivered to watchers.
type Event struct {
	Delete bool
	KV     KeyValue // for a delete, only Key and ModRevision are set
	Prev   *KeyValue
}

// change is an event with its full revision. It corresponds to one row of the key bucket.
type change struct {
	rev Revision
	Event
}

// The field numbers of mvccpb.KeyValue.
const (
	fieldKey = 1 + iota
	fieldCreateRevision
	fieldModRevision
	fieldVersion
	fieldValue
	fieldLease
)

// AppendKeyValue appends the mvccpb.KeyValue encoding of kv to dst. The bytes are identical to etcd's.
func AppendKeyValue(dst []byte, kv *KeyValue) []byte {
	dst = appendBytes(dst, fieldKey, kv.Key)
	dst = appendInt(dst, fieldCreateRevision, kv.CreateRevision)
	dst = appendInt(dst, fieldModRevision, kv.ModRevision)
	dst = appendInt(dst, fieldVersion, kv.Version)
	dst = appendBytes(dst, fieldValue, kv.Value)
	return appendInt(dst, fieldLease, kv.Lease)
}

func appendBytes(dst []byte, field protowire.Number, b []byte) []byte {
	if len(b) == 0 {
		return dst
	}
	dst = protowire.AppendTag(dst, field, protowire.BytesType)
	return protowire.AppendBytes(dst, b)
}

func appendInt(dst []byte, field protowire.Number, n int64) []byte {
	if n == 0 {
		return dst
	}
	dst = protowire.AppendTag(dst, field, protowire.VarintType)
	return protowire.AppendVarint(dst, uint64(n))
}

// rowValue appends the stored value of c to dst. A tombstone stores only the key.
func (c *change) rowValue(dst []byte) []byte {
	if c.Delete {
		return appendBytes(dst, fieldKey, c.KV.Key)
	}
	return AppendKeyValue(dst, &c.KV)
}

// ParseKeyValue decodes an mvccpb.KeyValue. The slices in the result alias b.
func ParseKeyValue(b []byte) (KeyValue, error) {
	var kv KeyValue
	for len(b) > 0 {
		field, wire, n := protowire.ConsumeTag(b)
		if n < 0 {
			return kv, fmt.Errorf("key value: %w", protowire.ParseError(n))
		}
		b = b[n:]
		if n = kv.consume(field, wire, b); n < 0 {
			return kv, fmt.Errorf("key value field %d: %w", field, protowire.ParseError(n))
		}
		b = b[n:]
	}
	return kv, nil
}

// consume parses one field and returns its length, or a protowire error code.
func (kv *KeyValue) consume(field protowire.Number, wire protowire.Type, b []byte) (n int) {
	switch protowire.EncodeTag(field, wire) {
	case fieldKey<<3 | uint64(protowire.BytesType):
		kv.Key, n = protowire.ConsumeBytes(b)
	case fieldValue<<3 | uint64(protowire.BytesType):
		kv.Value, n = protowire.ConsumeBytes(b)
	case fieldCreateRevision<<3 | uint64(protowire.VarintType):
		n = consumeInt(&kv.CreateRevision, b)
	case fieldModRevision<<3 | uint64(protowire.VarintType):
		n = consumeInt(&kv.ModRevision, b)
	case fieldVersion<<3 | uint64(protowire.VarintType):
		n = consumeInt(&kv.Version, b)
	case fieldLease<<3 | uint64(protowire.VarintType):
		n = consumeInt(&kv.Lease, b)
	default:
		n = protowire.ConsumeFieldValue(field, wire, b)
	}
	return n
}

func consumeInt(to *int64, b []byte) int {
	v, n := protowire.ConsumeVarint(b)
	*to = int64(v)
	return n
}

// parseRow decodes a row of the key bucket. The result aliases v.
func parseRow(k, v []byte) (change, error) {
	rev, tombstone, err := parseRowKey(k)
	if err != nil {
		return change{}, err
	}
	kv, err := ParseKeyValue(v)
	if err != nil {
		return change{}, fmt.Errorf("revision %v: %w", rev, err)
	}
	if tombstone {
		kv = KeyValue{Key: kv.Key, ModRevision: rev.Main}
	}
	return change{rev, Event{Delete: tombstone, KV: kv}}, nil
}
