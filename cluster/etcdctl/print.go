package etcdctl

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/apitext"
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc"
	"etcdscope/mvcc/lease"
)

// Formats lists the values of --write-out, sorted.
var Formats = []string{"fields", "json", "simple", "table"}

// page accumulates output.
type page struct {
	strings.Builder
	hex       bool // print keys and values in hexadecimal
	valueOnly bool // omit keys
}

func (p *page) line(words ...any) { p.WriteString(fmt.Sprintln(words...)) }

func (p *page) linef(format string, args ...any) { p.line(fmt.Sprintf(format, args...)) }

// Text returns etcdctl's output for one command. ops holds the command's operation, or one operation per endpoint, and
// must not be empty.
func Text(ops []*api.Op) string {
	p := &page{}
	form := ops[0].Caller.WriteOut
	switch b := ops[0].Body.(type) {
	case *api.Get:
		if b.Options.CountOnly && form != "fields" {
			return "Error: --count-only is only for `--write-out=fields`\n"
		}
	case *api.LeaseKeepAlive:
		if l := ops[0].Lease; b.Once && l != nil && l.TTL <= 0 {
			return "Error: " + lease.ErrNotFound.Error() + "\n"
		}
	case *api.EndpointHealth:
		p.health(form, ops)
		return p.String()
	}
	var succeeded []*api.Op
	for _, o := range ops {
		switch {
		case o.State == api.OpDone, o.State == api.OpPending: // streams print what has arrived so far
			succeeded = append(succeeded, o)
		case o.AuthFailed(): // etcdctl does not try the other endpoints
			return ErrorLine(o)
		}
		if o.Kind() == opcode.ClientDefrag || !slices.Contains(succeeded, o) {
			p.outcome(o)
		}
	}
	if len(succeeded) > 0 {
		p.responses(succeeded)
	}
	if last := ops[len(ops)-1]; last.Kind() == opcode.ClientEndpointHashKV && len(succeeded) < len(ops) {
		p.WriteString(ErrorLine(lastFailed(ops)))
	}
	return p.String()
}

func lastFailed(ops []*api.Op) *api.Op {
	for _, o := range slices.Backward(ops) {
		if o.Err != "" {
			return o
		}
	}
	return ops[0]
}

// took formats how long etcdctl waited for a response. Its default command timeout is 5 s.
func took(o *api.Op) string {
	if apitext.EtcdctlError(o) == apierr.ErrDeadlineExceeded {
		return "5.0s"
	}
	return fmt.Sprint(o.ReturnTime - o.CallTime)
}

// outcome prints the error of a failed operation, or the per-member result of a defragmentation.
func (p *page) outcome(o *api.Op) {
	why := apitext.EtcdctlError(o)
	switch b := o.Body.(type) {
	case *api.EndpointStatus:
		p.linef("Failed to get the status of endpoint %s (%s)", endpoint(o), why)
		return
	case *api.EndpointHashKV:
		p.linef("Failed to get the hash of endpoint %s (%s)", endpoint(o), why)
		return
	case *api.Defrag:
		if o.State == api.OpDone {
			p.line(strings.Replace(apitext.Summary(o), "member["+api.MemberName(o.Via)+"]", "member["+endpoint(o)+"]", 1))
			return
		}
		p.linef("Failed to defragment etcd member[%s]. took %s. (%s)", endpoint(o), took(o), why)
		return
	case *api.LeaseKeepAlive:
		if !b.Once {
			p.linef("lease %s expired or revoked.", apitext.LeaseID(b.ID))
			return
		}
	}
	p.WriteString(ErrorLine(o))
}

// responses prints the successful responses to a command.
func (p *page) responses(succeeded []*api.Op) {
	first := succeeded[0]
	p.hex = first.Caller.Hex
	switch b := first.Body.(type) {
	case *api.SnapshotSave:
		p.linef("Snapshot saved at %s\nServer version %s", b.File, mvcc.StorageVersion)
		return
	case *api.Compact: // the same line in every format
		p.line(apitext.Summary(first))
		return
	case *api.Defrag: // already printed by outcome
		return
	case *api.EndpointStatus, *api.EndpointHashKV:
		p.endpoints(first.Caller.WriteOut, succeeded)
		return
	case *api.Get:
		p.valueOnly = b.ValueOnly
	case *api.Auth:
		if b.Detail {
			p.details(first, b.User)
			return
		}
	}
	p.response(first, Response(first))
}

// ErrorLine returns the final line that etcdctl prints for a failed operation.
func ErrorLine(o *api.Op) string { return "Error: " + apitext.EtcdctlError(o) + "\n" }

// response prints the response to one operation in the requested format.
func (p *page) response(o *api.Op, r proto.Message) {
	switch form := o.Caller.WriteOut; {
	case r == nil:
		p.line(cmp.Or(apitext.Summary(o), "OK"))
	case form == "json":
		p.json(r)
	case form == "fields" && hasFields(r):
		p.fields(r)
	case form == "simple":
		p.simple(o, r)
	default:
		list, ok := r.(*pb.MemberListResponse)
		if !ok || form != "table" {
			p.linef("Error: %s not supported as output format", form)
			return
		}
		p.table(memberColumns, memberRows(list))
	}
}

// endpoint returns the host:port of the member that served o.
func endpoint(o *api.Op) string {
	return strings.TrimPrefix(api.ClientURL(uint64(o.Via)), "http://")
}
