package grpcserver

import (
	"bufio"
	"context"
	"encoding/base64"
	"fmt"
	"io"
	"net"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"etcdscope/cluster/session"
)

// request sends an HTTP request for a target such as "n1/health". It uses POST if there is a body. header holds names
// and values in turn.
func (r *rig) request(ctx context.Context, target, body string, header ...string) (*http.Response, error) {
	method := http.MethodGet
	if body != "" {
		method = http.MethodPost
	}
	req := must(http.NewRequestWithContext(ctx, method, "http://"+target, strings.NewReader(body)))(r.t)
	for i := 0; i < len(header); i += 2 {
		req.Header.Set(header[i], header[i+1])
	}
	req.Host = req.Header.Get("Host")
	dial := func(ctx context.Context, _, address string) (net.Conn, error) { return r.dial(ctx, address[:2]) }
	return (&http.Transport{DialContext: dial, DisableKeepAlives: true}).RoundTrip(req)
}

// curl returns the status code and the body of the response, without the spaces that protojson inserts at random.
func (r *rig) curl(target, body string, header ...string) string {
	r.t.Helper()
	response := must(r.request(r.t.Context(), target, body, header...))(r.t)
	defer response.Body.Close()
	text := string(must(io.ReadAll(response.Body))(r.t))
	return fmt.Sprint(response.StatusCode, " ", strings.ReplaceAll(text, `, "`, `,"`))
}

func contains(t *testing.T, got string, wants ...string) {
	t.Helper()
	for _, want := range wants {
		if !strings.Contains(got, want) {
			t.Errorf("want %q in %.400q", want, got)
		}
	}
}

// metric returns the value of one series of a member.
func (r *rig) metric(member, series string) float64 {
	r.t.Helper()
	line := regexp.MustCompile(`(?m)^` + regexp.QuoteMeta(series) + ` (.*)$`)
	m := line.FindStringSubmatch(r.curl(member+"/metrics", ""))
	if m == nil {
		r.t.Fatalf("%s has no metric %s", member, series)
	}
	return must(strconv.ParseFloat(m[1], 64))(r.t)
}

func (r *rig) wantMetric(member, series string, want float64) {
	r.t.Helper()
	if got := r.metric(member, series); got != want {
		r.t.Errorf("%s: %s is %v, want %v", member, series, got, want)
	}
}

const (
	seatKey = `{"key":"c2VhdA=="}`
	seatAna = `{"key":"c2VhdA==","value":"YW5h"}`
)

func TestHTTPSharesThePort(t *testing.T) {
	r := onLoopback(t)
	contains(t, r.curl("n1/version", ""), `200 {"etcdserver":"3.7.3","etcdcluster":"3.7.0"`)
	contains(t, r.curl("n1/v3/kv/put", seatAna), `"revision":"2"`)
	contains(t, r.lines(), "put seat ana --via n1 --by c")
	contains(t, r.curl("n1/health", ""), `200 {"health":"true","reason":""}`)
	if got := must(r.client("n1").Get(t.Context(), "seat"))(t); string(got.Kvs[0].Value) != "ana" {
		t.Errorf("gRPC reads %v", got.Kvs)
	}
}

func TestGatewayWatch(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		open := func() (io.Closer, *bufio.Reader) {
			response := must(r.request(t.Context(), "n2/v3/watch", `{"create_request":`+seatKey+`}`))(t)
			lines := bufio.NewReader(response.Body)
			contains(t, must(lines.ReadString('\n'))(t), `"created":true`)
			return response.Body, lines
		}
		first, _ := open()
		second, lines := open()
		defer second.Close()
		r.wantMetric("n2", "etcd_debugging_mvcc_watcher_total", 2)
		first.Close()
		time.Sleep(handshakeTimeout + time.Second) // no timeout applies to an open stream
		r.wantMetric("n2", "etcd_debugging_mvcc_watcher_total", 1)
		r.curl("n1/v3/kv/put", seatAna)
		contains(t, must(lines.ReadString('\n'))(t), `"value":"YW5h"`)
		r.do("crash n2")
		if rest, err := io.ReadAll(lines); err == nil {
			t.Errorf("a crash ended the stream normally, with %q", rest)
		}
	})
}

