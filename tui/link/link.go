// Package link builds share links, which consist of the URL of an etcdscope site and a share code. It does not access
// the network.
package link

import (
	"net/url"
	"strings"

	"etcdscope/cluster/errdefs"
)

// Share returns a link that opens the share code in a view on the given site. If site is empty, it returns the shell
// command that opens the code.
func Share(site, code string, v View) string {
	if site == "" {
		return "etcdscope open " + code
	}
	return site + "#" + fragment(code, v)
}

// maxURLLen is the maximum length of a site URL in bytes.
const maxURLLen = 500

// SiteURL extracts the base URL of the site from text, which may be its home page or a whole share link. The result is
// printable ASCII and contains no credentials. SiteURL returns a *errdefs.CommandError if text is not an HTTP or HTTPS
// URL or is too long.
func SiteURL(text string) (string, error) {
	u, err := url.Parse(strings.TrimSpace(text))
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "" || len(text) > maxURLLen {
		return "", &errdefs.CommandError{Reason: errdefs.NoSiteURL}
	}
	path := strings.TrimSuffix(strings.TrimSuffix(u.Path, "index.html"), "/")
	path = strings.TrimSuffix(path, "/play") // the page that runs the simulator
	return (&url.URL{Scheme: u.Scheme, Host: u.Host, Path: path + "/"}).String(), nil
}
