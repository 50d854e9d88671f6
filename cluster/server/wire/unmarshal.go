package wire

import (
	"errors"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"etcdscope/cluster/budget"
)

// Limits on the structure of an untrusted message. Two bytes can encode an operation that takes hundreds in memory. A
// transaction within the default --max-txn-ops stays far below them.
const (
	maxFields = 1 << 16
	maxDepth  = 300
)

// errTooComplex is returned for a message that exceeds these limits. Only a transaction does so without malice.
var errTooComplex = errors.New("etcdserver: too many operations in txn request")

var errTooLarge = errors.New("etcdserver: request is too large")

// Unmarshal is like proto.Unmarshal, but fails without allocating if data has too many fields or nests too deeply.
func Unmarshal(data []byte, m proto.Message) error {
	if err := checkEncoded(data, m); err != nil {
		return err
	}
	return proto.Unmarshal(data, m)
}

// checkEncoded returns an error if decoding data into a message like m would take too much memory.
func checkEncoded(data []byte, m proto.Message) error {
	switch {
	case len(data) > budget.Request:
		return errTooLarge
	case len(data) > 2*maxDepth && countFields(data, m.ProtoReflect().Descriptor(), maxDepth) > maxFields:
		return errTooComplex
	}
	return nil
}

// countFields returns the number of fields in an encoded message and those within it, or more than maxFields if it has
// more than depth levels. It stops at malformed data, which proto.Unmarshal rejects.
func countFields(data []byte, d protoreflect.MessageDescriptor, depth int) (count int) {
	if depth == 0 {
		return maxFields + 1
	}
	for len(data) > 0 && count <= maxFields {
		number, kind, n := protowire.ConsumeField(data)
		if n < 0 {
			break
		}
		if f := d.Fields().ByNumber(number); f != nil && kind == protowire.BytesType {
			_, _, tag := protowire.ConsumeTag(data)
			inner, _ := protowire.ConsumeBytes(data[tag:])
			if f.Message() != nil {
				count += countFields(inner, f.Message(), depth-1)
			} else if f.IsPacked() {
				count += len(inner)
			}
		}
		count, data = count+1, data[n:]
	}
	return count
}
