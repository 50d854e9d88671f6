package record

import (
	"io"
	"strings"
	"testing"
	"time"

	"github.com/cockroachdb/datadriven"

	"etcdscope/cluster/locale"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
)

// looks maps the style names used in test scripts to styles.
var looks = map[string]frame.Style{
	"plain": {}, "bold": {FG: frame.RGB(0xffd75f), Attrs: frame.Bold}, "on": {FG: frame.Index(0), BG: frame.Index(208)},
	"reverse": {Attrs: frame.Reverse}, "faint": {Attrs: frame.Faint | frame.Italic},
	"lines": {Attrs: frame.Underline | frame.Strike},
}

// TestWriters prints the output of each Writer for a short script. Each input line is a time and a call:
//
//	1.5s show STYLE TEXT           the top row of the frame
//	1.5s mark NAME|ENGLISH|CHINESE
//	2s end
func TestWriters(t *testing.T) {
	kinds := map[string]func(io.Writer, Options) Writer{
		"cast": NewCast, "captions": NewCaptions, "text": NewText, "svg": NewSVG, "html": NewHTML,
	}
	datadriven.Walk(t, "testdata/writers", func(t *testing.T, path string) {
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			o := Options{Scheme: Dark, Title: "A <film> & its \"title\"."}
			if tag := ""; d.MaybeScanArgs(t, "lang", &tag) {
				o.Lang, _ = locale.Parse(tag)
			}
			d.MaybeScanArgs(t, "at", &o.MarkName)
			var out strings.Builder
			if err := play(t, kinds[d.Cmd](&out, o), d.Input); err != nil {
				return "error: " + err.Error()
			}
			if d.Cmd == "html" {
				return embeddedJSON(t, out.String())
			}
			return out.String()
		})
	})
}

// embeddedJSON returns the recording embedded in an HTML page, split into lines for readability.
func embeddedJSON(t *testing.T, page string) string {
	t.Helper()
	_, recording, ok := strings.Cut(page, `<script type="application/json" id="film">`)
	recording, _, closed := strings.Cut(recording, "</script>\n<script>")
	if !ok || !closed {
		t.Fatalf("no film in\n%s", page)
	}
	return strings.NewReplacer("},{", "},\n{", "],[", "],\n[", `],"`, "],\n\"", `},"`, "},\n\"").Replace(recording)
}

// play runs a script against w.
func play(t *testing.T, w Writer, recording string) error {
	t.Helper()
	f := frame.New(14, 2)
	for line := range strings.SplitSeq(recording, "\n") {
		when, what, _ := strings.Cut(line, " ")
		at, err := time.ParseDuration(when)
		if err != nil {
			t.Fatal(err)
		}
		what, rest, _ := strings.Cut(what, " ")
		switch what {
		case "show":
			style, text, _ := strings.Cut(rest, " ")
			f.Clear(frame.Rect{W: 14, H: 1}, frame.Style{})
			f.Text(0, 0, looks[style], text)
			err = w.Show(at, f)
		case "mark":
			words := strings.SplitN(rest+"||", "|", 4)
			err = w.Mark(at, Caption{Name: words[0], Text: i18n.String{i18n.English: words[1], i18n.Chinese: words[2]}})
		case "end":
			err = w.End(at)
		default:
			t.Fatalf("no line %q", line)
		}
		if err != nil {
			return err
		}
	}
	return nil
}
