package link

import "testing"

func TestSiteURL(t *testing.T) {
	for text, want := range map[string]string{
		"https://example.org":                          "https://example.org/",
		"https://example.org/etcd":                     "https://example.org/etcd/",
		" http://10.0.0.7:8021/index.html\n":           "http://10.0.0.7:8021/",
		"https://example.org/etcd/#es8-AAAA":           "https://example.org/etcd/",
		"https://example.org/etcd/play/?lang=zh#es8-A": "https://example.org/etcd/",
		"https://ana:secret@example.org/课 1":           "https://example.org/%E8%AF%BE%201/",
		"https://example.org/%1b[2J":                   "https://example.org/%1B%5B2J/",
		"https://example.org/\x1b[2J":                  "",
		"javascript:alert(1)":                          "",
		"example.org":                                  "",
		"https://":                                     "",
	} {
		if got, err := SiteURL(text); got != want || (err != nil) != (want == "") {
			t.Errorf("%q is %q (%v), want %q", text, got, err, want)
		}
	}
}
