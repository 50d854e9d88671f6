package frame

import (
	"strconv"
	"unicode/utf8"
)

// AppendANSI appends the whole frame to dst as styled lines separated by
// , the format of a Bubble Tea view. Each line begins and ends in the terminal's default style. Trailing unstyled
// spaces are omitted.
func (f *Frame) AppendANSI(dst []byte) []byte {
	for y := range f.h {
		if y > 0 {
			dst = append(dst, '\n')
		}
		row := f.cells[y*f.w : (y+1)*f.w]
		end := len(row)
		for end > 0 && row[end-1] == blank {
			end--
		}
		pen := Style{}
		for i := range row[:end] {
			if row[i].W != 0 {
				dst = appendCell(dst, &pen, &row[i])
			}
		}
		dst = appendPen(dst, &pen, Style{})
	}
	return dst
}

// appendCell appends the cell's rune, preceded by a style change if the change would be visible.
func appendCell(dst []byte, pen *Style, c *Cell) []byte {
	if c.FG != pen.FG || c.BG != pen.BG || c.Attrs != pen.Attrs {
		// A plain space shows only its background.
		if c.R != ' ' || c.Attrs != 0 || c.BG != pen.BG || pen.Attrs&visibleOnSpace != 0 {
			dst = appendPen(dst, pen, c.style())
		}
	}
	if c.R < utf8.RuneSelf {
		return append(dst, byte(c.R))
	}
	return utf8.AppendRune(dst, c.R)
}

// attrCodes are the SGR parameters that switch an attribute on and off. Bold and faint share their off code.
var attrCodes = [...]struct {
	attr    Attr
	on, off string
}{
	{Bold, "1;", "22;"},
	{Faint, "2;", "22;"},
	{Italic, "3;", "23;"},
	{Underline, "4;", "24;"},
	{Reverse, "7;", "27;"},
	{Strike, "9;", "29;"},
}

// appendPen appends the shortest SGR sequence that changes the current style, pen, to the style to, and updates pen.
func appendPen(dst []byte, pen *Style, to Style) []byte {
	from := *pen
	if from == to {
		return dst
	}
	*pen = to
	if to == (Style{}) {
		return append(dst, "\x1b[m"...)
	}
	dst = append(dst, "\x1b["...)
	dst = appendAttrs(dst, from.Attrs, to.Attrs)
	if from.FG != to.FG {
		dst = appendColor(dst, to.FG, 0)
	}
	if from.BG != to.BG {
		dst = appendColor(dst, to.BG, 10)
	}
	dst[len(dst)-1] = 'm' // replace the last parameter's semicolon with the terminator
	return dst
}

// appendAttrs appends the SGR parameters that change the attributes from one set to another.
func appendAttrs(dst []byte, from, to Attr) []byte {
	if from == to {
		return dst
	}
	if weight := Bold | Faint; from&^to&weight != 0 {
		dst = append(dst, "22;"...)
		from &^= weight
	}
	for _, c := range &attrCodes {
		switch {
		case to&^from&c.attr != 0:
			dst = append(dst, c.on...)
		case from&^to&c.attr != 0:
			dst = append(dst, c.off...)
		}
	}
	return dst
}

// appendColor appends the SGR parameters for c. shift is 0 for the foreground and 10 for the background.
func appendColor(dst []byte, c Color, shift int64) []byte {
	if hex, ok := c.RGB(); ok {
		dst = strconv.AppendInt(dst, 38+shift, 10)
		dst = append(dst, ";2;"...)
		dst = appendNumber(dst, int64(hex>>16))
		dst = appendNumber(dst, int64(hex>>8&0xff))
		return appendNumber(dst, int64(hex&0xff))
	}
	n, ok := c.Index()
	switch {
	case !ok:
		return appendNumber(dst, 39+shift)
	case n < 8:
		return appendNumber(dst, 30+shift+int64(n))
	case n < 16:
		return appendNumber(dst, 90+shift+int64(n-8))
	}
	dst = strconv.AppendInt(dst, 38+shift, 10)
	dst = append(dst, ";5;"...)
	return appendNumber(dst, int64(n))
}

// appendNumber appends one SGR parameter and its semicolon.
func appendNumber(dst []byte, n int64) []byte { return append(strconv.AppendInt(dst, n, 10), ';') }
