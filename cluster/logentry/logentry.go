// Package logentry decodes just enough of a Raft log entry to label it: the kind of request, its key and its value.
package logentry

import (
	"google.golang.org/protobuf/encoding/protowire"

	"etcdscope/cluster/api"
	"etcdscope/raft"
)

// Kind is the kind of request in a log entry.
type Kind uint8

// The kinds of entries, with the fields of Info that each sets. Invalid means that the entry cannot be decoded.
const (
	Invalid         Kind = iota
	Other                // an etcd request that the simulator never proposes
	Noop                 // the no-op entry that a new leader appends
	ConfChange           // a configuration change, described by Conf
	Put                  // a put of Key with Value (or IgnoreValue); Number is the lease ID
	Delete               // a delete of the range from Key to End
	Txn                  // a transaction, including a fenced put
	Compact              // a compaction; Number is the revision
	LeaseGrant           // a lease grant; Number is the lease ID
	LeaseRevoke          // a lease revocation; Number is the lease ID
	LeaseCheckpoint      // a checkpoint of the remaining TTLs of leases
	AlarmList
	AlarmActivate   // the activation of Alarm
	AlarmDeactivate // the deactivation of Alarm
	Authenticate    // a login; Key is the user name
	Auth            // the request Auth for the user or role Key; Value is a role granted or revoked
	Attributes      // a member's name and client URLs, or the cluster version
)

// Info summarizes a log entry. Its slices point into the entry's data.
type Info struct {
	Kind            Kind
	Auth            api.AuthMethod
	Alarm           api.AlarmKind
	Key, Value, End []byte // End is empty for a single key, and "\x00" for no upper bound
	Number          int64
	Conf            raft.ConfChange
	IgnoreValue     bool // whether a put keeps the key's current value
}

// requests maps the field numbers of etcd's InternalRaftRequest to kinds of entries.
var requests = [...]struct {
	field protowire.Number
	kind  Kind
	auth  api.AuthMethod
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

// Decode returns a summary of e. The UI calls it for every visible entry in every frame, so it decodes only the fields
// it needs and does not allocate for normal entries.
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

// decodeRequest handles one field of an InternalRaftRequest. At most one of the fields is a request.
func (i *Info) decodeRequest(field protowire.Number, _ uint64, body []byte) bool {
	for k := range requests {
		if r := &requests[k]; r.field == field {
			i.Kind, i.Auth = r.kind, r.auth
			return eachField(body, i.decodeField)
		}
	}
	return true
}

// decodeField handles one field of the request. It skips fields that Info does not describe, notably passwords.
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

// eachField calls visit with the varint or bytes value of each field in a protobuf message. It returns false if the
// message is malformed or visit returns false.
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
