package stage

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"unicode"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/invariant"
	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/scopetest/effort"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
)

// strange are keys and values that clients may write.
var strange = []string{
	"", "a", "1", "x", "job/7", "`x`", "\x1b[2J\x1b[31m", "\x00\x07\r\n", "\xff\xfe\x80", "两个领导者都在写入",
	"a\u0301\u202eb\u200b",
	"👩\u200d👩\u200d👧", "🇨🇳🇨🇳🇨🇳", "{who}{value}", "a b c d e f g h",
	"\U0010ffff\U0010ffff\U0010ffff", strings.Repeat("w", 10_000),
	strings.Repeat("领", 10_000),
	strings.Repeat("\x1b]0;", 3000),
}

// pictures is how many are drawn.
const pictures = 1500

// TestSentencesAreWhole draws every moment with every kind of text that a client may write, in random sizes,
// languages, themes and runs. The whole sentence can be read on the screen, nothing stands outside of the stage, and a
// terminal gets nothing that a client wrote for it.
func TestSentencesAreWhole(t *testing.T) {
	s := begin(t, 14, 5)
	p := &Stage{}
	for i := range effort.Pick[uint64](120, pictures, pictures) {
		draw := func(purpose, n uint64) uint64 { return clock.Rand(i, 800, 0, 0, purpose) % n }
		if i%60 == 0 {
			s = begin(t, i, int(3+draw(0, 7)))
		}
		trouble := []string{
			"crash leader", "restart all", "partition n1,n2", "heal", "put x 1", "pause n3", "resume n3", "put a 2",
			"isolate leader",
		}
		if _, err := s.Exec(trouble[draw(1, uint64(len(trouble)))]); err == nil || i%7 == 0 {
			if _, err := s.Exec(fmt.Sprintf("run %dms", 1+draw(2, 60))); err != nil {
				t.Fatal(err)
			}
		}
		sc := scene(s, theme.Names()[draw(3, uint64(len(theme.Names())))], draw(4, 4) == 0, i18n.Lang(draw(5, 2)))
		if draw(6, 4) > 0 { // any moment, with any text
			m := explain.Situation{
				Kind: explain.Kind(1 + draw(7, uint64(explain.NumKinds-1))), Who: raft.ID(1 + draw(8, 3)), Other: 3,
				Client: 1, Quorum: 3, Voters: 5, N: 2, Violation: invariant.Violation{Text: "x"},
				Value: explain.Value{
					Key: strange[draw(9, uint64(len(strange)))], Value: strange[draw(10, uint64(len(strange)))],
					Gone: draw(11, 5) == 0,
				},
				Instead: explain.Value{Key: "a", Value: "2"},
			}
			sc.Cue = &Cue{Moment: &m, Words: words(sc.Lang, nil, &m)}
		}
		sc.Picture = Picture(draw(14, uint64(History)+1))
		f := frame.New(int(60+draw(12, 141))+4, int(20+draw(13, 41))+4)
		whole(t, p, f, sc)
		if t.Failed() {
			t.Fatalf("picture %d\n%s", i, f.Trimmed())
		}
	}
}

// whole draws a scene two cells inside of a frame and looks at what stands there.
func whole(t *testing.T, p *Stage, f *frame.Frame, sc *Input) {
	t.Helper()
	room := f.Bounds().Inset(2, 2)
	f.Fill(f.Bounds(), frame.Style{}, '§')
	f.Clear(room, frame.Style{})
	p.Draw(f, room, sc)
	w, h := f.Size()
	for y := range h {
		for x := range w {
			inside := x >= room.X && x < room.Right() && y >= room.Y && y < room.Bottom()
			if !inside && f.Cell(x, y).R != '§' {
				t.Errorf("%q stands at %d,%d, outside of %v", f.Cell(x, y).R, x, y, room)
				return
			}
		}
	}
	l, text := p.plan(room, sc), frame.Safe(p.said(sc).Text)
	if got := read(f, l.text); !strings.Contains(got, squeeze(text)) && !large(f, l.text, text) {
		t.Errorf("the sentence is %q, and on the screen stands %q", text, got)
	}
	if bad := strings.IndexFunc(colours.ReplaceAllString(string(f.AppendANSI(nil)), ""), unicode.IsControl); bad >= 0 {
		t.Error("a control character reaches the terminal")
	}
}

// colours are what a frame itself says to a terminal, and the ends of its lines.
var colours = regexp.MustCompile("\x1b\\[[0-9;:]*m|\x1b\\[K|\r?\n")

// squeeze leaves only what is read: no spaces, and no marks of keys.
func squeeze(s string) string { return strings.NewReplacer(" ", "", keyMark, "").Replace(s) }

// read is the text in a part of the screen, line behind line.
func read(f *frame.Frame, r frame.Rect) string {
	var b strings.Builder
	for y := r.Y; y < r.Bottom(); y++ {
		for x := r.X; x < r.Right(); x++ {
			if c := f.Cell(x, y); c.W > 0 {
				b.WriteRune(c.R)
			}
		}
	}
	return squeeze(b.String())
}

// large says whether a sentence stands in the first rows of a part of the screen in letters of small blocks: each cell
// is taken apart into its four quarters and compared with the letters.
func large(f *frame.Frame, r frame.Rect, text string) bool {
	x := r.X
	for i, part := range strings.Split(text, keyMark) {
		if i%2 == 1 {
			part = " " + part + " "
		}
		px := 0
		for _, c := range part {
			g := letter(c)
			for gx := range g.width {
				for gy := range letterRows {
					if quarter(f, x, r.Y, px+gx, gy) != g.pixel(gx, gy) {
						return false
					}
				}
			}
			px += g.width + 1
		}
		x += (px + 1) / 2
	}
	return x <= r.Right()+1
}

// quarter says whether a quarter of a cell has ink.
func quarter(f *frame.Frame, x, y, px, py int) bool {
	r := f.Cell(x+px/2, y+py/2).R
	for bits, block := range quarters {
		if r == block {
			return bits>>(px%2+py%2*2)&1 == 1
		}
	}
	return false
}

// begin starts a run.
func begin(t testing.TB, seed uint64, nodes int, off ...string) *session.Session {
	t.Helper()
	s, err := session.New(config.Config{Seed: seed, Nodes: nodes, Off: off}, session.Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	return s
}

// scene is the present moment of a run.
func scene(s *session.Session, name string, ascii bool, lang i18n.Lang) *Input {
	th, err := theme.Named(name)
	if err != nil {
		panic(err)
	}
	if ascii {
		th = th.WithASCII()
	}
	sc := &Input{Theme: &th, Lang: lang}
	sc.Instant = explain.Instant{View: s.View(), Now: s.Now(), Pos: s.Pos(), Event: s.Event}
	if v := s.Violations(); len(v) > 0 {
		sc.Violation = v[0]
	}
	return sc
}
