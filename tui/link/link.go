// Package link makes what a user sends to others: the address of the program's web pages with a share code behind it.
//
// It opens nothing and asks no host. Start reading at To.
package link

import (
	"net/url"
	"strings"

	"etcdscope/cluster/errdefs"
)

// To is the line that opens a moment: a link where the pages are known, and else a command for a terminal.
func To(page, code string) string {
	if page == "" {
		return "etcdscope open " + code
	}
	return page + "#" + code
}

// longest is the most bytes of an address.
const longest = 500

// Page is the address of the pages, from what a user takes for it: their first page, or a whole link. It is printable
// ASCII, and holds no password.
func Page(text string) (string, error) {
	u, err := url.Parse(strings.TrimSpace(text))
	if err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "" || len(text) > longest {
		return "", &errdefs.CommandError{Reason: errdefs.NoSiteURL}
	}
	path := strings.TrimSuffix(strings.TrimSuffix(u.Path, "index.html"), "/")
	path = strings.TrimSuffix(path, "/play") // where a browser shows the program
	return (&url.URL{Scheme: u.Scheme, Host: u.Host, Path: path + "/"}).String(), nil
}
