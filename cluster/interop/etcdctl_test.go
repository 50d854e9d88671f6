package interop

import (
	"fmt"
	"io"
	"os"
	"reflect"
	"strings"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/etcdctl/v3/ctlv3/command"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apitext"
	"etcdscope/cluster/config"
	"etcdscope/cluster/etcdctl"
	"etcdscope/cluster/opcode"
)

// printedRequests lists requests of every kind whose responses etcdctl prints.
var printedRequests = []string{
	"put x 0", "put x 1 --prev-kv --hex", `put "a b" "1\n2"`, "get x", "get x --rev 2", "get x --hex",
	`get "" --prefix --limit 1`, "get none",
	"txn if mod(x) = 3 then put x 2 --prev-kv; get x; del y else get x", "txn then (txn then put z 1); del z --prev-kv",
	"txn if version(x) = 99 then get x", "del x --prev-kv", "put x 3",
	"lease grant 60 --tag l", "put k v --lease l", "lease timetolive l --keys", "lease timetolive l", "lease list",
	"lease keep-alive l --once", "lease revoke l", "lease timetolive l",
	"member list", "endpoint status", "endpoint health", "endpoint hashkv", "alarm list",
	"user add ann:pw", "role add r", "role grant-permission r read a", "role grant-permission r write b --prefix",
	"role grant-permission r readwrite c --from-key", "role grant-permission r readwrite d e", "role get r",
	"user grant-role ann r", "user get ann", "user list", "role list", "user passwd ann:other",
	"role revoke-permission r a", "role revoke-permission r b --prefix", "role revoke-permission r c --from-key",
	"user revoke-role ann r", "role delete r", "user delete ann", "user add root:pw", "user grant-role root root",
	"role add root", "role get root", "auth status",
	"member add n4 --learner", "member update n4 --peer-urls http://10.0.0.4:2381", "member remove n4",
	"flag quota-backend-bytes 1", "put full 1", "endpoint status", "alarm list", "alarm disarm",
}

// TestEtcdctlPrints compares our output with that of etcdctl's printer for the same responses.
func TestEtcdctlPrints(t *testing.T) {
	r := begin(t, config.Config{Seed: 1, Nodes: 3})
	r.awaitLeader()
	r.do("watch x --prev-kv --tag w")
	for _, line := range printedRequests {
		r.do(line, "run 300ms")
	}
	printed := map[string]int{}
	for _, o := range r.View().Ops {
		if o.State == api.OpFailed {
			continue
		}
		for _, form := range etcdctl.Formats {
			by, op := *o.Caller, *o
			by.WriteOut, op.Caller = form, &by
			ours, _, _ := strings.Cut(etcdctl.Text([]*api.Op{&op}), "\nETCD_NAME") // printed by member add itself
			if strings.HasSuffix(ours, "not supported as output format\n") {
				continue // etcdctl's printer would exit the process
			}
			if theirs, ok := printedByEtcdctl(t, &op, form); ok {
				sameText(t, form+" of "+o.Kind().Name(), ours, theirs)
				printed[form]++
			}
		}
	}
	for form, least := range map[string]int{"simple": 40, "json": 50, "fields": 40, "table": 6} {
		if printed[form] < least {
			t.Errorf("%d responses were printed as %s, want %d", printed[form], form, least)
		}
	}
}

// methods maps response types to the methods of etcdctl's printer.
var methods = map[reflect.Type]string{
	reflect.TypeFor[*pb.PutResponse](): "Put", reflect.TypeFor[*pb.RangeResponse](): "Get",
	reflect.TypeFor[*pb.DeleteRangeResponse](): "Del", reflect.TypeFor[*pb.TxnResponse](): "Txn",
	reflect.TypeFor[*pb.WatchResponse](): "Watch", reflect.TypeFor[*pb.LeaseGrantResponse](): "Grant",
	reflect.TypeFor[*pb.LeaseRevokeResponse](): "Revoke", reflect.TypeFor[*pb.LeaseKeepAliveResponse](): "KeepAlive",
	reflect.TypeFor[*pb.LeaseTimeToLiveResponse](): "TimeToLive", reflect.TypeFor[*pb.LeaseLeasesResponse](): "Leases",
	reflect.TypeFor[*pb.StatusResponse](): "EndpointStatus", reflect.TypeFor[*pb.HashKVResponse](): "EndpointHashKV",
	reflect.TypeFor[*pb.AlarmResponse]():                  "Alarm",
	reflect.TypeFor[*pb.AuthUserChangePasswordResponse](): "UserChangePassword",
}

// method returns the printer method for a response. Unlisted ones are named after the message.
func method(r any) string {
	if name := methods[reflect.TypeOf(r)]; name != "" {
		return name
	}
	name := strings.TrimSuffix(reflect.TypeOf(r).Elem().Name(), "Response")
	return strings.TrimPrefix(strings.Replace(name, "AuthStatus", "AuthAuthStatus", 1), "Auth")
}

