package wire

import (
	"cmp"
	"errors"
	"strconv"
	"strings"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"etcdscope/cluster/api"
	"etcdscope/mvcc/auth"
	"etcdscope/mvcc/lease"
	"etcdscope/raft"
)

// Errors for requests that are rejected before they reach a member.
var (
	ErrUnsupportedRequest = errors.New("unsupported request")
	errSort               = errors.New("etcdserver: invalid sort option")
)

// ParseRequest converts a request of etcd's API. It returns ErrUnsupportedRequest if the simulator does not implement
// the request.
func ParseRequest(m proto.Message) (api.Body, error) {
	if err := validateEnums(m.ProtoReflect()); err != nil {
		return nil, err
	}
	if b := parseBody(m); b != nil {
		return b, nil
	}
	return nil, ErrUnsupportedRequest
}

// validateEnums returns an error if m or a nested message contains an undefined enum value.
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

func parseBody(m proto.Message) api.Body {
	switch r := m.(type) {
	case *pb.RangeRequest:
		return &api.Get{RangeOp: *fromRange(r), Serializable: r.Serializable}
	case *pb.PutRequest:
		put := &api.Put{PutOp: *ParsePut(r), LeaseName: leaseName(r.Lease)}
		put.Lease = 0 // LeaseName identifies the lease
		return put
	case *pb.DeleteRangeRequest:
		return &api.Delete{DeleteOp: *fromDelete(r)}
	case *pb.TxnRequest:
		return &api.Txn{TxnRequest: *ParseTxn(r)}
	case *pb.CompactionRequest:
		return &api.Compact{Rev: r.Revision, Physical: r.Physical}
	case *pb.WatchCreateRequest:
		return parseWatch(r)
	case *pb.LeaseGrantRequest:
		return &api.LeaseGrant{TTL: r.TTL, ID: lease.ID(r.ID)}
	case *pb.LeaseRevokeRequest:
		return &api.LeaseRevoke{LeaseRef: api.LeaseRef{Name: strconv.FormatInt(r.ID, 16)}}
	case *pb.LeaseKeepAliveRequest:
		return &api.LeaseKeepAlive{LeaseRef: api.LeaseRef{Name: strconv.FormatInt(r.ID, 16)}, Once: true}
	case *pb.LeaseTimeToLiveRequest:
		return &api.LeaseTimeToLive{LeaseRef: api.LeaseRef{Name: strconv.FormatInt(r.ID, 16)}, Keys: r.Keys}
	case *pb.LeaseLeasesRequest:
		return &api.LeaseList{}
	}
	if b := parseMember(m); b != nil {
		return b
	}
	if b := parseMaintenance(m); b != nil {
		return b
	}
	if a := parseAuth(m); a.Method != 0 {
		return &a
	}
	return nil
}

// leaseName returns the hexadecimal form of a lease ID, or "" for no lease.
func leaseName(id int64) string {
	if id == 0 {
		return ""
	}
	return strconv.FormatInt(id, 16)
}

