package link

import "testing"

// TestShareAndSplit checks that a link keeps its code and view, and contains nothing that Markdown would change.
func TestShareAndSplit(t *testing.T) {
	const site = "https://example.org/etcd/"
	for _, c := range []struct {
		code, want string
		view       View
	}{
		{"es9-AA__", "es9-AA%5F%5F/cluster", View{Name: "cluster"}},
		{"es9-_A_-", "es9-%5FA%5F-/member/n2", View{"member", 2}},
	} {
		got := Share(site, c.code, c.view)
		if got != site+"#"+c.want {
			t.Errorf("Share(%q) = %q, want the fragment %q", c.code, got, c.want)
		}
		for text, want := range map[string]string{got: site + "#" + c.code, c.want: c.code} {
			if rest, view := Split(text); rest != want || view != c.view {
				t.Errorf("Split(%q) = %q, %v, want %q, %v", text, rest, view, want, c.view)
			}
		}
	}
	for _, text := range []string{"es9-AA__", site + "#es9-AAAA", "runs/cluster", "es9-a.d/run"} {
		if rest, view := Split(text); rest != text || view != (View{}) {
			t.Errorf("Split(%q) = %q, %v", text, rest, view)
		}
	}
}
