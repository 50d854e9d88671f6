package interop

import (
	"bufio"
	"cmp"
	"encoding/base64"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"testing"

	"go.etcd.io/etcd/server/v3/embed"
)

// httpScript has one request per line: the number of lines to read from an endless response or 0, the method, the path
// and the body. A line that begins with "as" sets the Authorization header; "as token" uses the latest token.
const httpScript = `
0 GET /version
0 POST /version
0 GET /health
0 GET /health?serializable=true
0 POST /health
0 GET /livez
0 GET /livez?verbose
0 GET /livez/serializable_read
0 GET /livez/linearizable_read
0 GET /readyz
0 GET /readyz?verbose
0 GET /readyz?verbose&exclude=non_learner&exclude=unknown
0 GET /readyz/data_corruption?verbose
0 PUT /readyz
0 GET /
0 GET /v2/keys
0 GET /v3/kv/put
0 POST /v3/kv/unknown {}
0 POST /v3/kv/put {"key":"YQ==","value":"MQ=="}
0 POST /v3beta/kv/put {"key":"YQ==","value":"Mg==","prevKv":true,"unknown":1}
0 POST /v3/kv/put {"key":"Yg==","value":"Mw==","lease":5}
0 POST /v3/kv/put
0 POST /v3/kv/put {"key":
0 POST /v3/kv/put {"key":"not base64!"}
0 POST /v3/kv/put {"key":"YQ==","value":"<1600000 bytes>"}
0 POST /v3/kv/put {"key":"YQ==","value":"<2400000 bytes>"}
0 POST /v3/kv/range {"key":"YQ=="}
0 POST /v3/kv/range {"key":"AA==","range_end":"AA==","keys_only":true,"sort_order":"DESCEND"}
0 POST /v3/kv/range {"key":"YQ==","revision":99}
0 POST /v3/kv/txn {"compare":[{"key":"YQ==","target":"VERSION","version":2}],"success":[{"request_put":{"key":"Yg=="}}]}
0 POST /v3/kv/txn {"compare":[{"key":"YQ==","target":"MOD"}],"failure":[{"request_range":{"key":"YQ=="}}]}
0 POST /v3/kv/deleterange {"key":"Yg==","prev_kv":true}
2 POST /v3/watch {"create_request":{"key":"YQ==","range_end":"eg==","start_revision":2,"prev_kv":true}}
1 POST /v3/watch {"create_request":{"key":"eg==","range_end":"YQ=="}}
0 POST /v3/kv/compaction {"revision":3,"physical":true}
0 POST /v3/kv/range {"key":"YQ==","revision":2}
2 POST /v3/watch {"create_request":{"key":"YQ==","start_revision":1}}
0 POST /v3/lease/grant {"ID":5,"TTL":600}
0 POST /v3/lease/grant {"ID":5,"TTL":600}
0 POST /v3/kv/put {"key":"Yg==","lease":"5"}
0 POST /v3/lease/keepalive {"ID":5}
0 POST /v3/lease/keepalive {"ID":6}
0 POST /v3/lease/keepalive
0 POST /v3/lease/timetolive {"ID":5,"keys":true}
0 POST /v3/kv/lease/leases {}
0 POST /v3/lock/lock {"name":"bA==","lease":5}
0 POST /v3/lock/lock {"name":"bA==","lease":6}
0 POST /v3/lock/lock {"name":1}
0 POST /v3/lock/unlock {"key":"bC81"}
0 POST /v3/election/leader {"name":"ZQ=="}
0 POST /v3/election/campaign {"name":"ZQ==","lease":5,"value":"MQ=="}
0 POST /v3/election/proclaim {"leader":{"name":"ZQ==","key":"ZS81","rev":9,"lease":5},"value":"Mg=="}
0 POST /v3/election/leader {"name":"ZQ=="}
1 POST /v3/election/observe {"name":"ZQ=="}
0 POST /v3/election/resign {"leader":{"name":"ZQ==","key":"ZS81","rev":9,"lease":5}}
0 POST /v3/election/resign {}
0 POST /v3/lease/revoke {"ID":5}
0 POST /v3/lease/revoke {"ID":5}
0 POST /v3/cluster/member/list {}
0 POST /v3/maintenance/status {}
0 POST /v3/maintenance/defragment {}
0 POST /v3/maintenance/alarm {"action":"ACTIVATE","memberID":1,"alarm":"NOSPACE"}
0 GET /health
0 GET /health?exclude=NOSPACE
0 GET /readyz
0 POST /v3/kv/put {"key":"YQ=="}
0 POST /v3/maintenance/alarm {"action":"DEACTIVATE","memberID":1,"alarm":"NOSPACE"}
0 POST /v3/maintenance/alarm {"action":"ACTIVATE","memberID":1,"alarm":"CORRUPT"}
0 GET /health
0 GET /livez
0 GET /readyz
0 POST /v3/maintenance/alarm {"action":"DEACTIVATE","memberID":1,"alarm":"CORRUPT"}
0 POST /v3/auth/user/add {"name":"root","password":"secret"}
0 POST /v3/auth/user/add {"name":"ana","password":"secret"}
0 POST /v3/auth/user/grant {"user":"root","role":"root"}
0 POST /v3/auth/enable {}
0 GET /health
0 GET /readyz?verbose
0 POST /v3/kv/range {"key":"YQ=="}
1 POST /v3/watch {"create_request":{"key":"YQ=="}}
0 POST /v3/auth/authenticate {"name":"root","password":"wrong"}
as forged.1
0 POST /v3/kv/range {"key":"YQ=="}
0 GET /health
as
0 POST /v3/auth/authenticate {"name":"ana","password":"secret"}
as token
0 POST /v3/kv/put {"key":"YQ=="}
0 POST /v3/lock/lock {"name":"bA==","lease":5}
0 POST /v3/auth/authenticate {"name":"root","password":"secret"}
as token
0 POST /v3/kv/range {"key":"YQ=="}
1 POST /v3/watch {"create_request":{"key":"YQ=="}}
0 POST /v3/auth/user/list {}
0 POST /v3/auth/disable {}
`

