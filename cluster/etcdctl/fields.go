package etcdctl

import (
	"fmt"
	"strconv"

	"google.golang.org/protobuf/proto"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"

	"etcdscope/cluster/apitext"
)

// field prints one "name : value" line. String values are quoted.
func (p *page) field(name string, value any) {
	if text, ok := value.(string); ok {
		value = fmt.Sprintf("%q", text)
	}
	p.linef("%q : %v", name, value)
}

// hasFields reports whether etcdctl supports the fields format for r.
func hasFields(r proto.Message) bool {
	switch r.(type) {
	case *pb.MemberAddResponse, *pb.MemberRemoveResponse, *pb.MemberUpdateResponse, *pb.MemberPromoteResponse,
		*pb.AuthEnableResponse, *pb.AuthDisableResponse, *pb.AuthStatusResponse, *pb.AuthUserGetResponse,
		*pb.AuthUserListResponse:
		return false
	}
	return true
}

// fields prints a response in the fields format, one field per line.
func (p *page) fields(r proto.Message) {
	if r, ok := r.(interface{ GetHeader() *pb.ResponseHeader }); ok {
		p.header(r.GetHeader())
	}
	switch r := r.(type) {
	case *pb.PutResponse, *pb.RangeResponse, *pb.DeleteRangeResponse, *pb.TxnResponse:
		p.keyFields(r)
	case *pb.WatchResponse:
		for _, e := range r.GetEvents() {
			p.field("Type", e.GetType())
			if e.GetPrevKv() != nil {
				p.keyValue("Prev", e.GetPrevKv())
			}
			p.keyValue("", e.GetKv())
		}
	case *pb.MemberListResponse:
		for _, m := range r.GetMembers() {
			p.member(m)
		}
	case *pb.AlarmResponse:
		for _, a := range r.GetAlarms() {
			p.field("MemberID", a.GetMemberID())
			p.field("AlarmType", a.GetAlarm())
			p.line()
		}
	case *pb.AuthRoleListResponse:
		names := []any{`"Roles" :`}
		for _, name := range r.GetRoles() {
			names = append(names, strconv.Quote(name))
		}
		p.line(names...)
	case *pb.AuthRoleGetResponse:
		for _, x := range r.GetPerm() {
			p.line(`"PermType" : `, x.GetPermType())
			p.field("Key", string(x.GetKey()))
			p.field("RangeEnd", string(x.GetRangeEnd()))
		}
	default:
		p.leaseFields(r)
	}
}

func (p *page) header(h *pb.ResponseHeader) {
	if p.hex {
		p.linef("%q : %x\n%q : %x", "ClusterID", h.GetClusterId(), "MemberID", h.GetMemberId())
	} else {
		p.field("ClusterID", h.GetClusterId())
		p.field("MemberID", h.GetMemberId())
	}
	if h.GetRevision() > 0 {
		p.field("Revision", h.GetRevision())
	}
	p.field("RaftTerm", h.GetRaftTerm())
}

func (p *page) keyFields(r proto.Message) {
	switch r := r.(type) {
	case *pb.PutResponse:
		if r.GetPrevKv() != nil {
			p.keyValue("Prev", r.GetPrevKv())
		}
	case *pb.RangeResponse:
		for _, kv := range r.GetKvs() {
			p.keyValue("", kv)
		}
		p.field("More", r.GetMore())
		p.field("Count", r.GetCount())
	case *pb.DeleteRangeResponse:
		p.field("Deleted", r.GetDeleted())
		for _, kv := range r.GetPrevKvs() {
			p.keyValue("Prev", kv)
		}
	case *pb.TxnResponse:
		p.field("Succeeded", r.GetSucceeded())
		for _, one := range r.GetResponses() {
			if inner, ok := one.GetResponse().(*pb.ResponseOp_ResponseTxn); ok {
				p.field("Unknown", fmt.Sprintf("%+v", inner))
				continue
			}
			p.fields(opResponse(one))
		}
	}
}

func (p *page) keyValue(prefix string, kv *mvccpb.KeyValue) {
	p.field(prefix+"Key", string(kv.GetKey()))
	p.field(prefix+"CreateRevision", kv.GetCreateRevision())
	p.field(prefix+"ModRevision", kv.GetModRevision())
	p.field(prefix+"Version", kv.GetVersion())
	p.field(prefix+"Value", string(kv.GetValue()))
	if p.hex {
		p.linef("%q : %s", prefix+"Lease", apitext.LeaseID(kv.GetLease()))
		return
	}
	p.field(prefix+"Lease", kv.GetLease())
}

func (p *page) leaseFields(r proto.Message) {
	switch r := r.(type) {
	case *pb.LeaseGrantResponse:
		p.field("ID", r.GetID())
		p.field("TTL", r.GetTTL())
	case *pb.LeaseKeepAliveResponse:
		p.field("ID", r.GetID())
		p.field("TTL", r.GetTTL())
	case *pb.LeaseTimeToLiveResponse:
		p.field("ID", r.GetID())
		p.field("TTL", r.GetTTL())
		p.field("GrantedTTL", r.GetGrantedTTL())
		for _, key := range r.GetKeys() {
			p.field("Key", string(key))
		}
	case *pb.LeaseLeasesResponse:
		for _, l := range r.GetLeases() {
			p.field("ID", l.GetID())
		}
	}
}

func (p *page) member(m *pb.Member) {
	p.field("ID", m.GetID())
	p.field("Name", m.GetName())
	for _, u := range m.GetPeerURLs() {
		p.field("PeerURL", u)
	}
	for _, u := range m.GetClientURLs() {
		p.field("ClientURL", u)
	}
	p.field("IsLearner", m.GetIsLearner())
	p.line()
}
