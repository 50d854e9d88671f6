package director

import (
	"bytes"
	"flag"
	"image"
	"image/png"
	"io"
	"os"
	"path/filepath"
	"testing"

	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/lessons/talk"
	"etcdscope/scopetest/effort"
	"etcdscope/tui"
	"etcdscope/tui/record"
)

// pictures is the directory of the documentation's images. To regenerate them, run go test ./tui/record/director -run
// Pictures -rewrite.
const pictures = "../../../docs/pictures"

// TestReadmePictures checks that the images in README.md match what the built-in presentations draw, and that their alt
// texts are the captions.
func TestReadmePictures(t *testing.T) {
	for _, p := range []struct {
		file, scene, mark string
		make              func(io.Writer, record.Options) record.Writer
	}{
		{"put.gif", "put.scope", "", record.NewGIF},
		{"cluster.png", "views.scope", "cluster", record.NewPNG},
		{"sequence.png", "views.scope", "sequence", record.NewPNG},
		{"revisions.png", "views.scope", "revisions", record.NewPNG},
		{"clients.png", "views.scope", "clients", record.NewPNG},
	} {
		t.Run(p.file, func(t *testing.T) {
			text, err := os.ReadFile(filepath.Join(pictures, p.scene))
			if err != nil {
				t.Fatal(err)
			}
			script, err := talk.Read(p.scene, string(text))
			if err != nil {
				t.Fatal(err)
			}
			var file bytes.Buffer
			m := open(t, tui.Options{})
			m.Resize(120, 40)
			says := script.Title[i18n.English]
			for _, s := range script.Scenes {
				if s.Name == p.mark && p.mark != "" {
					says = s.Caption[i18n.English]
				}
			}
			w := p.make(&file, record.Options{Scheme: record.Dark, Title: says, Lang: i18n.English, MarkName: p.mark})
			if err := New(m, i18n.English, w).PlayPresentation(presenter(t, m, script.Text)); err != nil {
				t.Fatal(err)
			}
			same(t, filepath.Join(pictures, p.file), file.Bytes())
			readme, err := os.ReadFile("../../../README.md")
			if image := "![" + says + "](docs/pictures/" + p.file + ")"; err != nil || !bytes.Contains(readme, []byte(image)) {
				t.Errorf("README.md has no %s (%v)", image, err)
			}
		})
	}
}

// TestLessonPictures checks that the image of each lesson (its first question) and each demo (its answer) is up to
// date.
func TestLessonPictures(t *testing.T) {
	for _, of := range []struct {
		dir      string
		chapters []lessons.Chapter
	}{{"lessons", lessons.Course()}, {"demos", lessons.Demos()}} {
		t.Run(of.dir, func(t *testing.T) {
			known := map[string]bool{}
			for n, c := range of.chapters {
				for i, l := range c.Lessons {
					if known[l.ID+".png"] = true; testing.Short() && i > 0 || effort.Quick() && i+n%4 > 0 {
						continue
					}
					t.Run(l.ID, func(t *testing.T) {
						t.Parallel()
						same(t, filepath.Join(pictures, of.dir, l.ID+".png"), still(t, l))
					})
				}
			}
			files, err := os.ReadDir(filepath.Join(pictures, of.dir))
			if err != nil {
				t.Fatal(err)
			}
			for _, f := range files {
				if !known[f.Name()] {
					t.Errorf("%s/%s belongs to no lesson: remove it", of.dir, f.Name())
				}
			}
		})
	}
}

// still returns the PNG image for l, at 80 by 24 cells so that it is legible on a page.
func still(t *testing.T, l *lessons.Lesson) []byte {
	t.Helper()
	var file bytes.Buffer
	m := open(t, tui.Options{Lesson: l})
	m.Resize(80, 24)
	at := l.Steps[0].ID
	if l.Kind != lessons.KindDemo {
		at += "?"
	}
	options := record.Options{Scheme: record.Dark, MarkName: at}
	if err := New(m, i18n.English, record.NewPNG(&file, options)).Play(); err != nil {
		t.Fatal(err)
	}
	return file.Bytes()
}

// same compares got with the file at path. PNG files are compared by pixels, because compression may vary between Go
// versions.
func same(t *testing.T, path string, got []byte) {
	t.Helper()
	if flag.Lookup("rewrite").Value.String() == "true" {
		if err := os.WriteFile(path, got, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(want, got) && (filepath.Ext(path) != ".png" || !bytes.Equal(pixels(t, want), pixels(t, got))) {
		t.Errorf("%s is out of date: rerun with -rewrite and review the result", path)
	}
}

func pixels(t *testing.T, file []byte) []byte {
	t.Helper()
	decoded, err := png.Decode(bytes.NewReader(file))
	if err != nil {
		t.Fatal(err)
	}
	out := image.NewRGBA(decoded.Bounds())
	for y := range out.Rect.Dy() {
		for x := range out.Rect.Dx() {
			out.Set(x, y, decoded.At(x, y))
		}
	}
	return out.Pix
}