// httpMasks hide IDs, addresses, times and sizes, and the spaces that protojson inserts at random.
var httpMasks = compileMasks(
	`\x{a0}`, ` `,
	`, "`, `,"`,
	`("(?:cluster_id|member_id|leader|raftIndex|raftAppliedIndex|dbSize|dbSizeInUse|token)":)"[^"]*"`, `$1<masked>`,
	`"ID":"\d+","name"`, `"ID":<masked>,"name"`,
	`"TTL":"(59\d|600)","granted`, `"TTL":<masked>,"granted`,
	`"(peer|client)URLs":\[".*?"\]`, `"${1}URLs":<masked>`,
)

// TestHTTPEqualsEtcd sends the same HTTP requests to a real etcd and to us, and compares the responses.
func TestHTTPEqualsEtcd(t *testing.T) {
	addrs := newMemberAddrs(t, 2)
	defer startOurs(t, addrs, 1).close()
	ours, etcd := &httpClient{t: t, base: addrs[0].client}, &httpClient{t: t, base: startGateway(t, addrs[1])}
	for line := range strings.Lines(strings.TrimSpace(httpScript)) {
		line = strings.TrimSpace(line)
		if got, want := ours.run(line), etcd.run(line); got != want {
			t.Errorf("%s\n--- ours:\n%s\n--- etcd:\n%s", line, got, want)
		}
	}

	got, want := ours.metricNames(), etcd.metricNames()
	if len(got) < 60 {
		t.Errorf("only %d metrics and buckets: %q", len(got), got)
	}
	for _, name := range got {
		if !slices.Contains(want, name) {
			t.Errorf("etcd's metrics do not have %s", name)
		}
	}
}

