package inspector

import (
	"slices"
	"strings"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/raft"
	"etcdscope/raft/wal"
)

// isSecret reports whether a field is a password, its hash or a token.
func isSecret(field protoreflect.FieldDescriptor) bool {
	name := strings.ToLower(string(field.Name()))
	return field.Kind() != protoreflect.MessageKind && field.Kind() != protoreflect.BoolKind &&
		(strings.Contains(name, "password") || strings.Contains(name, "token"))
}

// hasSecret reports whether a secret field is set in m or in a message within it.
func hasSecret(m protoreflect.Message) (found bool) {
	m.Range(func(field protoreflect.FieldDescriptor, v protoreflect.Value) bool {
		found = isSecret(field) || field.Message() != nil && !field.IsList() && !field.IsMap() && hasSecret(v.Message())
		return !found
	})
	return found
}

// mayHoldSecret reports whether the bytes of a WAL record must be masked. The content of a damaged record is unknown,
// so it is masked if the run has any users or user-management requests.
func mayHoldSecret(v *state.View, fr *wal.Frame) bool {
	if fr.State != wal.Intact {
		return slices.ContainsFunc(v.Members, func(m *state.MemberView) bool { return m.AuthDigest() != 0 }) ||
			slices.ContainsFunc(v.Ops, func(o *api.Op) bool {
				_, ok := o.Body.(*api.Auth)
				return ok || o.Login
			})
	}
	var request pb.InternalRaftRequest
	return fr.Entry != nil && fr.Entry.Type == raft.EntryNormal && proto.Unmarshal(fr.Entry.Data, &request) == nil &&
		hasSecret(request.ProtoReflect())
}
