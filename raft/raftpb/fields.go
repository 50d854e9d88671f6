package raftpb

import (
	"errors"

	"google.golang.org/protobuf/encoding/protowire"
)

// Decoding errors.
var (
	ErrMalformed = errors.New("the record is not valid protobuf")
	ErrField     = errors.New("the record holds a field that etcd does not write there")
)

// AppendUint appends a varint field, even if v is zero, because etcd always sets these fields.
func AppendUint(b []byte, num protowire.Number, v uint64) []byte {
	return protowire.AppendVarint(protowire.AppendTag(b, num, protowire.VarintType), v)
}

// EachField calls f for each field of the message b. For a varint, the value is v and p is nil. For a bytes field, p is
// a non-nil subslice of b with clipped capacity. Other wire types do not occur in a WAL and yield ErrField.
func EachField(b []byte, f func(num protowire.Number, v uint64, p []byte) error) error {
	for len(b) > 0 {
		num, typ, n := protowire.ConsumeTag(b)
		if n < 0 {
			return ErrMalformed
		}
		b = b[n:]
		var v uint64
		var p []byte
		switch typ {
		case protowire.VarintType:
			v, n = protowire.ConsumeVarint(b)
		case protowire.BytesType:
			p, n = protowire.ConsumeBytes(b)
		default:
			return ErrField
		}
		if n < 0 {
			return ErrMalformed
		}
		b = b[n:]
		if typ == protowire.BytesType {
			p = p[:len(p):len(p)]
			if p == nil {
				p = []byte{}
			}
		}
		if err := f(num, v, p); err != nil {
			return err
		}
	}
	return nil
}
