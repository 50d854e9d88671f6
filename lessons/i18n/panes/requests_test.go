package panes

import (
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/lessons/i18n"
	"etcdscope/mvcc"
)

// TestEveryQuestionShowsItsKey asks the body of a request, whichever call it is.
func TestEveryQuestionShowsItsKey(t *testing.T) {
	put, del := mvcc.PutOp{Key: []byte("a"), Value: []byte("1")}, mvcc.DeleteOp{Key: []byte("b")}
	for want, body := range map[string]api.Body{
		"c1 put a=1": &api.Put{PutOp: put},
		"c1 del b":   &api.Delete{DeleteOp: del},
		"c1 get a":   &api.Get{RangeOp: mvcc.RangeOp{Key: put.Key}},
		"c1 txn a=1": &api.Txn{TxnRequest: mvcc.TxnRequest{Success: []mvcc.Op{{Put: &put}, {Delete: &del}}}},
		"c1 txn":     &api.Txn{TxnRequest: mvcc.TxnRequest{Success: []mvcc.Op{{Range: &mvcc.RangeOp{Key: put.Key}}}}},
	} {
		o := &api.Op{Request: api.Request{Caller: &api.Caller{}, Body: body}}
		if got := Question(i18n.English, o); got != want {
			t.Errorf("it says %q, want %q", got, want)
		}
	}
}
