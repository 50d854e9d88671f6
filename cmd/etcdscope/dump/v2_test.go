package dump

import (
	"testing"

	"etcdscope/raft"
)

// TestV2Sync checks that SYNC, which an etcd 3.5 leader still proposes, is not decoded as a put of an empty key.
func TestV2Sync(t *testing.T) {
	data := append([]byte{8, 5, 18, 4}, "SYNC"...)
	data = append(data, 26, 0, 34, 0, 40, 0, 120, 7)
	e := raft.Entry{Term: 2, Index: 9, Data: data}
	if got := entryText(&e); got != "etcd 2: SYNC" {
		t.Errorf("got %q", got)
	}
	if got := string(requestJSON(&e)); got != `{"etcd2":{"method":"SYNC"}}` {
		t.Errorf("got %s", got)
	}
	for _, put := range []string{"\x22\x06\x0a\x01a\x12\x01b", "\x12\x02\x08\x05\x22\x06\x0a\x01a\x12\x01b"} {
		if _, ok := decodeV2([]byte(put)); ok {
			t.Errorf("%q is taken for a request of etcd 2", put)
		}
	}
}
