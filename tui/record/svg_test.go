package record

import (
	"encoding/xml"
	"errors"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"pgregory.net/rapid"

	"etcdscope/tui/frame"
)

// TestSVG prints the SVG of small frames. Each input line is a row, and its first word names the style.
func TestSVG(t *testing.T) {
	datadriven.RunTest(t, "testdata/svg", func(t *testing.T, d *datadriven.TestData) string {
		rows := strings.Split(d.Input, "\n")
		f := frame.New(12, len(rows))
		for y, row := range rows {
			name, text, _ := strings.Cut(row, " ")
			style, ok := looks[name]
			if !ok {
				d.Fatalf(t, "no look %q", name)
			}
			f.Text(0, y, style, text)
		}
		scheme := Dark
		if d.Cmd == "light" {
			scheme = Light
		}
		return string(SVG(f, scheme, "What <it> shows."))
	})
}

// TestUntrustedTextIsEscaped checks that for any text the SVG is well-formed, contains only the expected elements and
// includes every character once.
func TestUntrustedTextIsEscaped(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		text := rapid.OneOf(rapid.String(), rapid.StringMatching(`[ <>&"'/a=中█⣿]*`)).Draw(t, "text")
		f := frame.New(40, 2)
		f.Text(0, 0, frame.Style{}, text)
		f.Text(3, 1, frame.Style{FG: frame.Index(3)}, text)
		got, title := letters(t, SVG(f, Dark, text))
		want := lettersOf(f)
		slices.Sort(got)
		slices.Sort(want)
		if !slices.Equal(got, want) {
			t.Fatalf("want the letters %q, got %q", string(want), string(got))
		}
		if strings.ContainsAny(title, "\x00\x1b") {
			t.Fatalf("the title is %q", title)
		}
	})
}

// lettersOf returns the runes of f that are drawn with a font.
func lettersOf(f *frame.Frame) []rune {
	var out []rune
	w, h := f.Size()
	for i := range w * h {
		if c := f.Cell(i%w, i/w); usesFont(&c) {
			out = append(out, c.R)
		}
	}
	return out
}

// letters parses an SVG document and returns its text and title.
func letters(t *rapid.T, svg []byte) (text []rune, title string) {
	allowed := []string{"svg", "title", "path", "g", "text"}
	in := ""
	for d := xml.NewDecoder(strings.NewReader(string(svg))); ; {
		token, err := d.Token()
		if errors.Is(err, io.EOF) {
			return text, title
		}
		if err != nil {
			t.Fatalf("%v in\n%s", err, svg)
		}
		switch token := token.(type) {
		case xml.StartElement:
			if in = token.Name.Local; !slices.Contains(allowed, in) {
				t.Fatalf("the file has an element %s", in)
			}
		case xml.EndElement:
			in = ""
		case xml.CharData:
			switch in {
			case "title":
				title += string(token)
			case "text":
				text = append(text, []rune(strings.ReplaceAll(string(token), " ", ""))...)
			}
		}
	}
}
