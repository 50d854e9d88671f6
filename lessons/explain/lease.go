package explain

import (
	"slices"

	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// Changes is what an entry of a log does to the keys, as its picture shows it: a client's write, or the end of a lease
// that takes a key with it.
func (r *Reader) Changes(v *state.View, log *raft.View, e *raft.Entry) Value {
	if value := r.Written(v, e); !value.IsZero() {
		return value
	}
	end := r.carries(e)
	if !end.ends {
		return Value{}
	}
	var later []string // keys that were written after what is looked at
	for i := e.Index - 1; i > 0 && i+leaseWrites > e.Index; i-- {
		x, _ := log.Entry(i)
		value := r.Written(v, &x)
		switch {
		case value.IsZero() || slices.Contains(later, value.Key) || !r.TookEffect(v, &x):
		case r.carries(&x).lease == end.lease:
			return Value{Key: value.Key, Gone: true}
		default:
			later = append(later, value.Key)
		}
	}
	return Value{}
}

// leaseWrites bounds the entries before the end of a lease among which its newest key is searched.
const leaseWrites = 64

// owner is the client that asked for a lease or renews it; 0: the view has forgotten it.
func (g *Connectivity) owner(lease int64) int {
	for _, o := range g.View.Ops {
		granted := o.Kind() == opcode.ClientLeaseGrant && o.Lease != nil && int64(o.Lease.ID) == lease
		if granted || o.Kind() == opcode.ClientLeaseKeepAlive && int64(o.LeaseID()) == lease {
			return o.Client()
		}
	}
	return 0
}
