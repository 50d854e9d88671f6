package grpcserver

import (
	"context"
	"strings"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/reflect/protoreflect"

	"etcdscope/cluster/apierr"
	"etcdscope/cluster/httpserver"
)

// Status implements httpserver.Member. Unlike a request, it leaves no trace in the history.
func (p *port) Status(ctx context.Context) (*httpserver.Status, error) {
	f, from, result := p.owner, connOf(ctx), make(chan *httpserver.Status, 1)
	c := &call{before: func() bool {
		defer close(result)
		if v := f.s.View(); from.alive() {
			result <- &httpserver.Status{
				MemberView: v.Member(uint64(p.id)), Metrics: f.s.Metrics(p.id),
				RequestTimeout: time.Duration(v.Config.Timing.Request) * time.Microsecond,
			}
		}
		return false
	}}
	from.wait() // a paused member would report the state that it had before the pause
	f.queue.put(c)
	select {
	case s := <-result:
		if s == nil {
			return nil, asStatus(apierr.ErrConnReset)
		}
		return s, nil
	case <-ctx.Done():
		f.queue.remove(c)
		return nil, ctx.Err()
	}
}

// HealthKey is the key that health checks read. etcdctl endpoint health uses the same one.
const HealthKey = "health"

// Read implements httpserver.Member.
func (p *port) Read(ctx context.Context, serializable bool) error {
	_, err := p.owner.roundTrip(ctx, &pb.RangeRequest{Key: []byte(HealthKey), KeysOnly: true, Serializable: serializable})
	return err
}

// needsRealTime reports whether the request of ctx must not be shown in slow motion. An HTTP request does not say how
// long its client will wait, so only those of curl, which a person has probably typed, may be delayed.
func needsRealTime(ctx context.Context) bool {
	return connOf(ctx).isHTTP && !strings.HasPrefix(header(ctx, httpserver.UserAgentKey), "curl/")
}

// lockRoutes returns the gateway's routes to the Lock and Election services.
func lockRoutes() []httpserver.Route {
	route := func(service, method string, request, response protoreflect.Name) httpserver.Route {
		return httpserver.Route{
			Path:    strings.ToLower("/v3/" + service + "/" + method),
			Method:  "/v3" + strings.ToLower(service) + "pb." + service + "/" + method,
			Request: lockMessage(request), Response: lockMessage(response), Stream: method == "Observe",
		}
	}
	return []httpserver.Route{
		route("Lock", "Lock", "LockRequest", "LockResponse"),
		route("Lock", "Unlock", "UnlockRequest", "Done"),
		route("Election", "Campaign", "CampaignRequest", "CampaignResponse"),
		route("Election", "Proclaim", "ProclaimRequest", "Done"),
		route("Election", "Leader", "LeaderRequest", "LeaderResponse"),
		route("Election", "Observe", "LeaderRequest", "LeaderResponse"),
		route("Election", "Resign", "ResignRequest", "Done"),
	}
}
