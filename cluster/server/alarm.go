package server

import (
	"cmp"
	"fmt"
	"slices"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

// restoreAlarm reads a row of the bucket of alarms.
func (m *Server) restoreAlarm(key, _ []byte) error {
	var row pb.AlarmMember
	if err := proto.Unmarshal(key, &row); err != nil {
		return fmt.Errorf("alarm row %x: %w", key, err)
	}
	m.setAlarm(api.Alarm{Member: raft.ID(row.MemberID), Kind: api.AlarmKind(row.Alarm)})
	return nil
}

// alarmRow is the key under which an alarm is kept; the row has no value.
func alarmRow(a api.Alarm) string {
	row := &pb.AlarmMember{MemberID: uint64(a.Member), Alarm: pb.AlarmType(a.Kind)}
	key, _ := proto.MarshalOptions{Deterministic: true}.Marshal(row) // two numbers: nothing can fail
	return string(key)
}

func (u *upkeep) setAlarm(a api.Alarm) bool {
	if slices.Contains(u.alarms, a) {
		return false
	}
	u.alarms = append(slices.Clip(u.alarms), a)
	slices.SortFunc(u.alarms, func(a, b api.Alarm) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Member, b.Member))
	})
	return true
}

// alarmed says whether an alarm of a kind stands, for whichever member.
func (u *upkeep) alarmed(k api.AlarmKind) bool {
	return slices.ContainsFunc(u.alarms, func(a api.Alarm) bool { return a.Kind == k })
}

// raise applies an alarm, which stands on every member and survives restarts; false: it stood already.
func (m *Server) raise(a api.Alarm) bool {
	if !m.setAlarm(a) {
		return false
	}
	m.store.SetRow(mvcc.BucketAlarm, alarmRow(a), []byte{})
	return true
}

// disarm takes an alarm back; it is false when there was none.
func (m *Server) disarm(a api.Alarm) bool {
	i := slices.Index(m.alarms, a)
	if i < 0 {
		return false
	}
	m.alarms = slices.Delete(slices.Clone(m.alarms), i, i+1)
	m.store.DeleteRow(mvcc.BucketAlarm, alarmRow(a))
	return true
}

// alarm applies a request about alarms. All of them go through the log, also the one that lists them.
func (m *Server) alarm(r *pb.AlarmRequest, e *event.Event) *api.Response {
	out := &api.Response{Rev: m.store.Revision()}
	a := api.Alarm{Member: raft.ID(r.MemberID), Kind: api.AlarmKind(r.Alarm)}
	switch r.Action {
	case pb.AlarmRequest_GET:
		out.Alarms = slices.Clone(m.alarms)
	case pb.AlarmRequest_ACTIVATE:
		if m.raise(a) {
			e.Note = event.Note{Code: event.AlarmRaised, Member: a.Member, N: int64(a.Kind)}
		}
		out.Alarms = []api.Alarm{a}
	case pb.AlarmRequest_DEACTIVATE:
		if m.disarm(a) {
			e.Note = event.Note{Code: event.AlarmDisarmed, Member: a.Member, N: int64(a.Kind)}
			out.Alarms = []api.Alarm{a}
		}
	}
	return out
}
