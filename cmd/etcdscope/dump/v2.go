package dump

import (
	"google.golang.org/protobuf/encoding/protowire"

	"etcdscope/raft/raftpb"
)

// v2Request is an etcd v2 request. Up to etcd 3.5, members propose some at startup to publish their attributes and the
// cluster version. They do not affect v3 keys.
type v2Request struct {
	Method string `json:"method"`
	Path   string `json:"path,omitempty"`
	Val    string `json:"val,omitempty"`
}

// v2Methods holds the method names by which a v2 request is recognized. In a v3 request the same protobuf field holds a
// nested message, whose encoding never equals one of these names.
var v2Methods = map[string]bool{"DELETE": true, "POST": true, "PUT": true, "QGET": true, "SYNC": true}

func decodeV2(data []byte) (r v2Request, ok bool) {
	err := raftpb.EachField(data, func(num protowire.Number, _ uint64, p []byte) error {
		switch num {
		case 2:
			r.Method = string(p)
		case 3:
			r.Path = string(p)
		case 4:
			r.Val = string(p)
		}
		return nil
	})
	return r, err == nil && v2Methods[r.Method]
}

// text formats the request with its v2 method name.
func (r v2Request) text() string {
	out := "etcd 2: " + r.Method
	if r.Path != "" {
		out += " " + quote([]byte(r.Path))
	}
	if r.Val != "" {
		out += " " + quote([]byte(r.Val))
	}
	return out
}
