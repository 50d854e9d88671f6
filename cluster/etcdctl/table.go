package etcdctl

import (
	"fmt"
	"strings"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"github.com/clipperhouse/displaywidth"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apitext"
)

// Columns of etcdctl's tables.
var (
	memberColumns = []string{"ID", "STATUS", "NAME", "PEER ADDRS", "CLIENT ADDRS", "IS LEARNER"}
	statusColumns = []string{
		"ENDPOINT", "ID", "VERSION", "STORAGE VERSION", "DB SIZE", "IN USE", "PERCENTAGE NOT IN USE", "QUOTA", "IS LEADER",
		"IS LEARNER", "RAFT TERM", "RAFT INDEX", "RAFT APPLIED INDEX", "ERRORS", "DOWNGRADE TARGET VERSION",
		"DOWNGRADE ENABLED",
	}
	hashColumns = []string{"ENDPOINT", "HASH", "HASH REVISION"}
)

// endpoints prints the output of "endpoint status" or "endpoint hashkv".
func (p *page) endpoints(form string, ops []*api.Op) {
	columns := statusColumns
	rows := make([][]string, len(ops))
	for i, o := range ops {
		switch r := Response(o).(type) {
		case *pb.StatusResponse:
			rows[i] = append([]string{endpoint(o)}, statusRow(r)...)
		case *pb.HashKVResponse:
			columns = hashColumns
			rows[i] = []string{endpoint(o), fmt.Sprint(r.GetHash()), fmt.Sprint(r.GetHashRevision())}
		}
	}
	switch form {
	case "json":
		p.marshal(endpointsJSON(ops))
	case "fields":
		for _, o := range ops {
			p.endpointFields(o)
		}
	case "table":
		p.table(columns, rows)
	default:
		for _, row := range rows {
			p.line(strings.Join(row, ", "))
		}
	}
}

func statusRow(r *pb.StatusResponse) []string {
	return []string{
		fmt.Sprintf("%x", r.GetHeader().GetMemberId()), r.GetVersion(), r.GetStorageVersion(),
		apitext.Bytes(r.GetDbSize()), apitext.Bytes(r.GetDbSizeInUse()),
		fmt.Sprintf("%d%%", 100-r.GetDbSizeInUse()*100/r.GetDbSize()), apitext.Bytes(r.GetDbSizeQuota()),
		fmt.Sprint(r.GetLeader() == r.GetHeader().GetMemberId()), fmt.Sprint(r.GetIsLearner()),
		fmt.Sprint(r.GetRaftTerm()), fmt.Sprint(r.GetRaftIndex()), fmt.Sprint(r.GetRaftAppliedIndex()),
		strings.Join(r.GetErrors(), ", "), r.GetDowngradeInfo().GetTargetVersion(),
		fmt.Sprint(r.GetDowngradeInfo().GetEnabled()),
	}
}

func (p *page) endpointFields(o *api.Op) {
	switch r := Response(o).(type) {
	case *pb.StatusResponse:
		p.header(r.GetHeader())
		p.field("Version", r.GetVersion())
		p.field("StorageVersion", r.GetStorageVersion())
		p.field("DBSize", r.GetDbSize())
		p.field("DBSizeInUse", r.GetDbSizeInUse())
		p.field("DBSizeQuota", r.GetDbSizeQuota())
		p.field("Leader", r.GetLeader())
		p.field("IsLearner", r.GetIsLearner())
		p.field("RaftIndex", r.GetRaftIndex())
		p.field("RaftAppliedIndex", r.GetRaftAppliedIndex())
		p.field("Errors", r.GetErrors())
		p.field("Endpoint", endpoint(o))
		p.field("DowngradeTargetVersion", r.GetDowngradeInfo().GetTargetVersion())
		p.field("DowngradeEnabled", r.GetDowngradeInfo().GetEnabled())
	case *pb.HashKVResponse:
		p.header(r.GetHeader())
		p.field("Endpoint", endpoint(o))
		p.field("Hash", r.GetHash())
		p.field("HashRevision", r.GetHashRevision())
	}
	p.line()
}

func memberRows(r *pb.MemberListResponse) [][]string {
	rows := make([][]string, len(r.GetMembers()))
	for i, m := range r.GetMembers() {
		state := "started"
		if m.GetName() == "" {
			state = "unstarted"
		}
		rows[i] = []string{
			fmt.Sprintf("%x", m.GetID()), state, m.GetName(), strings.Join(m.GetPeerURLs(), ","),
			strings.Join(m.GetClientURLs(), ","), fmt.Sprint(m.GetIsLearner()),
		}
	}
	return rows
}

// table prints a bordered table with centered headings and right-aligned cells.
func (p *page) table(columns []string, rows [][]string) {
	widths := make([]int, len(columns))
	for i := range columns {
		widths[i] = displaywidth.String(columns[i])
		for _, row := range rows {
			widths[i] = max(widths[i], displaywidth.String(row[i]))
		}
	}
	rule := func(left, between, right string) {
		for i, w := range widths {
			p.WriteString(left + strings.Repeat("─", w+2))
			left = between
			if i == len(widths)-1 {
				p.line(right)
			}
		}
	}
	cells := func(row []string, share int) { // the left padding is the total padding divided by share
		for i, w := range widths {
			free := w - displaywidth.String(row[i])
			left := free / share
			p.WriteString("│ " + strings.Repeat(" ", left) + row[i] + strings.Repeat(" ", free-left) + " ")
		}
		p.line("│")
	}
	rule("┌", "┬", "┐")
	cells(columns, 2)
	rule("├", "┼", "┤")
	for _, row := range rows {
		cells(row, 1)
	}
	rule("└", "┴", "┘")
}