func TestHealthFollowsTheMember(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		member := r.follower()
		contains(t, r.curl(member+"/readyz?verbose", ""), "200 ", "[+]linearizable_read ok\n", "[+]non_learner ok\n")
		r.do("isolate " + member)
		contains(t, r.curl(member+"/health", ""), `503 {"health":"false","reason":"RANGE ERROR:`)
		contains(t, r.curl(member+"/health", ""), `503 {"health":"false","reason":"RAFT NO LEADER"}`)
		contains(t, r.curl(member+"/health?serializable=true", ""), "200 ")
		contains(t, r.curl(member+"/livez", ""), "200 ok")
		contains(t, r.curl(member+"/readyz", ""), "503 ", "[-]linearizable_read failed: etcdserver: request timed out")
		contains(t, r.curl(member+"/readyz?exclude=linearizable_read", ""), "200 ok")
		r.wantMetric(member, "etcd_server_health_failures", 2)

		r.do("heal", "pause "+member)
		_, err := r.request(within(t, 3*time.Second), member+"/version", "")
		fails(t, err, "deadline exceeded")
		time.AfterFunc(time.Second, func() { r.do("resume " + member) })
		contains(t, r.curl(member+"/version", ""), "200 ")
	})
}

func TestMetricsFollowTheMember(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		const fsync, commit = "etcd_disk_wal_fsync_duration_seconds", "etcd_disk_backend_commit_duration_seconds"
		old, member := r.leader(), r.follower()
		r.wantMetric(old, "etcd_server_is_leader", 1)
		r.wantMetric(member, "etcd_server_is_leader", 0)
		time.Sleep(time.Second)
		before := r.metric(member, fsync+"_count")
		r.do("slow-disk " + member + " 100ms")
		r.curl(old+"/v3/kv/put", seatAna)
		time.Sleep(time.Second)
		r.wantMetric(member, fsync+`_bucket{le="0.064"}`, before)
		r.wantMetric(member, fsync+`_bucket{le="0.128"}`, before+1)
		r.wantMetric(member, commit+`_bucket{le="0.064"}`, r.metric(member, commit+"_count")-1)
		r.wantMetric(member, "etcd_debugging_mvcc_current_revision", 2)
		r.wantMetric(member, "etcd_server_proposals_applied_total", float64(r.view().Leader().Raft.Commit))
		r.wantMetric(old,
			`grpc_server_handled_total{grpc_code="OK",grpc_method="Put",grpc_service="etcdserverpb.KV",grpc_type="unary"}`, 1)

		r.do("heal", "isolate "+old)
		failed := make(chan string)
		go func() { failed <- r.curl(old+"/v3/kv/put", seatAna) }()
		time.Sleep(5 * time.Second)
		r.wantMetric(old, "etcd_server_has_leader", 0)
		r.wantMetric(old, "etcd_server_proposals_pending", 1)
		contains(t, <-failed, "503 ", "request timed out")
		r.wantMetric(old, "etcd_server_proposals_failed_total", 1)
		r.wantMetric(member, "etcd_server_leader_changes_seen_total", 2)

		r.do("heal", "restart "+old)
		r.wantMetric(old, "etcd_server_proposals_failed_total", 0)
	})
}

// TestUnjoinedMemberIsPassedOver checks that clients use the other members while a restarted one is cut off.
func TestUnjoinedMemberIsPassedOver(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		member := r.follower()
		r.do("isolate "+member, "restart "+member)
		for i := range 12 {
			client := r.client()
			must(client.Put(within(t, 2*time.Second), "k", strconv.Itoa(i)))(t)
			client.Close()
		}
		_, err := r.request(within(t, time.Second), member+"/v3/kv/put", seatAna)
		fails(t, err, "deadline exceeded")
		if lines := r.lines(); strings.Contains(lines, "--via "+member) {
			t.Errorf("%s accepted a request:\n%s", member, lines)
		}
		time.AfterFunc(time.Second, func() { r.do("heal") })
		must(pb.NewKVClient(r.conn(member)).Put(t.Context(), seat("ben")))(t)
	})
}

