package etcdctl

import (
	"fmt"
	"strings"

	"google.golang.org/protobuf/proto"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apitext"
)

// simple prints a response in etcdctl's default format.
func (p *page) simple(o *api.Op, r proto.Message) {
	switch r := r.(type) {
	case *pb.PutResponse, *pb.RangeResponse, *pb.DeleteRangeResponse, *pb.TxnResponse:
		p.keys(r)
	case *pb.WatchResponse:
		for _, e := range r.GetEvents() {
			p.line(e.GetType())
			if e.GetPrevKv() != nil {
				p.pair(e.GetPrevKv())
			}
			p.pair(e.GetKv())
		}
	case *pb.LeaseLeasesResponse:
		p.linef("found %d leases", len(r.GetLeases()))
		for _, l := range r.GetLeases() {
			p.line(apitext.LeaseID(l.GetID()))
		}
	case *pb.AlarmResponse:
		for _, a := range r.GetAlarms() {
			p.linef("memberID:%d alarm:%v", a.GetMemberID(), a.GetAlarm())
		}
	case *pb.MemberListResponse:
		for _, row := range memberRows(r) {
			p.line(strings.Join(row, ", "))
		}
	case *pb.MemberAddResponse, *pb.MemberRemoveResponse, *pb.MemberUpdateResponse, *pb.MemberPromoteResponse:
		p.membership(o, r)
	case *pb.AuthStatusResponse:
		p.line("Authentication Status:", r.GetEnabled())
		p.line("AuthRevision:", r.GetAuthRevision())
	case *pb.AuthUserGetResponse:
		p.line("User: " + o.Body.(*api.Auth).User)
		p.line(strings.Join(append([]string{"Roles:"}, r.GetRoles()...), " "))
	case *pb.AuthUserListResponse:
		p.list(r.GetUsers())
	case *pb.AuthRoleListResponse:
		p.list(r.GetRoles())
	case *pb.AuthRoleGetResponse:
		p.role(o.Body.(*api.Auth).Role, r.GetPerm())
	case *pb.AuthRoleRevokePermissionResponse:
		a := o.Body.(*api.Auth)
		p.line(revoked(string(a.Key), string(api.EncodeRangeEnd(a.End))) + " is revoked from role " + a.Role)
	default: // the remaining responses are a single line
		p.line(apitext.Summary(o))
	}
}

// keys prints a KV response. Each response in a transaction is preceded by an empty line.
func (p *page) keys(r proto.Message) {
	switch r := r.(type) {
	case *pb.PutResponse:
		p.line("OK")
		if r.GetPrevKv() != nil {
			p.pair(r.GetPrevKv())
		}
	case *pb.RangeResponse:
		p.pair(r.GetKvs()...)
	case *pb.DeleteRangeResponse:
		p.line(r.GetDeleted())
		p.pair(r.GetPrevKvs()...)
	case *pb.TxnResponse:
		if r.GetSucceeded() {
			p.line("SUCCESS")
		} else {
			p.line("FAILURE")
		}
		for _, one := range r.GetResponses() {
			p.line()
			if inner, ok := opResponse(one).(*pb.TxnResponse); ok {
				p.linef("unexpected response %+v", inner) // etcdctl does not support nested transactions
				continue
			}
			p.keys(opResponse(one))
		}
	}
}

// opResponse unwraps the response to one operation of a transaction.
func opResponse(r *pb.ResponseOp) proto.Message {
	switch r := r.GetResponse().(type) {
	case *pb.ResponseOp_ResponseRange:
		return r.ResponseRange
	case *pb.ResponseOp_ResponsePut:
		return r.ResponsePut
	case *pb.ResponseOp_ResponseDeleteRange:
		return r.ResponseDeleteRange
	case *pb.ResponseOp_ResponseTxn:
		return r.ResponseTxn
	}
	return nil
}

func (p *page) pair(kvs ...*mvccpb.KeyValue) {
	for _, kv := range kvs {
		key, value := string(kv.GetKey()), string(kv.GetValue())
		if p.hex {
			key, value = hexadecimal(key), hexadecimal(value)
		}
		if !p.valueOnly {
			p.line(key)
		}
		p.line(value)
	}
}

// hexadecimal formats each byte of text as \xNN.
func hexadecimal(text string) string {
	var b strings.Builder
	for _, c := range []byte(text) {
		fmt.Fprintf(&b, `\x%02x`, c)
	}
	return b.String()
}

func (p *page) list(names []string) {
	for _, n := range names {
		p.line(n)
	}
}

// membership prints the result of a membership change.
func (p *page) membership(o *api.Op, r proto.Message) {
	member, cluster := api.TraitsOf(o.Body).Members[0], o.Header.ClusterID
	id := uint64(member)
	switch r := r.(type) {
	case *pb.MemberRemoveResponse:
		p.linef("Member %16x removed from cluster %16x", id, cluster)
	case *pb.MemberUpdateResponse:
		p.linef("Member %16x updated in cluster %16x", id, cluster)
	case *pb.MemberPromoteResponse:
		p.linef("Member %16x promoted in cluster %16x", id, cluster)
	case *pb.MemberAddResponse:
		as := " "
		if r.GetMember().GetIsLearner() {
			as = " as learner "
		}
		p.linef("Member %16x added%sto cluster %16x", id, as, cluster)
		p.memberEnv(api.MemberName(member), r)
	}
}

// memberEnv prints the environment variables needed to start a newly added member.
func (p *page) memberEnv(name string, r *pb.MemberAddResponse) {
	var all []string
	for _, m := range r.GetMembers() {
		for _, u := range m.GetPeerURLs() {
			if m.GetID() == r.GetMember().GetID() {
				m = &pb.Member{Name: name}
			}
			all = append(all, m.GetName()+"="+u)
		}
	}
	p.linef("\nETCD_NAME=%q", name)
	p.linef("ETCD_INITIAL_CLUSTER=%q", strings.Join(all, ","))
	p.linef("ETCD_INITIAL_ADVERTISE_PEER_URLS=%q", strings.Join(r.GetMember().GetPeerURLs(), ","))
	p.line(`ETCD_INITIAL_CLUSTER_STATE="existing"`)
}
