package wire

import (
	"cmp"
	"errors"
	"strconv"
	"strings"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"etcdscope/cluster/event"
	"etcdscope/mvcc/auth"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
)

// The refusals of messages that reach no member.
var (
	ErrUnsupportedRequest = errors.New("no member can answer this request")
	errSort               = errors.New("etcdserver: invalid sort option")
)

// ParseRequest is what a message of etcd's API asks for.
func ParseRequest(m proto.Message) (event.Body, error) {
	if err := validateEnums(m.ProtoReflect()); err != nil {
		return nil, err
	}
	if b := parseBody(m); b != nil {
		return b, nil
	}
	return nil, ErrUnsupportedRequest
}

// validateEnums refuses numbers for which the API has no names.
func validateEnums(m protoreflect.Message) (err error) {
	m.Range(func(f protoreflect.FieldDescriptor, v protoreflect.Value) bool {
		all := []protoreflect.Value{v}
		if f.IsList() {
			all = nil
			for i := range v.List().Len() {
				all = append(all, v.List().Get(i))
			}
		}
		for _, v := range all {
			switch {
			case f.Message() != nil:
				err = cmp.Or(err, validateEnums(v.Message()))
			case f.Enum() == nil || f.Enum().Values().ByNumber(v.Enum()) != nil:
			case strings.HasPrefix(string(f.Name()), "sort_"):
				err = errSort
			default:
				err = ErrUnsupportedRequest
			}
		}
		return err == nil
	})
	return err
}

func parseBody(m proto.Message) event.Body {
	switch r := m.(type) {
	case *pb.RangeRequest:
		return &event.Get{RangeOp: *fromRange(r), Serializable: r.Serializable}
	case *pb.PutRequest:
		put := &event.Put{PutOp: *ParsePut(r), LeaseName: leaseName(r.Lease)}
		put.Lease = 0 // its name says it
		return put
	case *pb.DeleteRangeRequest:
		return &event.Delete{DeleteOp: *fromDelete(r)}
	case *pb.TxnRequest:
		return &event.Txn{TxnRequest: *ParseTxn(r)}
	case *pb.CompactionRequest:
		return &event.Compact{Rev: r.Revision, Physical: r.Physical}
	case *pb.WatchCreateRequest:
		return parseWatch(r)
	case *pb.LeaseGrantRequest:
		return &event.LeaseGrant{TTL: r.TTL, ID: lease.ID(r.ID)}
	case *pb.LeaseRevokeRequest:
		return &event.LeaseRevoke{LeaseRef: event.LeaseRef{Name: strconv.FormatInt(r.ID, 16)}}
	case *pb.LeaseKeepAliveRequest:
		return &event.LeaseKeepAlive{LeaseRef: event.LeaseRef{Name: strconv.FormatInt(r.ID, 16)}, Once: true}
	case *pb.LeaseTimeToLiveRequest:
		return &event.LeaseTimeToLive{LeaseRef: event.LeaseRef{Name: strconv.FormatInt(r.ID, 16)}, Keys: r.Keys}
	case *pb.LeaseLeasesRequest:
		return &event.LeaseList{}
	}
	if b := parseMember(m); b != nil {
		return b
	}
	if b := parseMaintenance(m); b != nil {
		return b
	}
	if a := parseAuth(m); a.Verb != 0 {
		return &a
	}
	return nil
}

// leaseName is how a put names its lease; empty is none.
func leaseName(id int64) string {
	if id == 0 {
		return ""
	}
	return strconv.FormatInt(id, 16)
}

// parseWatch takes an empty key for the first one there can be, as etcd does.
func parseWatch(r *pb.WatchCreateRequest) event.Body {
	w := &event.Watch{
		Key: r.Key, End: event.RangeEnd(r.RangeEnd), Rev: r.StartRevision, PrevKV: r.PrevKv, Notify: r.ProgressNotify,
	}
	if len(w.Key) == 0 {
		w.Key = []byte{0}
	}
	for _, f := range r.Filters {
		w.NoPut = w.NoPut || f == pb.WatchCreateRequest_NOPUT
		w.NoDelete = w.NoDelete || f == pb.WatchCreateRequest_NODELETE
	}
	return w
}

