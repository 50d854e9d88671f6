package apitext

import (
	"fmt"
	"math"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

func backupText(b *api.Backup) string {
	return fmt.Sprintf("snapshot of revision %d, %s", b.Revision, Bytes(b.Size))
}

// Summary returns a one-line summary of the operation's result in etcdctl's wording. It returns "" if there is no
// result yet, or nothing to report besides the revision.
func Summary(o *api.Op) string {
	switch {
	case o.Contender != nil:
		return contenderText(o)
	case o.State != api.OpDone && !o.IsStreaming():
		return ""
	case o.Txn != nil:
		return txnText(o.Txn)
	case o.Lease != nil:
		return leaseText(o)
	case o.Backup != nil:
		return backupText(o.Backup)
	case o.Members != nil:
		return membersText(o.Members)
	case o.Status != nil:
		return endpointText(o, statusColumns)
	case o.HashKV != nil:
		return endpointText(o, hashColumns)
	}
	switch b := o.Body.(type) {
	case *api.Get:
		return getText(o, b.Options.KeysOnly)
	case *api.Delete:
		return plural(int(o.Count), "key", "keys") + " deleted"
	case *api.Compact:
		return "compacted revision " + fmt.Sprint(o.Compacted)
	case *api.LeaseList:
		return leasesText(o.Leases)
	case *api.AlarmList, *api.AlarmDisarm:
		return Alarms(o.Alarms)
	case *api.Auth:
		return authText(b, o.Auth)
	case *api.EndpointHealth:
		return api.MemberName(o.Via) + " " + Health(o)
	case *api.Defrag:
		return fmt.Sprintf("Finished defragmenting etcd member[%s]. took %v", api.MemberName(o.Via), o.ReturnTime-o.CallTime)
	}
	return ""
}

// maxShown is the maximum number of keys or watch events in a summary.
const maxShown = 4

// WatchEvents formats the first few events in the style of "etcdctl watch", on one line.
func WatchEvents(events []mvcc.Event) string {
	var out []string
	for i := range events[:min(len(events), maxShown)] {
		if e := &events[i]; e.Delete {
			out = append(out, fmt.Sprintf("DELETE %q", e.KV.Key))
		} else {
			out = append(out, fmt.Sprintf("PUT %q=%q", e.KV.Key, truncateValue(e.KV.Value)))
		}
	}
	if more := len(events) - len(out); more > 0 {
		out = append(out, fmt.Sprintf("%d more", more))
	}
	return strings.Join(out, ", ")
}

// getText summarizes the result of a get with its first few keys and values.
func getText(o *api.Op, keysOnly bool) string {
	switch {
	case o.Count == 0, o.Parent != 0 && len(o.KVs) == 0:
		return "no such key"
	case len(o.KVs) == 0:
		return plural(int(o.Count), "key", "keys")
	case keysOnly:
		return plural(int(o.Count), "key", "keys") + ": " + keyList(o.KVs)
	case len(o.KVs) > maxShown:
		return pairs(o.KVs[:maxShown]) + fmt.Sprintf(" and %d more", len(o.KVs)-maxShown)
	}
	return pairs(o.KVs)
}

// LeaseID formats a lease ID as etcdctl does, with 16 hexadecimal digits.
func LeaseID[T ~int64](id T) string { return fmt.Sprintf("%016x", uint64(id)) }

func leaseText(o *api.Op) string {
	l := o.Lease
	id := LeaseID(l.ID)
	switch b := o.Body.(type) {
	case *api.LeaseGrant:
		return fmt.Sprintf("lease %s granted with TTL(%ds)", id, l.TTL)
	case *api.LeaseRevoke:
		return fmt.Sprintf("lease %s revoked", id)
	case *api.LeaseKeepAlive:
		if l.TTL > 0 {
			return fmt.Sprintf("lease %s keepalived with TTL(%d)", id, l.TTL)
		}
		return fmt.Sprintf("lease %s expired or revoked.", id)
	case *api.LeaseTimeToLive:
		if l.TTL >= 0 && b.Keys {
			return fmt.Sprintf("%s, attached keys(%v)", remainingText(o, id), l.Keys)
		}
	}
	return remainingText(o, id)
}

// remainingText formats the remaining TTL of a lease.
func remainingText(o *api.Op, id string) string {
	if o.Lease.TTL < 0 {
		return fmt.Sprintf("lease %s already expired", id)
	}
	return fmt.Sprintf("lease %s granted with TTL(%ds), remaining(%ds)", id, o.Lease.GrantedTTL, o.Lease.TTL)
}

func leasesText[T ~int64](ids []T) string {
	out := []string{fmt.Sprintf("found %d leases", len(ids))}
	for _, id := range ids {
		out = append(out, LeaseID(id))
	}
	return strings.Join(out, " ")
}

// Alarms formats alarms as "etcdctl alarm list" does, on one line.
func Alarms(alarms []api.Alarm) string {
	var out []string
	for _, a := range alarms {
		out = append(out, fmt.Sprintf("memberID:%d alarm:%v", uint64(a.Member), a.Kind))
	}
	return strings.Join(out, ", ")
}

// membersText formats the name, status, peer URLs and role of each member.
func membersText(members []mvcc.Member) string {
	out := make([]string, len(members))
	for i, m := range members {
		state, role := "started", "voter"
		if m.Name == "" {
			state = "unstarted"
		}
		if m.IsLearner {
			role = "learner"
		}
		out[i] = fmt.Sprintf("%s %s %s %s", api.MemberName(raft.ID(m.ID)), state, strings.Join(m.PeerURLs, " "), role)
	}
	return strings.Join(out, ", ")
}

// Bytes formats a size in SI units as etcdctl does, such as "20 kB" or "2.1 GB". A negative size is "none".
func Bytes(n int64) string {
	if n < 0 {
		return "none"
	}
	unit, value := 0, float64(n)
	for value >= 1000 && unit < 3 {
		unit, value = unit+1, value/1000
	}
	value = math.Floor(value*10+0.5) / 10
	format := "%.0f %s"
	if value < 10 && unit > 0 {
		format = "%.1f %s"
	}
	return fmt.Sprintf(format, value, [...]string{"B", "kB", "MB", "GB"}[unit])
}

// txnText summarizes the result of a transaction.
func txnText(r *mvcc.TxnResult) string {
	out := []string{"FAILURE"}
	if r.Succeeded {
		out[0] = "SUCCESS"
	}
	for i := range r.Results {
		switch one := &r.Results[i]; {
		case one.Put != nil:
			out = append(out, "OK")
		case one.Delete != nil:
			out = append(out, fmt.Sprint(one.Delete.Deleted))
		case one.Range != nil:
			out = append(out, pairs(one.Range.KVs))
		case one.Txn != nil:
			out = append(out, "("+txnText(one.Txn)+")")
		}
	}
	return strings.Join(out, ", ")
}

// truncateValue shortens a long value for display.
func truncateValue(value []byte) []byte {
	const limit = 60
	if len(value) <= limit {
		return value
	}
	return append(value[:limit:limit], "..."...)
}

func pairs(kvs []mvcc.KeyValue) string {
	out := make([]string, len(kvs))
	for i := range kvs {
		out[i] = fmt.Sprintf("%q=%q", kvs[i].Key, truncateValue(kvs[i].Value))
	}
	return "[" + strings.Join(out, " ") + "]"
}

// keyList formats the first few keys without their values.
func keyList(kvs []mvcc.KeyValue) string {
	out := make([]string, min(len(kvs), maxShown))
	for i := range out {
		out[i] = fmt.Sprintf("%q", kvs[i].Key)
	}
	return strings.Join(out, ", ")
}

func plural(n int, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return fmt.Sprintf("%d %s", n, many)
}

// contenderText summarizes the state, key and fencing token of a contender.
func contenderText(o *api.Op) string {
	l := o.Contender
	text := fmt.Sprintf("%v, %s", l.State, plural(l.Requests, "request", "requests"))
	switch {
	case o.Kind() == opcode.ClientObserve && l.Predecessor == "":
		return text + ", nobody leads"
	case o.Kind() == opcode.ClientObserve:
		return fmt.Sprintf("%s %q of %s", text, l.Value, l.Predecessor)
	case l.Key != "":
		text += ", key " + l.Key
	}
	if l.Token != 0 {
		text += fmt.Sprintf(", token %d", l.Token)
	}
	if l.Predecessor != "" {
		text += ", behind " + l.Predecessor
	}
	return text
}
