package wire

import (
	"errors"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"

	"etcdscope/cluster/api"
)

// TestRoundTrip checks that an external client's request reaches the log unchanged after it has been stored as text.
func TestRoundTrip(t *testing.T) {
	key := []byte("k")
	put := &pb.PutRequest{Key: key, Value: []byte("v"), PrevKv: true}
	del := &pb.DeleteRangeRequest{Key: key, RangeEnd: []byte{0}}
	grant := &pb.LeaseGrantRequest{ID: 5, TTL: 10}
	txn := &pb.TxnRequest{
		Compare: []*pb.Compare{{Key: key, Target: pb.Compare_MOD, TargetUnion: &pb.Compare_ModRevision{ModRevision: 3}}},
		Success: []*pb.RequestOp{{Request: &pb.RequestOp_RequestPut{RequestPut: put}}},
		Failure: []*pb.RequestOp{{Request: &pb.RequestOp_RequestRange{RequestRange: &pb.RangeRequest{Key: key, Limit: 2}}}},
	}
	for _, tt := range []struct {
		call proto.Message
		want *pb.InternalRaftRequest
	}{
		{put, &pb.InternalRaftRequest{Put: put}},
		{del, &pb.InternalRaftRequest{DeleteRange: del}},
		{grant, &pb.InternalRaftRequest{LeaseGrant: grant}},
		{txn, &pb.InternalRaftRequest{Txn: txn}},
	} {
		text, err := FormatCall(tt.call)
		if err != nil {
			t.Fatal(err)
		}
		body, err := ParseCall(text)
		if err != nil {
			t.Fatal(err)
		}
		if got := InternalRequest(&api.Request{Caller: &api.Caller{}, Body: body}, 1, 1); !proto.Equal(got, tt.want) {
			t.Errorf("%s: got %v, want %v", text, got, tt.want)
		}
	}
}

func TestParseRequestErrors(t *testing.T) {
	for _, tt := range []struct {
		call proto.Message
		want error
	}{
		{&pb.DowngradeRequest{}, ErrUnsupportedRequest},
		{&pb.RangeRequest{SortOrder: 9}, errSort},
		{&pb.TxnRequest{Compare: []*pb.Compare{{Result: 9}}}, ErrUnsupportedRequest},
	} {
		if _, err := ParseRequest(tt.call); !errors.Is(err, tt.want) {
			t.Errorf("ParseRequest(%T) = %v, want %v", tt.call, err, tt.want)
		}
	}
}
