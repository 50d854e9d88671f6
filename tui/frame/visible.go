package frame

import (
	"fmt"
	"strconv"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/clipperhouse/displaywidth"
)

// joining contains the letters and symbols that terminals merge with a neighbour or do not draw: conjoining Hangul,
// prepended and spacing letters, halfwidth sound marks, Hangul fillers, regional indicators and skin tone modifiers.
// They would break the mapping of runes to cells, so they are escaped like combining marks.
var joining = &unicode.RangeTable{
	R16: []unicode.Range16{
		{Lo: 0x0D4E, Hi: 0x0D4E, Stride: 1},
		{Lo: 0x0E33, Hi: 0x0E33, Stride: 1},
		{Lo: 0x0EB3, Hi: 0x0EB3, Stride: 1},
		{Lo: 0x1100, Hi: 0x11FF, Stride: 1},
		{Lo: 0x3164, Hi: 0x3164, Stride: 1},
		{Lo: 0xA960, Hi: 0xA97C, Stride: 1},
		{Lo: 0xD7B0, Hi: 0xD7FB, Stride: 1},
		{Lo: 0xFF9E, Hi: 0xFFA0, Stride: 1},
	},
	R32: []unicode.Range32{
		{Lo: 0x111C2, Hi: 0x111C3, Stride: 1},
		{Lo: 0x1193F, Hi: 0x11941, Stride: 2},
		{Lo: 0x11A84, Hi: 0x11A89, Stride: 1},
		{Lo: 0x11D46, Hi: 0x11D46, Stride: 1},
		{Lo: 0x11F02, Hi: 0x11F02, Stride: 1},
		{Lo: 0x1F1E6, Hi: 0x1F1FF, Stride: 1},
		{Lo: 0x1F3FB, Hi: 0x1F3FF, Stride: 1},
	},
}

// runeWidth returns the width of r in cells, 1 or 2, or 0 if r must be escaped. The space and the Unicode categories L,
// N, P and S are allowed, except for the runes in joining. Control and format characters (including bidirectional
// ones), other spaces, marks and unassigned code points are escaped.
func runeWidth(r rune) int {
	switch {
	case r >= ' ' && r <= '~':
		return 1
	case r >= 0x2500 && r <= 0x25FC, r >= 0x2800 && r <= 0x28FF: // fast path: box drawing, blocks and braille
		return 1
	case r >= 0x4E00 && r <= 0x9FFF: // CJK unified ideographs
		return 2
	case !strconv.IsPrint(r) || unicode.In(r, unicode.M, joining):
		return 0
	}
	return displaywidth.Rune(r)
}

// next decodes the first rune of s and returns it with its size in bytes and its width in cells. A width of 0 means
// that the rune must be escaped.
func next(s string) (r rune, size, width int) {
	if c := s[0]; c < utf8.RuneSelf {
		if c >= ' ' && c <= '~' {
			return rune(c), 1, 1
		}
		return rune(c), 1, 0
	}
	r, size = utf8.DecodeRuneInString(s)
	if r == utf8.RuneError && size == 1 {
		return r, 1, 0
	}
	return r, size, runeWidth(r)
}

// appendEscape appends the escape for r, the first rune of s, which is size bytes long. The form is \x9b for a control
// byte or invalid UTF-8, and \u{202e} for any other rune.
func appendEscape(dst []byte, s string, r rune, size int) []byte {
	const hex = "0123456789abcdef"
	if size == 1 {
		return append(dst, '\\', 'x', hex[s[0]>>4], hex[s[0]&15])
	}
	dst = append(dst, '\\', 'u', '{')
	dst = strconv.AppendUint(dst, uint64(r), 16)
	return append(dst, '}')
}

// Safe returns s as a single line that is safe to print on any terminal, escaped as [Frame.Text] would draw it. Use it
// for text that does not pass through a frame, such as --plain output and error messages. Safe is idempotent.
func Safe(s string) string { return safe(s, false) }

// SafeLines is like [Safe] but preserves newlines.
func SafeLines(s string) string { return safe(s, true) }

// SafeJSON makes a line of JSON safe to print on any terminal. Runes that Safe would escape are written as JSON \u
// escapes, so the decoded value is unchanged.
func SafeJSON(line []byte) []byte {
	out := make([]byte, 0, len(line))
	for s := string(line); s != ""; {
		r, size, width := next(s)
		switch {
		case width > 0:
			out = append(out, s[:size]...)
		case r > 0xffff:
			hi, lo := utf16.EncodeRune(r)
			out = fmt.Appendf(out, `\u%04x\u%04x`, hi, lo)
		default:
			out = fmt.Appendf(out, `\u%04x`, r)
		}
		s = s[size:]
	}
	return out
}

func safe(s string, lines bool) string {
	clean := indexUnsafe(s, 0, lines)
	if clean == len(s) {
		return s
	}
	out := make([]byte, 0, len(s)+16)
	for from := 0; from < len(s); {
		out = append(out, s[from:clean]...)
		if clean == len(s) {
			break
		}
		r, size, _ := next(s[clean:])
		out = appendEscape(out, s[clean:], r, size)
		from = clean + size
		clean = indexUnsafe(s, from, lines)
	}
	return string(out)
}

// indexUnsafe returns the index of the first rune at or after i that must be escaped, or len(s) if there is none.
func indexUnsafe(s string, i int, lines bool) int {
	for i < len(s) {
		_, size, width := next(s[i:])
		if width == 0 && !(lines && s[i] == '\n') {
			return i
		}
		i += size
	}
	return i
}

// Width returns the number of cells that [Frame.Text] uses for s, including escapes.
func Width(s string) int {
	total := 0
	for i := 0; i < len(s); {
		r, size, width := next(s[i:])
		total += shownWidth(r, size, width)
		i += size
	}
	return total
}

// shownWidth returns the width of a rune, or of its escape if it needs one.
func shownWidth(r rune, size, width int) int {
	if width > 0 {
		return width
	}
	if size == 1 {
		return len(`\x00`)
	}
	digits := 2 // multi-byte runes start at U+0080
	for v := r >> 8; v > 0; v >>= 4 {
		digits++
	}
	return len(`\u{}`) + digits
}
