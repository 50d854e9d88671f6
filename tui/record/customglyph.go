package record

import "strings"

// customGlyphs holds 7 by 7 bitmaps, aligned on the baseline, for symbols that the font lacks or draws too small to
// distinguish.
var customGlyphs = map[rune]string{
	'★': "...#... ...#... ####### .#####. ..###.. .##.##. #.....#",
	'●': "..###.. .#####. ####### ####### ####### .#####. ..###..",
	'○': "..###.. .#...#. #.....# #.....# #.....# .#...#. ..###..",
	'◐': "..###.. .###.#. ####..# ####..# ####..# .###.#. ..###..",
	'◔': "..###.. .#.###. #..#### #..#### #.....# .#...#. ..###..",
	'◍': "..###.. .#.#.#. #.#.#.# #.#.#.# #.#.#.# .#.#.#. ..###..",
	'◌': "..#.#.. ....... #.....# ....... #.....# ....... ..#.#..",
	'◇': "...#... ..#.#.. .#...#. #.....# .#...#. ..#.#.. ...#...",
	'◆': "...#... ..###.. .#####. ####### .#####. ..###.. ...#...",
	'△': "...#... ...#... ..#.#.. ..#.#.. .#...#. .#...#. #######",
	'Δ': "...#... ...#... ..#.#.. ..#.#.. .#...#. .#...#. #######",
	'▲': "...#... ...#... ..###.. ..###.. .#####. .#####. #######",
	'▼': "####### .#####. .#####. ..###.. ..###.. ...#... ...#...",
	'✖': "##...## ###.### .#####. ..###.. .#####. ###.### ##...##",
	'✗': "#.....# .#...#. ..#.#.. ...#... ..#.#.. .#...#. #.....#",
	'✓': "......# .....## ....##. #..##.. ##.#... .###... ..#....",
}

// digits holds the bitmaps used for circled numbers.
var digits = [...]string{
	"### #.# #.# #.# ###", "#.. #.. #.. #.. #..", "### ..# ### #.. ###", "### ..# .## ..# ###", "#.# #.# ### ..# ..#",
	"### #.. ### ..# ###", "### #.. ### #.# ###", "### ..# ..# .#. .#.", "### #.# ### #.# ###", "### #.# ### ..# ###",
}

// parseBitmap parses space-separated rows of '#' and '.' into a mask, with the top left corner at (x, y).
func parseBitmap(x, y int, rows string) (m mask) {
	for dy, row := range strings.Fields(rows) {
		for dx, c := range row {
			if c == '#' {
				m[y+dy] |= 1 << (x + dx)
			}
		}
	}
	return m
}

// customGlyph returns the built-in bitmap for r, if there is one.
func (g grid) customGlyph(r rune) (m mask, ok bool) {
	switch {
	case r >= '╱' && r <= '╳':
		return g.diagonal(r), true
	case r >= '①' && r <= '⑳':
		return g.numbered(int(r-'①') + 1), true
	}
	rows, ok := customGlyphs[r]
	return parseBitmap(0, g.h-10, rows), ok
}

// numbered returns a one- or two-digit number in reverse video.
func (g grid) numbered(n int) mask {
	y := g.h - 10
	number := parseBitmap(2, y, digits[n%10])
	if n >= 10 {
		number = parseBitmap(3, y, digits[n%10]).or(parseBitmap(1, y, digits[n/10]))
	}
	return box(0, y-2, g.w, y+7).without(number)
}

// diagonal returns the bitmap of ╱, ╲ or ╳.
func (g grid) diagonal(r rune) (m mask) {
	for y := range g.h {
		x := y * g.w / g.h
		if r != '╱' {
			m[y] |= 1 << x
		}
		if r != '╲' {
			m[y] |= 1 << (g.w - 1 - x)
		}
	}
	return m
}
