package raft

import (
	"fmt"
	"strings"

	"google.golang.org/protobuf/encoding/protowire"
)

// ConfChangeType is the kind of change made to one member. The values match raftpb.ConfChangeType.
type ConfChangeType uint8

// The change types. ConfChangeUpdateNode has no effect in this package, which does not track member URLs.
const (
	ConfChangeAddNode        ConfChangeType = 0 // adds a voter or promotes a learner
	ConfChangeRemoveNode     ConfChangeType = 1
	ConfChangeUpdateNode     ConfChangeType = 2
	ConfChangeAddLearnerNode ConfChangeType = 3 // adds a learner or demotes a voter
)

// ConfChangeTransition specifies whether a change uses joint consensus. The values match raftpb.ConfChangeTransition.
type ConfChangeTransition uint8

// The transitions.
const (
	TransitionAuto          ConfChangeTransition = 0 // joint only if there is more than one change
	TransitionJointImplicit ConfChangeTransition = 1 // always joint; the leader leaves it automatically
	TransitionJointExplicit ConfChangeTransition = 2 // always joint; the application must propose to leave
)

// ConfChangeSingle is a change to one member. Node is None if the driver rejected the change at apply time.
type ConfChangeSingle struct {
	Type ConfChangeType
	Node ID
}

// ConfChange is the configuration change stored in one log entry. The zero value leaves the joint configuration.
type ConfChange struct {
	// V1 selects the raftpb.ConfChange encoding, which etcd itself uses: an ID, exactly one change, no transition.
	V1         bool
	ID         uint64
	Transition ConfChangeTransition
	Changes    []ConfChangeSingle
	Context    []byte // opaque to raft
}

// leavesJoint reports whether c is the empty change, which leaves the joint configuration.
func (c *ConfChange) leavesJoint() bool { return c.Transition == TransitionAuto && len(c.Changes) == 0 }

// rejected reports whether the driver rejected the change.
func (c *ConfChange) rejected() bool { return len(c.Changes) == 1 && c.Changes[0].Node == None }

// entersJoint reports whether the change uses a joint configuration, and whether the leader leaves it automatically.
func (c *ConfChange) entersJoint() (auto, joint bool) {
	joint = c.Transition != TransitionAuto || len(c.Changes) > 1
	return joint && c.Transition != TransitionJointExplicit, joint
}

// String returns the changes in etcd's short form, such as "v4 l5 r1". The letters v, l, r and u mean add voter, add
// learner, remove and update.
func (c ConfChange) String() string {
	if c.leavesJoint() {
		return "leave-joint"
	}
	var words []string
	for _, one := range c.Changes {
		letter := "?"
		if int(one.Type) < len("vrul") {
			letter = "vrul"[one.Type : one.Type+1]
		}
		words = append(words, fmt.Sprintf("%s%d", letter, one.Node))
	}
	return strings.Join(words, " ")
}

// Encode returns the entry type and the raftpb encoding of the change. The zero change encodes to nil, so no size limit
// can reject it.
func (c ConfChange) Encode() (EntryType, []byte) {
	if c.V1 && len(c.Changes) == 1 {
		b := appendField(nil, 1, c.ID)
		b = c.Changes[0].encode(b, 2)
		return EntryConfChange, appendContext(b, 4, c.Context)
	}
	if c.leavesJoint() && c.Context == nil {
		return EntryConfChangeV2, nil
	}
	b := appendField(nil, 1, uint64(c.Transition))
	for _, one := range c.Changes {
		b = protowire.AppendTag(b, 2, protowire.BytesType)
		b = protowire.AppendBytes(b, one.encode(nil, 1))
	}
	return EntryConfChangeV2, appendContext(b, 3, c.Context)
}

// encode appends the type and the node ID as protobuf fields first and first+1.
func (c ConfChangeSingle) encode(b []byte, first protowire.Number) []byte {
	return appendField(appendField(b, first, uint64(c.Type)), first+1, uint64(c.Node))
}

func appendField(b []byte, num protowire.Number, v uint64) []byte {
	return protowire.AppendVarint(protowire.AppendTag(b, num, protowire.VarintType), v)
}

func appendContext(b []byte, num protowire.Number, context []byte) []byte {
	if context == nil {
		return b
	}
	return protowire.AppendBytes(protowire.AppendTag(b, num, protowire.BytesType), context)
}

// DecodeConfChange decodes the data of an entry of type EntryConfChange or EntryConfChangeV2. As in protobuf, missing
// fields are zero and unknown fields are skipped.
func DecodeConfChange(t EntryType, data []byte) (ConfChange, error) {
	var c ConfChange
	var err error
	switch t {
	case EntryConfChange:
		one := ConfChangeSingle{}
		c.V1 = true
		err = eachField(data, func(num protowire.Number, v uint64, p []byte) error {
			switch num {
			case 1:
				c.ID = v
			case 4:
				c.Context = p
			}
			return one.decodeField(num-1, v)
		})
		c.Changes = []ConfChangeSingle{one}
	case EntryConfChangeV2:
		err = eachField(data, c.decodeFieldV2)
	default:
		err = fmt.Errorf("an entry of type %d holds no configuration change", t)
	}
	if err != nil {
		return ConfChange{}, fmt.Errorf("configuration change %x: %w", data, err)
	}
	return c, nil
}

func (c *ConfChange) decodeFieldV2(num protowire.Number, v uint64, p []byte) error {
	switch num {
	case 1:
		if v > uint64(TransitionJointExplicit) {
			return fmt.Errorf("transition %d is unknown", v)
		}
		c.Transition = ConfChangeTransition(v)
	case 2:
		var one ConfChangeSingle
		err := eachField(p, func(num protowire.Number, v uint64, _ []byte) error { return one.decodeField(num, v) })
		if err != nil {
			return err
		}
		c.Changes = append(c.Changes, one)
	case 3:
		c.Context = p
	}
	return nil
}

func (c *ConfChangeSingle) decodeField(num protowire.Number, v uint64) error {
	switch num {
	case 1:
		if v > uint64(ConfChangeAddLearnerNode) {
			return fmt.Errorf("change type %d is unknown", v)
		}
		c.Type = ConfChangeType(v)
	case 2:
		c.Node = ID(v)
	}
	return nil
}

// eachField calls f for each field of the protobuf message b; p is a subslice of b. Fields that are neither varints nor
// bytes are passed with the number 0.
func eachField(b []byte, f func(num protowire.Number, v uint64, p []byte) error) error {
	for len(b) > 0 {
		num, kind, n := protowire.ConsumeTag(b)
		if n < 0 {
			return protowire.ParseError(n)
		}
		b = b[n:]
		var v uint64
		var p []byte
		switch kind {
		case protowire.VarintType:
			v, n = protowire.ConsumeVarint(b)
		case protowire.BytesType:
			p, n = protowire.ConsumeBytes(b)
		default:
			n = protowire.ConsumeFieldValue(num, kind, b)
			num = 0
		}
		if n < 0 {
			return protowire.ParseError(n)
		}
		if err := f(num, v, p); err != nil {
			return err
		}
		b = b[n:]
	}
	return nil
}
