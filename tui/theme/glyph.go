package theme

import "etcdscope/tui/frame"

// Glyphs are the symbols of dialogs and lessons. Each is one cell wide.
type Glyphs struct {
	Yes, No, Warn        rune // a condition holds, fails, or needs caution
	Done, Todo           rune // steps of a lesson
	Request              rune // points to the receiver of a message
	ArrowLeft, HeadRight rune
	Prompt               rune // marks the selected row
	Ellipsis             rune // marks truncated text; see frame.Frame.Ellipsis

	Border, BorderFocus, BorderDialog frame.Border

	ASCII bool // whether the terminal supports only ASCII
}

// Unicode returns the glyphs for terminals with a Unicode font. None is an emoji or needs a variation selector.
func Unicode() Glyphs {
	return Glyphs{
		Yes: '✓', No: '✗', Warn: '△', Done: '■', Todo: '□',
		Request: '▸', ArrowLeft: '←', HeadRight: '►', Prompt: '›', Ellipsis: '…',
		Border: frame.Light, BorderFocus: frame.Heavy, BorderDialog: frame.Double,
	}
}

// ASCII returns the replacements for the glyphs of [Unicode].
func ASCII() Glyphs {
	return Glyphs{
		Yes: 'v', No: 'x', Warn: '!', Done: '#', Todo: '.',
		Request: '>', ArrowLeft: '<', HeadRight: '>', Prompt: '>', Ellipsis: '~',
		Border: frame.ASCII,
		BorderFocus: frame.Border{
			Horizontal: '=', Vertical: '|', TopLeft: '#', TopRight: '#', BottomLeft: '#', BottomRight: '#',
		},
		BorderDialog: frame.Border{
			Horizontal: '=', Vertical: '!', TopLeft: '*', TopRight: '*', BottomLeft: '*', BottomRight: '*',
		},
		ASCII: true,
	}
}
