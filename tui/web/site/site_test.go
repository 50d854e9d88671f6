package site

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"image/png"
	"maps"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"golang.org/x/net/html"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/record"
)

// fullSite returns a site with all optional pages.
func fullSite(t *testing.T) Site {
	t.Helper()
	const start = "etcdscope: how to start it\n\netcdscope 怎么启动\n"
	s, err := New(Options{Downloads: []string{"etcdscope-linux"}, Start: start})
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// read generates a page and parses it as HTML.
func read(t *testing.T, s Site, name string) *html.Node {
	t.Helper()
	data, err := s[name]()
	if err != nil {
		t.Fatal(err)
	}
	page, err := html.Parse(bytes.NewReader(data))
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	return page
}

func size(t *testing.T, s Site, name string) int {
	t.Helper()
	data, err := s[name]()
	if err != nil {
		t.Fatal(err)
	}
	return len(data)
}

func attribute(n *html.Node, name string) string {
	for _, a := range n.Attr {
		if a.Key == name {
			return a.Val
		}
	}
	return ""
}

// TestPages compares the text of pages, as search engines and screen readers see it, with a golden file.
func TestPages(t *testing.T) {
	s := fullSite(t)
	datadriven.RunTest(t, "testdata/pages", func(t *testing.T, d *datadriven.TestData) string {
		var out strings.Builder
		for n := range read(t, s, d.Cmd).Descendants() {
			if text := strings.TrimSpace(n.Data); n.Type == html.TextNode && text != "" {
				fmt.Fprintf(&out, "%-8s %s\n", n.Parent.Data, text)
			}
		}
		return out.String()
	})
}

// TestLinks checks that every link has a target and that element IDs are unique.
func TestLinks(t *testing.T) {
	s, largest := fullSite(t), 0
	for _, name := range slices.Sorted(maps.Keys(s)) {
		if path.Ext(name) != ".html" {
			continue
		}
		largest = max(largest, size(t, s, name))
		ids := map[string]bool{}
		for n := range read(t, s, name).Descendants() {
			if id := attribute(n, "id"); id != "" {
				if ids[id] {
					t.Errorf("%s has two elements %s", name, id)
				}
				ids[id] = true
			}
			for _, link := range []string{attribute(n, "href"), attribute(n, "src")} {
				to, _, _ := strings.Cut(link, "?")
				to = path.Join(path.Dir(name), to)
				known := s[to] != nil || to == "play/index.html" || strings.HasPrefix(to, "download/")
				if link != "" && !strings.HasPrefix(link, "https://") && !known {
					t.Errorf("%s links to %s, which does not exist", name, link)
				}
			}
		}
	}
	style, script := size(t, s, "site.css"), size(t, s, "site.js")
	t.Logf("the largest page has %d bytes, its style %d, its script %d", largest, style, script)
	if largest+style+script > 50_000 {
		t.Error("page, style and script exceed 50 kB")
	}
}

// TestHostile checks that titles and summaries are escaped.
func TestHostile(t *testing.T) {
	const hostile = "</title></textarea><script>hit()</script><img src=x onerror=hit()>\"'`<b>`{{.}}"
	both := i18n.String{i18n.English: hostile, i18n.Chinese: hostile}
	for _, sec := range sections() {
		about := *sec.Chapters[0].Subjects[0]
		about.Title, about.Summary = both, both
		p := page{Sections: sections()}
		data, err := render(about.Kind, p.subject(&about))
		if err != nil {
			t.Fatal(err)
		}
		page, err := html.Parse(bytes.NewReader(data))
		if err != nil {
			t.Fatal(err)
		}
		for n := range page.Descendants() {
			if n.Data == "b" || attribute(n, "onerror") != "" || n.Data == "script" && attribute(n, "src") != "../site.js" {
				t.Errorf("the page of a %s has the element %s", about.Kind, n.Data)
			}
			if n.Data == "title" && n.FirstChild.Data != hostile+" · etcdscope" {
				t.Errorf("the title is %q", n.FirstChild.Data)
			}
		}
	}
}

// TestRecordings records one subject of each kind and checks its outputs.
func TestRecordings(t *testing.T) {
	s := fullSite(t)
	for _, name := range []string{"demo/odd", "zh/lesson/joint-consensus", "scene/split-vote"} {
		recording, err := s[name+".json"]()
		if err != nil {
			t.Fatal(err)
		}
		var has struct {
			Width, Height, End int
			Pictures           []any
		}
		err = json.Unmarshal(recording, &has)
		w, h := (&subject{Kind: path.Base(path.Dir(name))}).size()
		if err != nil || has.Width != w || has.Height != h || len(has.Pictures) < 10 {
			t.Errorf("%s has %d pictures of %dx%d (%v)", name, len(has.Pictures), has.Width, has.Height, err)
		}
		preview, err := s[name+".png"]()
		size, decodeErr := png.DecodeConfig(bytes.NewReader(preview))
		if err != nil || decodeErr != nil || size.Width != record.VideoWidth {
			t.Errorf("%s has a preview of %d pixels (%v, %v)", name, size.Width, err, decodeErr)
		}
		if still, err := s[name+".svg"](); err != nil || !bytes.HasPrefix(still, []byte("<svg")) {
			t.Errorf("%s has the picture %.20q (%v)", name, still, err)
		}
	}
}

// TestAddress checks that the sitemap and metadata use absolute URLs if the address is known.
func TestAddress(t *testing.T) {
	const root = "https://example.org/etcd/"
	s, err := New(Options{Address: root})
	if err != nil {
		t.Fatal(err)
	}
	list, err := s["sitemap.txt"]()
	if err != nil {
		t.Fatal(err)
	}
	for _, page := range []string{"", "demo/two-leaders.html", "zh/", "zh/scene/split-vote.html"} {
		if !strings.Contains("\n"+string(list), "\n"+root+page+"\n") {
			t.Errorf("sitemap.txt has no %s%s", root, page)
		}
	}
	links := map[string]string{}
	for n := range read(t, s, "zh/demo/odd.html").Descendants() {
		links[n.Data+attribute(n, "hreflang")+attribute(n, "property")] = attribute(n, "href") + attribute(n, "content")
	}
	for what, want := range map[string]string{
		"linken": "demo/odd.html", "linkzh": "zh/demo/odd.html", "metaog:image": "zh/demo/odd.png",
	} {
		if links[what] != root+want {
			t.Errorf("%s is %q, want %s%s", what, links[what], root, want)
		}
	}
}

// TestWrite checks that Write creates missing directories.
func TestWrite(t *testing.T) {
	s, dir := Site{"zh/a/b.txt": text("two"), "c.txt": text("one")}, t.TempDir()
	if n, err := s.Write(dir); n != 6 || err != nil {
		t.Errorf("%d bytes, %v", n, err)
	}
	if got, err := os.ReadFile(filepath.Join(dir, "zh", "a", "b.txt")); string(got) != "two" || err != nil {
		t.Errorf("%q, %v", got, err)
	}
}

// TestServe checks status codes and content types.
func TestServe(t *testing.T) {
	s := fullSite(t)
	for path, want := range map[string]string{
		"/": "200 text/html; charset=utf-8", "/zh/": "200 text/html; charset=utf-8", "/icon.svg": "200 image/svg+xml",
		"/site.js": "200 text/javascript; charset=utf-8", "/demo/none": "404 text/html; charset=utf-8",
	} {
		w := httptest.NewRecorder()
		s.ServeHTTP(w, httptest.NewRequest("GET", path, nil))
		if got := fmt.Sprint(w.Code, " ", w.Header().Get("Content-Type")); got != want {
			t.Errorf("%s is %s, want %s", path, got, want)
		}
	}
}

// TestFrontPageSize checks what the front page transfers before the first touch, without compression. The service
// worker also fetches the front page in the other language.
func TestFrontPageSize(t *testing.T) {
	s := fullSite(t)
	total := size(t, s, "index.html") + size(t, s, "zh/index.html") + size(t, s, "offline.js")
	var files []string
	for n := range read(t, s, "index.html").Descendants() {
		file := attribute(n, "src")
		if n.Data == "link" && attribute(n, "rel") != "alternate" {
			file = attribute(n, "href")
		}
		if file != "" {
			files, total = append(files, file), total+size(t, s, file)
		}
	}
	t.Logf("%d bytes in %v", total, files)
	if !slices.Contains(files, "story.json") || total >= 300_000 {
		t.Error("the front page must preload its recording, and transfer less than 300 kB")
	}
}

// TestSearchIndex checks that the standard terms and their synonyms lead to lessons.
func TestSearchIndex(t *testing.T) {
	data, err := fullSite(t)["search.json"]()
	var index searchIndex
	if err = errors.Join(err, json.Unmarshal(data, &index)); err != nil {
		t.Fatal(err)
	}
	for _, word := range []string{"quorum", "majority", "多数派", "partition", "wal", "mvcc"} {
		found := 0
		for page, terms := range index.Pages {
			isWord := func(term int) bool { return slices.Contains(index.Terms[term], word) }
			if strings.HasPrefix(page, "lesson/") && slices.ContainsFunc(terms, isWord) {
				found++
			}
		}
		if t.Logf("%s: %d lessons", word, found); found == 0 {
			t.Errorf("a search for %s finds no lesson", word)
		}
	}
}

// TestThumbnail checks that a lesson's thumbnail is an image with content.
func TestThumbnail(t *testing.T) {
	svg, err := fullSite(t)["lesson/election.small.svg"]()
	if err != nil || !bytes.HasPrefix(svg, []byte("<svg")) || len(svg) < 2000 {
		t.Errorf("the thumbnail has %d bytes: %.40q (%v)", len(svg), svg, err)
	}
}