func parseMember(m proto.Message) event.Body {
	switch r := m.(type) {
	case *pb.MemberAddRequest:
		return &event.MemberAdd{Addr: strings.Join(r.PeerURLs, ","), Learner: r.IsLearner}
	case *pb.MemberRemoveRequest:
		return &event.MemberRemove{ID: raft.ID(r.ID)}
	case *pb.MemberUpdateRequest:
		return &event.MemberUpdate{ID: raft.ID(r.ID), Addr: strings.Join(r.PeerURLs, ",")}
	case *pb.MemberPromoteRequest:
		return &event.MemberPromote{ID: raft.ID(r.ID)}
	case *pb.MemberListRequest:
		return &event.MemberList{Serializable: !r.Linearizable}
	}
	return nil
}

func parseMaintenance(m proto.Message) event.Body {
	switch r := m.(type) {
	case *pb.AlarmRequest:
		if r.Action == pb.AlarmRequest_GET {
			return &event.AlarmList{}
		}
		a := event.Alarm{Member: raft.ID(r.MemberID), Kind: event.AlarmKind(r.Alarm)}
		return &event.AlarmDisarm{
			Listed: true, Standing: []event.Alarm{a}, Raise: r.Action == pb.AlarmRequest_ACTIVATE,
		}
	case *pb.StatusRequest:
		return &event.EndpointStatus{}
	case *pb.DefragmentRequest:
		return &event.Defrag{}
	case *pb.HashRequest:
		return &event.EndpointHashKV{File: true}
	case *pb.HashKVRequest:
		return &event.EndpointHashKV{Rev: r.Revision}
	case *pb.SnapshotRequest:
		return &event.Database{}
	case *pb.MoveLeaderRequest:
		return &event.HandOver{To: raft.ID(r.TargetID)}
	}
	return nil
}

// parseAuth reads a request about users and roles; one without a Verb is none.
func parseAuth(m proto.Message) event.Auth {
	switch r := m.(type) {
	case *pb.AuthenticateRequest:
		return event.Auth{Verb: event.Authenticate, User: r.Name, Password: r.Password}
	case *pb.AuthEnableRequest:
		return event.Auth{Verb: event.AuthEnable}
	case *pb.AuthDisableRequest:
		return event.Auth{Verb: event.AuthDisable}
	case *pb.AuthStatusRequest:
		return event.Auth{Verb: event.AuthStatus}
	case *pb.AuthUserAddRequest:
		return event.Auth{
			Verb: event.UserAdd, User: r.Name, Password: r.Password, NoPassword: r.Options.GetNoPassword(),
		}
	case *pb.AuthUserDeleteRequest:
		return event.Auth{Verb: event.UserDelete, User: r.Name}
	case *pb.AuthUserGetRequest:
		return event.Auth{Verb: event.UserGet, User: r.Name}
	case *pb.AuthUserListRequest:
		return event.Auth{Verb: event.UserList}
	case *pb.AuthUserChangePasswordRequest:
		return event.Auth{Verb: event.UserPasswd, User: r.Name, Password: r.Password}
	case *pb.AuthUserGrantRoleRequest:
		return event.Auth{Verb: event.UserGrantRole, User: r.User, Role: r.Role}
	case *pb.AuthUserRevokeRoleRequest:
		return event.Auth{Verb: event.UserRevokeRole, User: r.Name, Role: r.Role}
	}
	return parseRole(m)
}

func parseRole(m proto.Message) event.Auth {
	switch r := m.(type) {
	case *pb.AuthRoleAddRequest:
		return event.Auth{Verb: event.RoleAdd, Role: r.Name}
	case *pb.AuthRoleDeleteRequest:
		return event.Auth{Verb: event.RoleDelete, Role: r.Role}
	case *pb.AuthRoleGetRequest:
		return event.Auth{Verb: event.RoleGet, Role: r.Role}
	case *pb.AuthRoleListRequest:
		return event.Auth{Verb: event.RoleList}
	case *pb.AuthRoleGrantPermissionRequest:
		return event.Auth{
			Verb: event.RoleGrantPermission, Role: r.Name, Access: auth.Access(r.Perm.GetPermType()),
			Key: r.Perm.GetKey(), End: event.RangeEnd(r.Perm.GetRangeEnd()),
		}
	case *pb.AuthRoleRevokePermissionRequest:
		return event.Auth{Verb: event.RoleRevokePermission, Role: r.Role, Key: r.Key, End: event.RangeEnd(r.RangeEnd)}
	}
	return event.Auth{}
}
