package httpserver

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/prometheus/client_golang/prometheus"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/status"

	"etcdscope/cluster/api"
	"etcdscope/raft"
)

// health serves /health, /livez and /readyz (etcd: etcdhttp/health.go).
type health struct {
	member              Member
	successes, failures *prometheus.CounterVec
	checks              *prometheus.CounterVec
	latest              *prometheus.GaugeVec
}

func newHealth(m Member, registry *prometheus.Registry) *health {
	h := &health{
		member:    m,
		successes: counterVec("etcd_server_health_success", "Number of requests for /health that succeeded."),
		failures:  counterVec("etcd_server_health_failures", "Number of requests for /health that failed."),
		checks: counterVec("etcd_server_healthchecks_total", "Number of checks made for /livez and /readyz.",
			"type", "name", "status"),
		latest: prometheus.NewGaugeVec(prometheus.GaugeOpts{
			Name: "etcd_server_healthcheck", Help: "1 if a check for /livez or /readyz last succeeded, otherwise 0.",
		}, []string{"type", "name"}),
	}
	h.successes.WithLabelValues() // export the zeros
	h.failures.WithLabelValues()
	registry.MustRegister(h.successes, h.failures, h.checks, h.latest)
	return h
}

// check is one of the conditions of /livez or /readyz.
type check struct {
	name string
	run  func(context.Context, *Status) error
}

func (h *health) register(mux *http.ServeMux) {
	serializable := check{"serializable_read", func(ctx context.Context, s *Status) error { return h.read(ctx, s, true) }}
	linearizable := check{"linearizable_read", func(ctx context.Context, s *Status) error { return h.read(ctx, s, false) }}
	mux.Handle("/health", h.withStatus(h.serveHealth))
	h.registerChecks(mux, "livez", serializable)
	h.registerChecks(mux, "readyz",
		check{"data_corruption", notCorrupt}, serializable, linearizable, check{"non_learner", notLearner})
}

// registerChecks registers an endpoint that runs all checks that a request does not exclude, and one for each check.
func (h *health) registerChecks(mux *http.ServeMux, kind string, all ...check) {
	mux.Handle("/"+kind, h.withStatus(func(w http.ResponseWriter, r *http.Request, s *Status) {
		excluded := func(c check) bool { return slices.Contains(r.URL.Query()["exclude"], c.name) }
		h.serveChecks(w, r, s, kind, slices.DeleteFunc(slices.Clone(all), excluded)...)
	}))
	for _, c := range all {
		mux.Handle("/"+kind+"/"+c.name, h.withStatus(func(w http.ResponseWriter, r *http.Request, s *Status) {
			h.serveChecks(w, r, s, kind, c)
		}))
	}
}

// withStatus passes the member's state to serve. It also describes the client as the gateway does, for the reads.
func (h *health) withStatus(serve func(http.ResponseWriter, *http.Request, *Status)) http.Handler {
	return onlyGet(func(w http.ResponseWriter, r *http.Request) {
		s, err := h.member.Status(r.Context())
		if err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
		serve(w, r.WithContext(metadata.NewIncomingContext(r.Context(), metadata.Pairs(UserAgentKey, r.UserAgent()))), s)
	})
}

// UserAgentKey is the key of the gRPC metadata that holds the User-Agent header of an HTTP request.
const UserAgentKey = "grpcgateway-user-agent"

func (h *health) serveChecks(w http.ResponseWriter, r *http.Request, s *Status, kind string, checks ...check) {
	var report strings.Builder
	healthy := true
	for _, c := range checks {
		line, result, value := fmt.Sprintf("[+]%s ok\n", c.name), "success", 1.0
		if err := c.run(r.Context(), s); err != nil {
			line, result, value = fmt.Sprintf("[-]%s failed: %v\n", c.name, err), "error", 0
			healthy = false
		}
		report.WriteString(line)
		h.checks.WithLabelValues(kind, c.name, result).Inc()
		h.latest.WithLabelValues(kind, c.name).Set(value)
	}
	if !healthy {
		http.Error(w, report.String(), http.StatusServiceUnavailable)
		return
	}
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	if r.URL.Query().Has("verbose") {
		write(w, report.String())
	}
	write(w, "ok\n")
}

func notCorrupt(_ context.Context, s *Status) error {
	if s.HasAlarm(api.AlarmCorrupt) {
		return errors.New("alarm activated: CORRUPT")
	}
	return nil
}

func notLearner(_ context.Context, s *Status) error {
	if s.isLearner() {
		return errors.New("not supported for learner")
	}
	return nil
}

// read checks that the member can serve a read. etcd makes this read internally and as root. Here it is an ordinary
// request without credentials, so a read that got as far as the permission check counts as served. A learner rejects
// ordinary linearizable reads, and is only required to know a leader.
func (h *health) read(ctx context.Context, s *Status, serializable bool) error {
	if !serializable && s.isLearner() {
		if s.Raft.Lead == raft.None {
			return rpctypes.ErrNoLeader
		}
		serializable = true
	}
	err := h.member.Read(ctx, serializable)
	if err == nil || errors.Is(rpctypes.Error(err), rpctypes.ErrUserEmpty) {
		return nil
	}
	return errors.New(status.Convert(err).Message())
}

func (h *health) serveHealth(w http.ResponseWriter, r *http.Request, s *Status) {
	reason := h.whyUnhealthy(r, s)
	quoted, _ := json.Marshal(reason) // cannot fail for a string
	body := fmt.Sprintf(`{"health":"%t","reason":%s}`, reason == "", quoted)
	if reason != "" {
		h.failures.WithLabelValues().Inc()
		http.Error(w, body, http.StatusServiceUnavailable)
		return
	}
	h.successes.WithLabelValues().Inc()
	write(w, body)
}

// whyUnhealthy returns the reason in the response to /health, which is empty if the member is healthy.
func (h *health) whyUnhealthy(r *http.Request, s *Status) string {
	query := r.URL.Query()
	for _, alarm := range s.Alarms {
		if name := alarm.Kind.String(); !slices.Contains(query["exclude"], name) {
			return "ALARM " + name
		}
	}
	serializable := query.Get("serializable") == "true"
	if !serializable && s.Raft.Lead == raft.None {
		return "RAFT NO LEADER"
	}
	ctx, cancel := context.WithTimeout(r.Context(), s.RequestTimeout)
	defer cancel()
	if err := h.read(ctx, s, serializable); err != nil {
		return "RANGE ERROR:" + err.Error()
	}
	return ""
}