// startGateway starts a real etcd and returns its client URL. The gateway dials that URL, so the port cannot be 0.
func startGateway(t *testing.T, at memberAddrs) string {
	cfg := embed.NewConfig()
	cfg.Dir, cfg.Name, cfg.LogLevel, cfg.UnsafeNoFsync, cfg.BcryptCost = t.TempDir(), "n1", "fatal", true, 4
	cfg.InitialCluster, cfg.EnableGRPCGateway = cfg.InitialClusterFromName(cfg.Name), true
	cfg.ListenClientUrls = []url.URL{{Scheme: "http", Host: strings.TrimPrefix(at.client, "http://")}}
	cfg.ListenPeerUrls = []url.URL{{Scheme: "http", Host: "127.0.0.1:0"}}
	e, err := embed.StartEtcd(cfg)
	check(t, err)
	t.Cleanup(e.Close)
	<-e.Server.ReadyNotify()
	for e.Server.StorageVersion() == nil || e.Server.ClusterVersion() == nil { // decided shortly after the start
		runtime.Gosched()
	}
	return at.client
}

// httpClient runs the lines of httpScript against one server.
type httpClient struct {
	t                    *testing.T
	base                 string
	token, authorization string
}

var (
	issuedToken = regexp.MustCompile(`"token":\s*"(.*?)"`)
	largeValue  = regexp.MustCompile(`<(\d+) bytes>`)
)

func (c *httpClient) run(line string) string {
	words := append(strings.SplitN(line, " ", 4), "")
	if words[0] == "as" {
		c.authorization = cmp.Or(map[string]string{"token": c.token}[words[1]], words[1])
		return ""
	}
	body := largeValue.ReplaceAllStringFunc(words[3], func(text string) string {
		n, _ := strconv.Atoi(largeValue.FindStringSubmatch(text)[1])
		return base64.StdEncoding.EncodeToString(make([]byte, n))
	})
	response := c.send(words[1], words[2], body)
	defer response.Body.Close()
	var lines []string
	for r := bufio.NewReader(response.Body); words[0] == "0" || len(lines) < int(words[0][0]-'0'); {
		line, err := r.ReadString('\n')
		if lines = append(lines, line); err == io.EOF {
			break
		}
		check(c.t, err)
	}
	if strings.HasPrefix(words[2], "/readyz") { // etcd runs the checks in random order
		slices.Sort(lines)
	}
	text := strings.Join(lines, "")
	if m := issuedToken.FindStringSubmatch(text); m != nil {
		c.token = m[1]
	}
	for _, m := range httpMasks {
		text = m.what.ReplaceAllString(text, m.with)
	}
	return fmt.Sprintln(response.Status, response.TransferEncoding) + comparedHeaders(response.Header) + text
}

func (c *httpClient) send(method, path, body string) *http.Response {
	r, err := http.NewRequestWithContext(c.t.Context(), method, c.base+path, strings.NewReader(body))
	check(c.t, err)
	if c.authorization != "" {
		r.Header.Set("Authorization", c.authorization)
	}
	response, err := (&http.Client{Timeout: lineTimeout}).Do(r)
	check(c.t, err)
	return response
}

// comparedHeaders omits the headers that vary, and those for CORS, which we deliberately do not send.
func comparedHeaders(h http.Header) (text string) {
	for _, name := range slices.Sorted(maps.Keys(h)) {
		if name != "Date" && name != "Content-Length" && !strings.HasPrefix(name, "Access-Control-") {
			text += fmt.Sprintln(name, h[name])
		}
	}
	return text
}

// metricShape matches the name and type of a metric, a bucket of a histogram, or a series that counts RPCs.
var metricShape = regexp.MustCompile(`(?m)^(# TYPE .*|\w+_bucket\{.*\}|grpc_\w+\{.*\})`)

func (c *httpClient) metricNames() []string {
	response := c.send(http.MethodGet, "/metrics", "")
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	check(c.t, err)
	return metricShape.FindAllString(string(text), -1)
}
