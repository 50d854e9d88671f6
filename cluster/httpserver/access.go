package httpserver

import (
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"path"
	"slices"
	"strings"

	"google.golang.org/grpc/peer"
)

// controlAccess keeps web pages that are open in the user's browser away from the cluster (etcd: accessController).
// Such a page can reach a loopback port in two ways. It can send a cross-origin request, which takes effect even though
// the page cannot read the response. Or it can make its own host name resolve to 127.0.0.1 (DNS rebinding), after which
// its requests are not cross-origin. etcd allows both unless --cors and --host-whitelist are set.
func controlAccess(h http.Handler) http.Handler {
	h = http.NewCrossOriginProtection().Handler(h)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		host := (&url.URL{Host: r.Host}).Hostname()
		if p, _ := peer.FromContext(r.Context()); canBeRebound(p) && isPublicName(host) {
			http.Error(w, fmt.Sprintf("etcdscope: the host name %q is not accepted, to prevent DNS rebinding attacks "+
				"(CVE-2018-5702); use an IP address or localhost, or serve with --tls", host), http.StatusMisdirectedRequest)
			return
		}
		h.ServeHTTP(w, r)
	})
}

// canBeRebound reports whether the Host header needs checking on a connection. With TLS the browser checks the name
// against the certificate. On other interfaces than loopback, the user has chosen to let everybody in.
func canBeRebound(p *peer.Peer) bool {
	local, isTCP := p.LocalAddr.(*net.TCPAddr)
	return p.AuthInfo == nil && (!isTCP || local.IP.IsLoopback())
}

// privateDomains are top-level domains in which nobody can register a name, as in host.docker.internal.
var privateDomains = []string{"", ".localhost", ".local", ".internal"}

// isPublicName reports whether a stranger's DNS server could answer for host.
func isPublicName(host string) bool {
	_, err := netip.ParseAddr(host)
	return err != nil && !slices.Contains(privateDomains, path.Ext(strings.ToLower(strings.TrimSuffix(host, "."))))
}