// parseWatch converts a watch request. As in etcd, an empty key stands for the smallest possible key.
func parseWatch(r *pb.WatchCreateRequest) api.Body {
	w := &api.Watch{
		Key: r.Key, End: api.DecodeRangeEnd(r.RangeEnd), Rev: r.StartRevision, PrevKV: r.PrevKv,
		ProgressNotify: r.ProgressNotify,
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

func parseMember(m proto.Message) api.Body {
	switch r := m.(type) {
	case *pb.MemberAddRequest:
		return &api.MemberAdd{Addr: strings.Join(r.PeerURLs, ","), Learner: r.IsLearner}
	case *pb.MemberRemoveRequest:
		return &api.MemberRemove{ID: raft.ID(r.ID)}
	case *pb.MemberUpdateRequest:
		return &api.MemberUpdate{ID: raft.ID(r.ID), Addr: strings.Join(r.PeerURLs, ",")}
	case *pb.MemberPromoteRequest:
		return &api.MemberPromote{ID: raft.ID(r.ID)}
	case *pb.MemberListRequest:
		return &api.MemberList{Serializable: !r.Linearizable}
	}
	return nil
}

func parseMaintenance(m proto.Message) api.Body {
	switch r := m.(type) {
	case *pb.AlarmRequest:
		if r.Action == pb.AlarmRequest_GET {
			return &api.AlarmList{}
		}
		a := api.Alarm{Member: raft.ID(r.MemberID), Kind: api.AlarmKind(r.Alarm)}
		return &api.AlarmDisarm{
			Listed: true, Remaining: []api.Alarm{a}, Activate: r.Action == pb.AlarmRequest_ACTIVATE,
		}
	case *pb.StatusRequest:
		return &api.EndpointStatus{}
	case *pb.DefragmentRequest:
		return &api.Defrag{}
	case *pb.HashRequest:
		return &api.EndpointHashKV{Backend: true}
	case *pb.HashKVRequest:
		return &api.EndpointHashKV{Rev: r.Revision}
	case *pb.SnapshotRequest:
		return &api.SnapshotSave{}
	case *pb.MoveLeaderRequest:
		return &api.MoveLeader{To: raft.ID(r.TargetID)}
	}
	return nil
}

// parseAuth converts a request about users and roles. The result's Method is 0 if m is not such a request.
func parseAuth(m proto.Message) api.Auth {
	switch r := m.(type) {
	case *pb.AuthenticateRequest:
		return api.Auth{Method: api.Authenticate, User: r.Name, Password: r.Password}
	case *pb.AuthEnableRequest:
		return api.Auth{Method: api.AuthEnable}
	case *pb.AuthDisableRequest:
		return api.Auth{Method: api.AuthDisable}
	case *pb.AuthStatusRequest:
		return api.Auth{Method: api.AuthStatus}
	case *pb.AuthUserAddRequest:
		return api.Auth{
			Method: api.UserAdd, User: r.Name, Password: r.Password, NoPassword: r.Options.GetNoPassword(),
		}
	case *pb.AuthUserDeleteRequest:
		return api.Auth{Method: api.UserDelete, User: r.Name}
	case *pb.AuthUserGetRequest:
		return api.Auth{Method: api.UserGet, User: r.Name}
	case *pb.AuthUserListRequest:
		return api.Auth{Method: api.UserList}
	case *pb.AuthUserChangePasswordRequest:
		return api.Auth{Method: api.UserPasswd, User: r.Name, Password: r.Password}
	case *pb.AuthUserGrantRoleRequest:
		return api.Auth{Method: api.UserGrantRole, User: r.User, Role: r.Role}
	case *pb.AuthUserRevokeRoleRequest:
		return api.Auth{Method: api.UserRevokeRole, User: r.Name, Role: r.Role}
	}
	return parseRole(m)
}

func parseRole(m proto.Message) api.Auth {
	switch r := m.(type) {
	case *pb.AuthRoleAddRequest:
		return api.Auth{Method: api.RoleAdd, Role: r.Name}
	case *pb.AuthRoleDeleteRequest:
		return api.Auth{Method: api.RoleDelete, Role: r.Role}
	case *pb.AuthRoleGetRequest:
		return api.Auth{Method: api.RoleGet, Role: r.Role}
	case *pb.AuthRoleListRequest:
		return api.Auth{Method: api.RoleList}
	case *pb.AuthRoleGrantPermissionRequest:
		return api.Auth{
			Method: api.RoleGrantPermission, Role: r.Name, Access: auth.Access(r.Perm.GetPermType()),
			Key: r.Perm.GetKey(), End: api.DecodeRangeEnd(r.Perm.GetRangeEnd()),
		}
	case *pb.AuthRoleRevokePermissionRequest:
		return api.Auth{Method: api.RoleRevokePermission, Role: r.Role, Key: r.Key, End: api.DecodeRangeEnd(r.RangeEnd)}
	}
	return api.Auth{}
}
