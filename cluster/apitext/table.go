package apitext

import (
	"fmt"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/mvcc"
	"etcdscope/mvcc/auth"
	"etcdscope/raft"
)

// What members say of themselves.
var (
	statusColumns = []string{
		"ENDPOINT", "DB SIZE", "IN USE", "QUOTA", "LEADER", "LEARNER", "TERM", "INDEX", "APPLIED",
	}
	hashColumns = []string{"ENDPOINT", "HASH", "HASH REVISION"}
)

// endpointText is one row on one line, every cell behind the name of its column.
func endpointText(o *api.Op, columns []string) string {
	cells := append([]string{api.MemberName(o.Via)}, endpointRow(o)...)
	for i := range cells {
		cells[i] = columns[i] + " " + cells[i]
	}
	if o.Status != nil && len(o.Status.Errors) > 0 {
		cells = append(cells, "ERRORS "+strings.Join(o.Status.Errors, ", "))
	}
	return strings.Join(cells, ", ")
}

// Table joins the answers to one command as etcdctl's -w table does: the first row names the columns, and a row
// of two cells says what an endpoint answered instead, or the errors that it knows of. It is nil where the words of the
// answer say it all.
func Table(ops []*api.Op) [][]string {
	if len(ops) == 0 {
		return nil
	}
	var rows [][]string
	switch first, done := ops[0], ops[0].State == api.OpDone; b := first.Body.(type) {
	case *api.EndpointStatus:
		rows = [][]string{statusColumns}
	case *api.EndpointHashKV:
		rows = [][]string{hashColumns}
	case *api.MemberList:
		if done {
			return memberTable(first.Members)
		}
	case *api.Auth:
		if done && b.Verb == api.RoleGet {
			return permissionTable(first.Auth.Permissions)
		}
	}
	if rows == nil {
		return nil
	}
	for _, o := range ops {
		rows = append(rows, append([]string{api.MemberName(o.Via)}, endpointRow(o)...))
		if o.Status != nil && len(o.Status.Errors) > 0 { // a column of its own would not fit into 80
			rows = append(rows, []string{"", "errors: " + strings.Join(o.Status.Errors, ", ")})
		}
	}
	return rows
}

// endpointRow is what one member said of itself, or why it did not.
func endpointRow(o *api.Op) []string {
	switch {
	case o.State == api.OpPending:
		return []string{"(no answer yet)"}
	case o.Status != nil:
		s := o.Status
		return []string{
			Bytes(
				s.Size,
			),
			Bytes(s.SizeInUse),
			Bytes(s.Quota),
			fmt.Sprint(s.Leader == s.ID),
			fmt.Sprint(s.Learner),
			fmt.Sprint(s.Term),
			fmt.Sprint(s.Commit),
			fmt.Sprint(s.Applied),
		}
	case o.HashKV != nil:
		return []string{fmt.Sprint(o.HashKV.Hash), fmt.Sprint(o.HashKV.Revision)}
	}
	return []string{o.Err}
}

func permissionTable(list []auth.Permission) [][]string {
	rows := [][]string{{"ACCESS", "KEYS"}}
	for i := range list {
		rows = append(rows, []string{list[i].Access.String(), rangeText(&list[i])})
	}
	return rows
}

func memberTable(members []mvcc.Member) [][]string {
	rows := [][]string{{"ID", "STATUS", "PEER ADDRS", "IS LEARNER"}}
	for i := range members {
		m := &members[i]
		state := "started"
		if m.Name == "" {
			state = "unstarted"
		}
		rows = append(rows, []string{
			api.MemberName(raft.ID(m.ID)), state, strings.Join(m.PeerURLs, ","), fmt.Sprint(m.IsLearner),
		})
	}
	return rows
}
