package apitext

import (
	"fmt"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/mvcc"
	"etcdscope/mvcc/auth"
	"etcdscope/raft"
)

// The column headers for "endpoint status" and "endpoint hashkv".
var (
	statusColumns = []string{
		"ENDPOINT", "DB SIZE", "IN USE", "QUOTA", "LEADER", "LEARNER", "TERM", "INDEX", "APPLIED",
	}
	hashColumns = []string{"ENDPOINT", "HASH", "HASH REVISION"}
)

// endpointText formats one table row on a single line, with each cell preceded by its column header.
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

// Table arranges the results of one command as etcdctl's "-w table" does. The first row holds the column headers. A row
// with only two cells holds an endpoint's error. Table returns nil for commands that have no table format.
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
		if done && b.Method == api.RoleGet {
			return permissionTable(first.Auth.Permissions)
		}
	}
	if rows == nil {
		return nil
	}
	for _, o := range ops {
		rows = append(rows, append([]string{api.MemberName(o.Via)}, endpointRow(o)...))
		if o.Status != nil && len(o.Status.Errors) > 0 { // an extra column would not fit in 80 characters
			rows = append(rows, []string{"", "errors: " + strings.Join(o.Status.Errors, ", ")})
		}
	}
	return rows
}

// endpointRow returns the cells for one endpoint's result, or a single cell with the reason why there is none.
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
