package command

import (
	"reflect"
	"strings"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"pgregory.net/rapid"

	"etcdscope/cluster/api"
	"etcdscope/cluster/budget"
	"etcdscope/raft"
)

// rpcs lists the etcd API requests that the server supports.
var rpcs = []proto.Message{
	&pb.RangeRequest{}, &pb.PutRequest{}, &pb.DeleteRangeRequest{}, &pb.TxnRequest{}, &pb.CompactionRequest{},
	&pb.WatchCreateRequest{}, &pb.LeaseGrantRequest{}, &pb.LeaseRevokeRequest{}, &pb.LeaseKeepAliveRequest{},
	&pb.LeaseTimeToLiveRequest{}, &pb.LeaseLeasesRequest{}, &pb.MemberAddRequest{}, &pb.MemberRemoveRequest{},
	&pb.MemberUpdateRequest{}, &pb.MemberPromoteRequest{}, &pb.MemberListRequest{}, &pb.AlarmRequest{},
	&pb.StatusRequest{}, &pb.DefragmentRequest{}, &pb.HashRequest{}, &pb.HashKVRequest{}, &pb.SnapshotRequest{},
	&pb.MoveLeaderRequest{}, &pb.AuthenticateRequest{}, &pb.AuthEnableRequest{}, &pb.AuthDisableRequest{},
	&pb.AuthStatusRequest{}, &pb.AuthUserAddRequest{}, &pb.AuthUserDeleteRequest{}, &pb.AuthUserGetRequest{},
	&pb.AuthUserListRequest{}, &pb.AuthUserChangePasswordRequest{}, &pb.AuthUserGrantRoleRequest{},
	&pb.AuthUserRevokeRoleRequest{}, &pb.AuthRoleAddRequest{}, &pb.AuthRoleDeleteRequest{}, &pb.AuthRoleGetRequest{},
	&pb.AuthRoleListRequest{}, &pb.AuthRoleGrantPermissionRequest{}, &pb.AuthRoleRevokePermissionRequest{},
}

// TestExternalRequestRoundTrip checks that every external request is recorded as a line that parses back to the same
// command.
func TestExternalRequestRoundTrip(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		m := proto.Clone(rapid.SampledFrom(rpcs).Draw(t, "request"))
		fill(t, m.ProtoReflect(), 3)
		wire, err := proto.Marshal(m)
		if err != nil {
			t.Skip("string field is not valid UTF-8")
		}
		proto.Reset(m)
		if err := proto.Unmarshal(wire, m); err != nil {
			t.Fatal(err)
		}
		by := api.Caller{
			Via: raft.ID(rapid.IntRange(1, 9).Draw(t, "via")), Client: rapid.IntRange(0, 99).Draw(t, "client"),
			RPC:   api.RPC{ID: rapid.IntRange(1, 1000).Draw(t, "call"), Watch: rapid.IntRange(0, 3).Draw(t, "watch")},
			Token: rapid.SampledFrom([]string{"", "abc.7", `a "b`, "-x"}).Draw(t, "token"),

			RequireLeader: rapid.Bool().Draw(t, "leader"),
		}
		c, err := FromExternal(by, m)
		if err != nil {
			t.Skip("request has invalid enum values")
		}
		back, err := ParseRecorded(budget.NewAccount(budget.Input), c.Text)
		if err != nil {
			t.Fatalf("%s: %v", c.Text, err)
		}
		if !reflect.DeepEqual(back.Command, &c) {
			t.Fatalf("%s means\n%#v, not\n%#v", c.Text, back.Command.ClientAction.Body, c.ClientAction.Body)
		}
	})
}

// fill sets a random subset of m's fields, mostly to realistic values.
func fill(t *rapid.T, m protoreflect.Message, depth int) {
	fields := m.Descriptor().Fields()
	for i := range fields.Len() {
		f := fields.Get(i)
		if rapid.Bool().Draw(t, string(f.Name())) {
			continue
		}
		switch {
		case f.IsList():
			for range rapid.IntRange(0, 2).Draw(t, "n") {
				if f.Message() == nil {
					m.Mutable(f).List().Append(value(t, f))
				} else if depth > 0 {
					fill(t, m.Mutable(f).List().AppendMutable().Message(), depth-1)
				}
			}
		case f.Message() == nil:
			m.Set(f, value(t, f))
		case depth > 0:
			fill(t, m.Mutable(f).Message(), depth-1)
		}
	}
}

func value(t *rapid.T, f protoreflect.FieldDescriptor) protoreflect.Value {
	text := rapid.SampledFrom([]string{
		"", "x", "job/", "job0", "\x00", "a b", "via", "--via", "then", ";", "k8s\x00\xff", `"`, "#", "7",
		strings.Repeat("x", 5000),
	})
	number := rapid.OneOf(rapid.Int64Range(0, 5), rapid.Int64())
	switch f.Kind() {
	case protoreflect.BytesKind:
		return protoreflect.ValueOfBytes([]byte(text.Draw(t, "bytes")))
	case protoreflect.StringKind:
		return protoreflect.ValueOfString(text.Draw(t, "text"))
	case protoreflect.BoolKind:
		return protoreflect.ValueOfBool(rapid.Bool().Draw(t, "bool"))
	case protoreflect.EnumKind:
		return protoreflect.ValueOfEnum(protoreflect.EnumNumber(rapid.IntRange(0, 5).Draw(t, "enum")))
	case protoreflect.Uint64Kind:
		return protoreflect.ValueOfUint64(uint64(number.Draw(t, "number")))
	}
	return protoreflect.ValueOfInt64(number.Draw(t, "number"))
}
