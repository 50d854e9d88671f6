package inspector

import (
	"fmt"
	"strings"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/view"
)

func (s *sheet) entry(m *state.MemberView, index raft.Index) bool {
	in := s.in
	e, ok := m.Raft.Entry(index)
	if !ok {
		return false
	}
	s.title = in.T("inspector.entry.title", "index", i18n.Number(index), "who", memberName(m.ID))
	s.hue = s.c.Follower
	s.field("Index", e.Index, "")
	s.field("Term", e.Term, "")
	var stored, applied []raft.ID
	for _, other := range in.View.Members {
		if o, ok := other.Raft.Entry(index); ok && o.Term == e.Term {
			if in.Connectivity.OnDisk(other, index) {
				stored = append(stored, other.ID)
			}
			if other.Up && other.Raft.Applied >= index {
				applied = append(applied, other.ID)
			}
		}
	}
	committed := in.View.Committed(&e)
	s.styled(in.T("inspector.entry.persisted"), s.c.WAL.Text, s.members(stored), "")
	s.field(in.T("inspector.entry.committed"), committed, "")
	s.styled(in.T("inspector.entry.applied"), s.c.MVCC.Text, s.members(applied), "")
	if leader := in.View.Leader(); leader != nil && !committed {
		if o, ok := leader.Raft.Entry(index); ok && o.Term == e.Term {
			s.heading(in.T("inspector.entry.to-commit", "who", memberName(leader.ID)))
			s.conditions(i18n.Conditions(in.Lang, raft.WhyNotCommitted(&leader.Raft, index)))
		}
	}
	s.entryData(&e)
	return true
}

// entryData decodes the data of an entry.
func (s *sheet) entryData(e *raft.Entry) {
	var request pb.InternalRaftRequest
	switch {
	case e.Type != raft.EntryNormal:
		s.heading("Data: ConfChange")
		s.text(s.c.Strong, view.EntryLabel(e, maxValueCells))
	case len(e.Data) == 0:
		s.heading("Data")
		s.text(s.c.Text, s.in.T("inspector.entry.no-op"))
	case proto.Unmarshal(e.Data, &request) != nil:
		s.heading("Data")
		s.text(s.c.Fault.Text, s.in.T("inspector.entry.undecodable", "n", i18n.Number(len(e.Data))))
	default:
		s.heading("Data: InternalRaftRequest")
		s.protoFields(request.ProtoReflect(), 0)
	}
}

// protoFields lists the fields of a message that are set, in the order of their declaration.
func (s *sheet) protoFields(m protoreflect.Message, depth int) {
	fields := m.Descriptor().Fields()
	for i := range fields.Len() {
		field := fields.Get(i)
		switch {
		case !m.Has(field):
		case field.IsList():
			list := m.Get(field).List()
			for j := range min(list.Len(), maxItems) {
				s.protoValue(field, list.Get(j), depth)
			}
			if list.Len() > maxItems {
				s.text(s.c.Dim, fmt.Sprint("+", list.Len()-maxItems))
			}
		default:
			s.protoValue(field, m.Get(field), depth)
		}
	}
}

func (s *sheet) protoValue(field protoreflect.FieldDescriptor, v protoreflect.Value, depth int) {
	name := strings.Repeat(" ", min(depth, 8)) + string(field.Name())
	switch {
	case isSecret(field):
		s.styled(name, s.c.Dim, s.in.T("inspector.entry.secret"), "")
	case field.Kind() == protoreflect.MessageKind:
		s.lines = append(s.lines, line{{0, s.c.Text, name + ":"}})
		s.protoFields(v.Message(), depth+1)
	case field.Kind() == protoreflect.BytesKind:
		s.field(name, quoted(v.Bytes()), "")
	case field.Kind() == protoreflect.StringKind:
		s.field(name, quoted(v.String()), "")
	case field.Kind() == protoreflect.EnumKind && field.Enum().Values().ByNumber(v.Enum()) != nil:
		s.field(name, field.Enum().Values().ByNumber(v.Enum()).Name(), "")
	default:
		s.field(name, v.Interface(), "")
	}
}
