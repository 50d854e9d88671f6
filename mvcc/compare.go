package mvcc

import (
	"bytes"
	"cmp"
)

// CompareTarget selects the KeyValue field that a Compare tests.
type CompareTarget int8

// The values match etcd's Compare.CompareTarget.
const (
	CompareVersion CompareTarget = iota
	CompareCreate
	CompareMod
	CompareValue
	CompareLease
)

// CompareResult is the comparison operator of a Compare.
type CompareResult int8

// The values match etcd's Compare.CompareResult.
const (
	Equal CompareResult = iota
	Greater
	Less
	NotEqual
)

// Compare is a transaction condition on the keys in [Key, End). End is interpreted as in Store.Range.
type Compare struct {
	Key, End []byte
	Target   CompareTarget
	Result   CompareResult
	Number   int64  // operand for all targets except CompareValue
	Value    []byte // operand for CompareValue
}

// Holds reports whether the condition is true for all of kvs. An empty kvs is treated as one key whose numeric fields
// are 0. A value comparison always fails in that case, even with NotEqual.
func (c *Compare) Holds(kvs []KeyValue) bool {
	if len(kvs) == 0 {
		return c.Target != CompareValue && c.holds(&KeyValue{})
	}
	for i := range kvs {
		if !c.holds(&kvs[i]) {
			return false
		}
	}
	return true
}

func (c *Compare) holds(kv *KeyValue) bool {
	var order int
	switch c.Target {
	case CompareVersion:
		order = cmp.Compare(kv.Version, c.Number)
	case CompareCreate:
		order = cmp.Compare(kv.CreateRevision, c.Number)
	case CompareMod:
		order = cmp.Compare(kv.ModRevision, c.Number)
	case CompareValue:
		order = bytes.Compare(kv.Value, c.Value)
	case CompareLease:
		order = cmp.Compare(kv.Lease, c.Number)
	}
	switch c.Result {
	case Equal:
		return order == 0
	case Greater:
		return order > 0
	case Less:
		return order < 0
	case NotEqual:
		return order != 0
	}
	return true // etcd treats an unknown operator as true
}