func TestWebPagesAreKeptOut(t *testing.T) {
	r := onLoopback(t)
	contains(t, r.curl("n1/v3/kv/put", seatAna, "Origin", "https://evil.example"), "403 ")
	contains(t, r.curl("n1/v3/kv/put", seatAna, "Sec-Fetch-Site", "cross-site"), "403 ")
	contains(t, r.curl("n1/v3/kv/put", seatAna, "Origin", "null"), "403 ")
	for _, host := range []string{"evil.example:2379", "EVIL.example.", "localhost.evil.example", "127.0.0.1.nip.io"} {
		contains(t, r.curl("n1/v3/kv/put", seatAna, "Host", host, "Sec-Fetch-Site", "same-origin"), "421 ")
		contains(t, r.curl("n1/metrics", "", "Host", host), "421 ")
	}
	if lines := r.lines(); lines != "" {
		t.Errorf("the cluster received %s", lines)
	}
	for _, host := range []string{"localhost:2379", "127.0.0.1", "[::1]:2379", "host.docker.internal:2379"} {
		contains(t, r.curl("n1/version", "", "Host", host), "200 ")
	}
}

// raw opens a connection to n1 and sends text in the background.
func (r *rig) raw(text string) net.Conn {
	c := must(r.dial(r.t.Context(), "n1"))(r.t)
	r.t.Cleanup(func() { c.Close() })
	go io.WriteString(c, text) //nolint:errcheck // the server may hang up first
	synctest.Wait()
	return c
}

func post(path string, length int, body string) string {
	return fmt.Sprintf("POST %s HTTP/1.1\r\nHost: n1\r\nContent-Length: %d\r\n\r\n%s", path, length, body)
}

func firstLine(c net.Conn) string {
	line, _ := bufio.NewReader(c).ReadString('\n')
	return line
}

func TestHTTPRequestsAreBounded(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		const put, limit = "/v3/kv/put", 4 << 20
		contains(t, firstLine(r.raw("GET /version HTTP/1.1\r\nHost: n1\r\nX: "+strings.Repeat("x", 32<<10))), " 431 ")
		contains(t, firstLine(r.raw(post(put, 1<<30, strings.Repeat(" ", limit+1)))), " 429 ")
		contains(t, r.curl("n1/v3/kv/txn", `{"compare":[{}`+strings.Repeat(",{}", 300_000)+"]}"), "429 ", "too many large")

		unfinished := post(put, limit, strings.Repeat(" ", limit-1))
		for range 8 {
			r.raw(unfinished)
		}
		large := strings.Repeat(" ", 64<<10) + seatAna
		contains(t, firstLine(r.raw(post(put, len(large), large))), " 429 ")
		contains(t, r.curl("n1"+put, seatAna), "200 ")
		time.Sleep(handshakeTimeout + time.Second)
		contains(t, r.curl("n1"+put, large), "200 ")
	})
}

func TestLazyHTTPClientsAreDropped(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		value := base64.StdEncoding.EncodeToString(make([]byte, 128<<10)) // more than a connection buffers
		contains(t, r.curl("n1/v3/kv/put", `{"key":"c2VhdA==","value":"`+value+`"}`), "200 ")
		for _, text := range []string{
			"", "GE", "GET /version HTTP/1.1\r\n", "GET /version HTTP/1.1\r\nHost: n1\r\n\r\n",
			post("/v3/kv/put", 10, "{"), post("/v3/kv/range", len(seatKey), seatKey),
		} {
			r.raw(text)
		}
		count := func() (n int) {
			ok(t, r.Do(func(*session.Session) error { n = r.ConnectionCount(); return nil }))
			return n
		}
		if n := count(); n != 6 {
			t.Errorf("%d connections are open at first", n)
		}
		time.Sleep(2*time.Minute + time.Second)
		if n := count(); n != 0 {
			t.Errorf("%d connections are still open", n)
		}
	})
}

func TestOnlyCurlMayBeSlowed(t *testing.T) {
	inBubble(t, func(t *testing.T, r *rig) {
		member := r.follower()
		r.do("isolate " + member)
		for agent, want := range map[string]bool{"curl/8.5.0": false, "Patroni/3.0.2": true} {
			ctx, cancel := context.WithCancel(t.Context())
			go r.request(ctx, member+"/v3/kv/put", seatAna, "User-Agent", agent) //nolint:errcheck // it is canceled
			if got := r.waiting(); len(got) != 1 || got[0].RealTime != want {
				t.Errorf("%s: %+v", agent, got)
			}
			cancel()
		}
	})
}
