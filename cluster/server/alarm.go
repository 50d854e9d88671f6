package server

import (
	"cmp"
	"fmt"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"

	"etcdscope/cluster/api"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// alarmStore is the set of active alarms, ordered by kind and then by member. It is copy-on-write.
type alarmStore []api.Alarm

// has reports whether an alarm of the given kind is active for any member.
func (s alarmStore) has(kind api.AlarmKind) bool {
	return slices.ContainsFunc(s, func(a api.Alarm) bool { return a.Kind == kind })
}

// activate adds an alarm and writes it to kv. It returns false if the alarm was already active.
func (s *alarmStore) activate(a api.Alarm, kv *mvcc.Store) bool {
	if !s.insert(a) {
		return false
	}
	kv.SetRow(mvcc.BucketAlarm, alarmKey(a), []byte{})
	return true
}

// deactivate removes an alarm and deletes it from kv. It returns false if the alarm was not active.
func (s *alarmStore) deactivate(a api.Alarm, kv *mvcc.Store) bool {
	i := slices.Index(*s, a)
	if i < 0 {
		return false
	}
	*s = slices.Delete(slices.Clone(*s), i, i+1)
	kv.DeleteRow(mvcc.BucketAlarm, alarmKey(a))
	return true
}

// restore adds the alarms that are stored in kv.
func (s *alarmStore) restore(kv *mvcc.Store) error {
	return kv.Rows(mvcc.BucketAlarm, func(key, _ []byte) error {
		var m pb.AlarmMember
		if err := proto.Unmarshal(key, &m); err != nil {
			return fmt.Errorf("alarm row %x: %w", key, err)
		}
		s.insert(api.Alarm{Member: raft.ID(m.MemberID), Kind: api.AlarmKind(m.Alarm)})
		return nil
	})
}

func (s *alarmStore) insert(a api.Alarm) bool {
	if slices.Contains(*s, a) {
		return false
	}
	*s = append(slices.Clip(*s), a)
	slices.SortFunc(*s, func(a, b api.Alarm) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Member, b.Member))
	})
	return true
}

// alarmKey returns the backend key of an alarm. The value is empty.
func alarmKey(a api.Alarm) string {
	m := &pb.AlarmMember{MemberID: uint64(a.Member), Alarm: pb.AlarmType(a.Kind)}
	key, _ := proto.MarshalOptions{Deterministic: true}.Marshal(m) // marshaling two integers cannot fail
	return string(key)
}
