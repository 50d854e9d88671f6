// Package logentry decodes just enough of a Raft log entry to label it: the kind of request, its key and its value.
package logentry

import (
	"google.golang.org/protobuf/encoding/protowire"

	"etcdscope/cluster/api"
	"etcdscope/raft"
)

// Kind is what an entry of the log asks for.
type Kind uint8

// The kinds of entries.
const (
	Invalid         Kind = iota
	Other                // a request of etcd that no member here makes
	Noop                 // the first entry of a leader: nothing
	ConfChange           // Conf: another configuration
	Put                  // Key, Value or Keeps; Number: its lease
	Delete               // Key, End
	Txn                  // a transaction, also a put under a lock
	Compact              // Number: the revision
	LeaseGrant           // Number: the lease
	LeaseRevoke          // Number: the lease
	LeaseCheckpoint      // how long leases still have
	AlarmList            //
	AlarmActivate        // Alarm
	AlarmDeactivate      // Alarm
	Authenticate         // Key: the user
	Auth                 // Auth; Key: the user or role in question; Value: the role that a user gets or loses
	Attributes           // a member's name and addresses, or the version of the cluster
)

// Info is what an entry says. Its slices are those of the entry.
type Info struct {
	Kind            Kind
	Auth            api.AuthVerb
	Alarm           api.AlarmKind
	Key, Value, End []byte // End is empty for a single key, a zero byte for everything above Key
	Number          int64
	Conf            raft.ConfChange
	IgnoreValue     bool // the value that the key has
}

// requests are the fields of etcd's InternalRaftRequest that say what an entry is.
var requests = [...]struct {
	field protowire.Number
	kind  Kind
	auth  api.AuthVerb
}{
	{4, Put, 0},
	{5, Delete, 0},
	{6, Txn, 0},
	{7, Compact, 0},
	{8, LeaseGrant, 0},
	{9, LeaseRevoke, 0},
	{11, LeaseCheckpoint, 0},
	{10, AlarmList, 0},
	{1012, Authenticate, 0},
	{1000, Auth, api.AuthEnable},
	{1011, Auth, api.AuthDisable},
	{1013, Auth, api.AuthStatus},
	{1100, Auth, api.UserAdd},
	{1101, Auth, api.UserDelete},
	{1102, Auth, api.UserGet},
	{1103, Auth, api.UserPasswd},
	{1104, Auth, api.UserGrantRole},
	{1105, Auth, api.UserRevokeRole},
	{1106, Auth, api.UserList},
	{1107, Auth, api.RoleList},
	{1200, Auth, api.RoleAdd},
	{1201, Auth, api.RoleDelete},
	{1202, Auth, api.RoleGet},
	{1203, Auth, api.RoleGrantPermission},
	{1204, Auth, api.RoleRevokePermission},
	{1300, Attributes, 0},
	{1301, Attributes, 0},
}

// Decode says what an entry asks for. It decodes no more than that: pictures ask at every frame.
func Decode(e *raft.Entry) Info {
	info := Info{Kind: Other}
	switch {
	case e.Type != raft.EntryNormal:
		conf, err := raft.DecodeConfChange(e.Type, e.Data)
		if err != nil {
			return Info{}
		}
		return Info{Kind: ConfChange, Conf: conf}
	case len(e.Data) == 0:
		return Info{Kind: Noop}
	case !eachField(e.Data, info.decodeRequest):
		return Info{}
	}
	return info
}

// decodeRequest takes a field of the InternalRaftRequest. Only one of them is a request.
func (i *Info) decodeRequest(field protowire.Number, _ uint64, body []byte) bool {
	for k := range requests {
		if r := &requests[k]; r.field == field {
			i.Kind, i.Auth = r.kind, r.auth
			return eachField(body, i.decodeField)
		}
	}
	return true
}

// decodeField takes a field of the request itself. What a kind does not name stays out, passwords above all.
func (i *Info) decodeField(field protowire.Number, n uint64, text []byte) bool {
	switch i.Kind {
	case Put, Delete, Authenticate, Auth:
		switch {
		case field == 1:
			i.Key = text
		case field == 2 && i.Kind == Delete:
			i.End = text
		case field == 2 && (i.Kind == Put || i.Auth == api.UserGrantRole || i.Auth == api.UserRevokeRole):
			i.Value = text
		case field == 3 && i.Kind == Put:
			i.Number = int64(n)
		case field == 5 && i.Kind == Put:
			i.IgnoreValue = n != 0
		}
	case LeaseGrant:
		if field == 2 {
			i.Number = int64(n)
		}
	case Compact, LeaseRevoke:
		if field == 1 {
			i.Number = int64(n)
		}
	case AlarmList, AlarmActivate, AlarmDeactivate:
		switch {
		case field == 1 && n <= 2:
			i.Kind = AlarmList + Kind(n)
		case field == 3:
			i.Alarm = api.AlarmKind(n)
		}
	}
	return true
}

// eachField calls take for every field of a protobuf message, with its number or its bytes, until that is false.
func eachField(data []byte, visit func(field protowire.Number, n uint64, text []byte) bool) bool {
	for len(data) > 0 {
		field, wire, n := protowire.ConsumeTag(data)
		if n < 0 {
			return false
		}
		size := protowire.ConsumeFieldValue(field, wire, data[n:])
		if size < 0 {
			return false
		}
		value := data[n : n+size]
		var number uint64
		var text []byte
		switch wire {
		case protowire.VarintType:
			number, _ = protowire.ConsumeVarint(value)
		case protowire.BytesType:
			text, _ = protowire.ConsumeBytes(value)
		}
		if !visit(field, number, text) {
			return false
		}
		data = data[n+size:]
	}
	return true
}
