package frame

// Color is a terminal colour: the default, one of 256 indexed colours, or 24-bit RGB. The zero value is the terminal's
// default.
type Color uint32

// The top byte of a Color holds its kind.
const (
	kindShift   = 24
	kindIndexed = 1
	kindRGB     = 2
)

// Index returns the indexed colour n. Colours 0-15 are defined by the user's terminal; 16-255 are the xterm colour cube
// and greys.
func Index(n uint8) Color { return kindIndexed<<kindShift | Color(n) }

// RGB returns a 24-bit colour, such as RGB(0x56B4E9).
func RGB(hex uint32) Color { return kindRGB<<kindShift | Color(hex&0xffffff) }

// Index returns the number of an indexed colour; ok is false for any other kind.
func (c Color) Index() (n uint8, ok bool) { return uint8(c), c>>kindShift == kindIndexed }

// RGB returns the 24 bits of a direct colour; ok is false for any other kind.
func (c Color) RGB() (hex uint32, ok bool) { return uint32(c & 0xffffff), c>>kindShift == kindRGB }

// Attr is a set of text attributes.
type Attr uint8

// Text attributes.
const (
	Bold Attr = 1 << iota
	Faint
	Italic
	Underline
	Reverse
	Strike

	// visibleOnSpace is the set of attributes that are visible on a space.
	visibleOnSpace = Underline | Reverse | Strike
)

// Style is a foreground colour, a background colour and attributes. The zero value is the terminal's default style.
type Style struct {
	FG, BG Color
	Attrs  Attr
}

// With returns s with the attributes a added.
func (s Style) With(a Attr) Style {
	s.Attrs |= a
	return s
}

// On returns s with the background bg.
func (s Style) On(bg Color) Style {
	s.BG = bg
	return s
}

// Over returns s with its default colours replaced by those of base and the attributes of both combined.
func (s Style) Over(base Style) Style {
	if s.FG == 0 {
		s.FG = base.FG
	}
	if s.BG == 0 {
		s.BG = base.BG
	}
	s.Attrs |= base.Attrs
	return s
}

// Cell is one position in the grid and occupies 16 bytes. R is always a visible rune or a space.
type Cell struct {
	R      rune
	FG, BG Color
	Attrs  Attr
	W      uint8 // width of R in cells, 1 or 2; 0 marks the right half of a wide rune
}

// blank is an empty cell.
var blank = Cell{R: ' ', W: 1}

func (c Cell) style() Style { return Style{FG: c.FG, BG: c.BG, Attrs: c.Attrs} }

// newCell returns a cell in canonical form, so that cells that look the same compare equal: a plain space has no
// foreground and no attributes.
func newCell(r rune, st Style, width int) Cell {
	c := Cell{R: r, FG: st.FG, BG: st.BG, Attrs: st.Attrs, W: uint8(width)}
	if r == ' ' && st.Attrs&visibleOnSpace == 0 {
		c.FG, c.Attrs = 0, 0
	}
	return c
}