// printedByEtcdctl returns etcdctl's output for a response, or false if the command does not use the printer.
func printedByEtcdctl(t *testing.T, o *api.Op, form string) (string, bool) {
	t.Helper()
	switch o.Kind() {
	case opcode.ClientCompact, opcode.ClientDefrag, opcode.ClientSnapshot:
		return "", false
	}
	old := os.Stdout
	read, write, err := os.Pipe()
	check(t, err)
	os.Stdout = write
	defer func() { os.Stdout = old }()
	r := etcdctl.Response(o)
	name := "EndpointHealth" // has no response message of its own
	if o.Kind() != opcode.ClientEndpointHealth {
		name = method(r)
	}
	call := reflect.ValueOf(command.NewPrinter(form, o.Caller.Hex)).MethodByName(name)
	if !call.IsValid() {
		os.Stdout = old
		t.Fatalf("etcdctl's printer has no method for %T", r)
	}
	text := make(chan string)
	go func() {
		all, _ := io.ReadAll(read)
		text <- string(all)
	}()
	call.Call(arguments(call.Type(), o, r))
	check(t, write.Close())
	return spaced.Replace(<-text), true
}

// spaced normalizes the whitespace that the protobuf library randomizes between builds.
var spaced = strings.NewReplacer("  alarm:", " alarm:")

// arguments returns the arguments of a printer method: the response as a client type, and the request's parameters.
func arguments(call reflect.Type, o *api.Op, r any) []reflect.Value {
	var words []string
	if a, ok := o.Body.(*api.Auth); ok {
		for _, w := range []string{a.User, a.Role} {
			if w != "" {
				words = append(words, w)
			}
		}
		words = append(words, string(a.Key), string(api.EncodeRangeEnd(a.End)))
	}
	out := make([]reflect.Value, call.NumIn())
	for i := range out {
		switch in := call.In(i); in.Kind() {
		case reflect.String:
			out[i], words = reflect.ValueOf(words[0]), words[1:]
		case reflect.Bool:
			out[i] = reflect.ValueOf(o.Body.(*api.LeaseTimeToLive).Keys)
		case reflect.Int64:
			out[i] = reflect.ValueOf(clientv3.LeaseID(o.Lease.ID))
		case reflect.Uint64:
			out[i] = reflect.ValueOf(uint64(api.TraitsOf(o.Body).Members[0]))
		case reflect.Slice:
			one := reflect.New(in.Elem()).Elem()
			one.Field(0).SetString(strings.TrimPrefix(api.ClientURL(uint64(o.Via)), "http://"))
			if o.Kind() == opcode.ClientEndpointHealth {
				one.Field(1).SetBool(apitext.HealthError(o) == "")
				one.Field(2).SetString(fmt.Sprint(o.ReturnTime - o.CallTime))
			} else {
				one.Field(1).Set(reflect.ValueOf(r).Convert(one.Field(1).Type()))
			}
			out[i] = reflect.Append(reflect.Zero(in), one)
		default:
			out[i] = reflect.ValueOf(toClientType(r)).Convert(in)
		}
	}
	return out
}

// toClientType converts a response to the client library's type, if it has a separate one.
func toClientType(r any) any {
	switch r := r.(type) {
	case *pb.WatchResponse:
		w := &clientv3.WatchResponse{Header: r.GetHeader()}
		for _, e := range r.GetEvents() {
			w.Events = append(w.Events, (*clientv3.Event)(e))
		}
		return w
	case *pb.LeaseGrantResponse:
		return &clientv3.LeaseGrantResponse{ResponseHeader: r.GetHeader(), ID: clientv3.LeaseID(r.GetID()), TTL: r.GetTTL()}
	case *pb.LeaseKeepAliveResponse:
		return &clientv3.LeaseKeepAliveResponse{
			ResponseHeader: r.GetHeader(), ID: clientv3.LeaseID(r.GetID()), TTL: r.GetTTL(),
		}
	case *pb.LeaseTimeToLiveResponse:
		return &clientv3.LeaseTimeToLiveResponse{
			ResponseHeader: r.GetHeader(), ID: clientv3.LeaseID(r.GetID()), TTL: r.GetTTL(), GrantedTTL: r.GetGrantedTTL(),
			Keys: r.GetKeys(),
		}
	case *pb.LeaseLeasesResponse:
		all := &clientv3.LeaseLeasesResponse{ResponseHeader: r.GetHeader(), Leases: []clientv3.LeaseStatus{}}
		for _, l := range r.GetLeases() {
			all.Leases = append(all.Leases, clientv3.LeaseStatus{ID: clientv3.LeaseID(l.GetID())})
		}
		return all
	}
	return r
}
