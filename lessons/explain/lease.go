package explain

import (
	"slices"

	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// EntryEffect returns the effect of a log entry on the keys: a client's write, or the deletion of a key whose lease the
// entry revokes.
func (r *Reader) EntryEffect(v *state.View, log *raft.View, e *raft.Entry) Value {
	if value := r.WriteOf(v, e); !value.IsZero() {
		return value
	}
	end := r.carries(e)
	if !end.ends {
		return Value{}
	}
	var later []string // keys overwritten after entry i
	for i := e.Index - 1; i > 0 && i+leaseWrites > e.Index; i-- {
		x, _ := log.Entry(i)
		value := r.WriteOf(v, &x)
		switch {
		case value.IsZero() || slices.Contains(later, value.Key) || !r.TookEffect(v, &x):
		case r.carries(&x).lease == end.lease:
			return Value{Key: value.Key, Deleted: true}
		default:
			later = append(later, value.Key)
		}
	}
	return Value{}
}

// leaseWrites is how many log entries before a lease revocation are searched for the last key attached to the lease.
const leaseWrites = 64

// owner returns the client that was granted a lease or keeps it alive, or 0 if the view no longer has that operation.
func (g *Connectivity) owner(lease int64) int {
	for _, o := range g.View.Ops {
		granted := o.Kind() == opcode.ClientLeaseGrant && o.Lease != nil && int64(o.Lease.ID) == lease
		if granted || o.Kind() == opcode.ClientLeaseKeepAlive && int64(o.LeaseID()) == lease {
			return o.Client()
		}
	}
	return 0
}
