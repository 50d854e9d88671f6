package stage

import (
	"strings"
	"unicode"
)

// letters are the signs of the large alphabet, five pixels high with one more below the line.
var letters = map[rune]string{
	'A': ".##. #..# #### #..# #..#", 'B': "###. #..# ###. #..# ###.", 'C': ".### #... #... #... .###",
	'D': "###. #..# #..# #..# ###.", 'E': "### #.. ##. #.. ###", 'F': "### #.. ##. #.. #..",
	'G': ".### #... #.## #..# .###", 'H': "#..# #..# #### #..# #..#", 'I': "# # # # #",
	'J': "..# ..# ..# #.# .#.", 'K': "#..# #.#. ##.. #.#. #..#", 'L': "#.. #.. #.. #.. ###",
	'M': "#...# ##.## #.#.# #...# #...#", 'N': "#..# ##.# #.## #..# #..#", 'O': ".##. #..# #..# #..# .##.",
	'P': "###. #..# ###. #... #...", 'Q': ".##. #..# #..# #.#. .#.#", 'R': "###. #..# ###. #.#. #..#",
	'S': ".### #... .##. ...# ###.", 'T': "### .#. .#. .#. .#.", 'U': "#..# #..# #..# #..# .##.",
	'V': "#...# #...# .#.#. .#.#. ..#..", 'W': "#...# #...# #.#.# ##.## #...#", 'X': "#..# #..# .##. #..# #..#",
	'Y': "#.# #.# .#. .#. .#.", 'Z': "#### ...# .##. #... ####",

	'a': "... ##. .## #.# .##", 'b': "#.. ##. #.# #.# ##.", 'c': "... .## #.. #.. .##", 'd': "..# .## #.# #.# .##",
	'e': "... .#. ### #.. .##", 'f': ".## #.. ##. #.. #..", 'g': "... .## #.# .## ..# ##.", 'h': "#.. ##. #.# #.# #.#",
	'i': "# . # # #", 'j': ".# .. .# .# .# #.", 'k': "#.. #.# ##. ##. #.#", 'l': "# # # # #",
	'm': "..... ####. #.#.# #.#.# #.#.#", 'n': "... ##. #.# #.# #.#", 'o': "... .#. #.# #.# .#.",
	'p': "... ##. #.# #.# ##. #..", 'q': "... .## #.# #.# .## ..#", 'r': "... #.# ##. #.. #..", 's': "... .## #.. ..# ##.",
	't': ".#. ### .#. .#. .##", 'u': "... #.# #.# #.# .##", 'v': "... #.# #.# #.# .#.",
	'w': "..... #.#.# #.#.# #.#.# .#.#.",
	'x': "... #.# .#. .#. #.#", 'y': "... #.# #.# .## ..# ##.", 'z': "... ### .#. #.. ###",

	'0': ".##. #..# #..# #..# .##.", '1': ".#. ##. .#. .#. ###", '2': "###. ...# .##. #... ####",
	'3': "###. ...# .##. ...# ###.", '4': "#..# #..# #### ...# ...#", '5': "#### #... ###. ...# ###.",
	'6': ".##. #... ###. #..# .##.", '7': "#### ...# ..#. .#.. .#..", '8': ".##. #..# .##. #..# .##.",
	'9': ".##. #..# .### ...# .##.",

	' ': ".. .. .. .. ..", '=': "... ### ... ### ...", '?': "###. ...# .##. .... .#..", '!': "# # # . #", '.': ". . . . #",
	',': ".. .. .. .. .# #.", ':': ". # . # .", ';': ".. .# .. .. .# #.",
	'/': "..# ..# .#. #.. #..", '\\': "#.. #.. .#. ..# ..#",
	'-': "... ... ### ... ...", '+': "... .#. ### .#. ...", '_': "... ... ... ... ###",
	'\'': "# # . . .", '"': "#.# #.# ... ... ...",
	'(': ".# #. #. #. .#", ')': "#. .# .# .# #.", '[': "## #. #. #. ##", ']': "## .# .# .# ##", '<': "..# .#. #.. .#. ..#",
	'>': "#.. .#. ..# .#. #..", '*': "... #.# .#. #.# ...", '#': ".#.#. ##### .#.#. ##### .#.#.",
	'%': "#..# ...# .##. #... #..#",
	'@': ".##. #..# #.## #... .##.", '&': ".#.. #.#. .#.. #.#. .#.#", '$': ".## ##. .## ##. .#.", '|': "# # # # #",
	'~': ".... .#.. #.#. ..#. ....", '^': ".#. #.# ... ... ...", '{': ".## .#. ##. .#. .##",
	'}': "##. .#. .## .#. ##.", '`': "#. .# .. .. ..",
	'…': "..... ..... ..... ..... #.#.#", '✓': "..... ....# ...## #.##. ###.. .#...",
	'✗': "..... #...# ##.## .###. ##.## #...#",

	tallA: ".##. ...# .### #..# .###",
}

// tallA stands for the letter a where pixels are as wide as high: it is the key of the first example.
const tallA = 'ɑ'

// letterRows is how many pixels a letter has room for, one below the line included.
const letterRows = 6

// glyph is a letter as rows of bits, the leftmost pixel highest.
type glyph struct {
	rows  [letterRows]uint8
	width int
}

// pixel says whether the letter has ink at a place.
func (g *glyph) pixel(x, y int) bool {
	return x >= 0 && x < g.width && y >= 0 && y < letterRows && g.rows[y]>>(g.width-1-x)&1 == 1
}

// drawn are the letters ready to be drawn.
var drawn = func() map[rune]*glyph {
	out := make(map[rune]*glyph, len(letters))
	for r, text := range letters { // order: each letter has a place of its own
		g := &glyph{}
		row := 0
		for _, c := range text {
			switch c {
			case ' ':
				row++
				g.width = 0
				continue
			case '#':
				g.rows[row] = g.rows[row]<<1 | 1
			default:
				g.rows[row] <<= 1
			}
			g.width++
		}
		out[r] = g
	}
	return out
}()

// letter is the sign for a rune: a letter without one of its own gets its capital, and anything else a question mark.
func letter(r rune) *glyph {
	if g, ok := drawn[r]; ok {
		return g
	}
	if g, ok := drawn[unicode.ToUpper(r)]; ok {
		return g
	}
	return drawn['?']
}

// largeLetter is letter for pixels that are as wide as high.
func largeLetter(r rune) *glyph {
	if r == 'a' {
		r = tallA
	}
	return letter(r)
}

// tall is a client's write for small letters: the a of the first example has to look like one from afar.
func tall(value string) string { return strings.ReplaceAll(value, "a", string(tallA)) }

// hasLetters says whether every rune of a text has its letter.
func hasLetters(s string) bool {
	for _, r := range s {
		if _, ok := drawn[r]; !ok {
			return false
		}
	}
	return true
}

// textPixels is how many pixels wide a text in large letters is.
func textPixels(s string) int {
	w := 0
	for _, r := range s {
		w += largeLetter(r).width + 1
	}
	return max(0, w-1)
}
