package pane

import (
	"strings"
	"testing"

	"go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/membershippb"
	"google.golang.org/protobuf/proto"

	"etcdscope/cluster/transport"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/theme"
	"etcdscope/watch"
)

func TestPayload(t *testing.T) {
	type request = etcdserverpb.InternalRaftRequest
	for _, c := range []struct {
		entry raft.Entry
		req   *request
		want  string
	}{
		{raft.Entry{}, nil, "no-op"},
		{raft.Entry{Type: raft.EntryConfChange, Data: []byte{1}}, nil, "conf"},
		{raft.Entry{Data: []byte{0xff, 0xff}}, nil, "2 bytes"},
		{raft.Entry{}, &request{Put: &etcdserverpb.PutRequest{Key: []byte("x"), Value: []byte("9")}}, "x=9"},
		{
			raft.Entry{},
			&request{Put: &etcdserverpb.PutRequest{Key: []byte("a/long/key"), Value: []byte("\x1b[2J")}},
			`a/lon…=\x1b[…`,
		},
		{raft.Entry{}, &request{DeleteRange: &etcdserverpb.DeleteRangeRequest{Key: []byte("x")}}, "del x"},
		{
			raft.Entry{},
			&request{DeleteRange: &etcdserverpb.DeleteRangeRequest{Key: []byte("x"), RangeEnd: []byte("y")}}, "del x..",
		},
		{raft.Entry{}, &request{Txn: &etcdserverpb.TxnRequest{}}, "txn"},
		{raft.Entry{}, &request{Compaction: &etcdserverpb.CompactionRequest{Revision: 7}}, "compact 7"},
		{raft.Entry{}, &request{LeaseGrant: &etcdserverpb.LeaseGrantRequest{}}, "lease grant"},
		{raft.Entry{}, &request{LeaseRevoke: &etcdserverpb.LeaseRevokeRequest{}}, "lease revoke"},
		{raft.Entry{}, &request{LeaseCheckpoint: &etcdserverpb.LeaseCheckpointRequest{}}, "lease checkpoint"},
		{
			raft.Entry{}, &request{Alarm: &etcdserverpb.AlarmRequest{
				Action: etcdserverpb.AlarmRequest_ACTIVATE, Alarm: etcdserverpb.AlarmType_NOSPACE,
			}}, "alarm activate NOSPACE",
		},
		{raft.Entry{}, &request{AuthEnable: &etcdserverpb.AuthEnableRequest{}}, "auth enable"},
		{
			raft.Entry{},
			&request{AuthUserAdd: &etcdserverpb.AuthUserAddRequest{Name: "a\x1b", Password: "secret"}}, `user add a\x1b`,
		},
		{raft.Entry{}, &request{DowngradeInfoSet: &membershippb.DowngradeInfoSetRequest{}}, "request"},
		{
			conf(raft.ConfChange{V1: true, Changes: []raft.ConfChangeSingle{
				{Type: raft.ConfChangeAddLearnerNode, Node: 4},
			}}), nil, "learner n4",
		},
		{
			conf(raft.ConfChange{Changes: []raft.ConfChangeSingle{
				{Type: raft.ConfChangeAddNode, Node: 4}, {Type: raft.ConfChangeRemoveNode, Node: 1},
			}}), nil, "add n4, remove n1",
		},
		{conf(raft.ConfChange{}), nil, "leave joint"},
	} {
		if c.req != nil {
			var err error
			if c.entry.Data, err = proto.Marshal(c.req); err != nil {
				t.Fatal(err)
			}
		}
		if got := payload(&c.entry, 6, "…"); got != c.want {
			t.Errorf("payload is %q, want %q", got, c.want)
		}
	}
}

// TestLabels writes every type of message in its three details.
func TestLabels(t *testing.T) {
	entry := raft.Entry{Term: 2, Index: 7}
	for _, c := range []struct {
		m    raft.Message
		copy bool
		want string
	}{
		{raft.Message{Type: raft.MsgProp, Entries: []raft.Entry{entry}}, false, "n3▸no-op"},
		{raft.Message{Type: raft.MsgApp, Entries: []raft.Entry{entry}}, true, "n3▸no-op ×2"},
		{raft.Message{Type: raft.MsgApp, Entries: []raft.Entry{entry, {Index: 8}}}, false, "n3▸no-op +1"},
		{raft.Message{Type: raft.MsgApp, Commit: 6}, false, "n3▸committed 6"},
		{raft.Message{Type: raft.MsgAppResp, Index: 6}, false, "n3◂got 6"},
		{raft.Message{Type: raft.MsgAppResp, Index: 6, Reject: true}, false, "n3◂no 6"},
		{raft.Message{Type: raft.MsgVote, Term: 4}, false, "n3▸vote?"},
		{raft.Message{Type: raft.MsgVoteResp}, false, "n3◂yes"},
		{raft.Message{Type: raft.MsgVoteResp, Reject: true}, false, "n3◂no"},
		{raft.Message{Type: raft.MsgPreVote, Term: 4}, false, "n3▸could I win?"},
		{raft.Message{Type: raft.MsgPreVoteResp}, false, "n3◂yes"},
		{raft.Message{Type: raft.MsgHeartbeat, Commit: 6}, false, "n3▸I lead"},
		{raft.Message{Type: raft.MsgHeartbeatResp}, false, "n3◂I hear you"},
		{raft.Message{Type: raft.MsgSnap}, false, "n3▸all data"},
		{raft.Message{Type: raft.MsgReadIndex}, false, "n3▸may I read?"},
		{raft.Message{Type: raft.MsgReadIndexResp, Index: 9}, false, "n3◂read from 9"},
		{raft.Message{Type: raft.MsgTimeoutNow}, false, "n3▸lead now"},
	} {
		g := theme.Unicode()
		c.m.From = 3
		arrow := []rune(c.want)[2]
		want := [details]string{c.want, strings.TrimPrefix(c.want, "n3"), string(arrow)}
		for d := full; d < details; d++ {
			got := string(appendLabel(nil, &transport.Message{Message: c.m, Duplicate: c.copy}, d, &g, i18n.English))
			if got != want[d] {
				t.Errorf("type %d in detail %d is %q, want %q", c.m.Type, d, got, want[d])
			}
		}
	}
}

func TestWatcherRanges(t *testing.T) {
	for _, c := range []struct {
		key, end string
		noEnd    bool
		want     string
	}{
		{"a", "", true, "a"},
		{"a", "", false, "from a"},
		{"ab", "ac", false, "prefix ab"},
		{"a\xff", "b", false, `prefix a\xff`},
		{"a", "c", false, "[a, c)"},
	} {
		w := &watch.Watcher{Key: []byte(c.key), End: []byte(c.end)}
		if c.noEnd {
			w.End = nil
		}
		if got := string(appendRange(nil, i18n.English, w, "…")); got != c.want {
			t.Errorf("the range %q to %q is written %q, want %q", c.key, c.end, got, c.want)
		}
	}
}

// conf is the entry of a configuration change.
func conf(c raft.ConfChange) raft.Entry {
	var e raft.Entry
	e.Type, e.Data = c.Encode()
	return e
}
