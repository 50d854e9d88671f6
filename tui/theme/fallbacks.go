package theme

// ASCIIFallbacks maps every non-ASCII symbol that the program may draw to the ASCII character that replaces it.
func ASCIIFallbacks() map[rune]rune { return fallbacks }

var fallbacks = makeFallbacks()

func makeFallbacks() map[rune]rune {
	table := map[rune]rune{}
	for ascii, runes := range drawing { // order: irrelevant, because no rune is listed twice
		for _, r := range runes {
			table[r] = ascii
		}
	}
	for r := rune(0x2801); r <= 0x28ff; r++ { // braille, with which the views draw slanted lines
		table[r] = '.'
	}
	return table
}

// drawing maps each ASCII character to the symbols that it replaces.
var drawing = map[rune]string{
	'!':  "†△┃",
	'"':  "“”",
	'#':  "▅▆▇▓■█┏┓┗┛§▀▄",
	'%':  "┆",
	'*':  "★•╔╗╚╝♥◆◉",
	'+':  "├┌┐┘╭╮╰╯┤┬┴┼┣┫┳┻╋┿╂",
	'-':  "─┄–—╌",
	'.':  "░·┈□▯▁",
	'/':  "✂╱↗↙",
	':':  "┊▂▃",
	'<':  "◂←◄◀◁◃«",
	'=':  "↔▒═━",
	'>':  "▸→►›▶▷▹»",
	'?':  "◐",
	'@':  "●",
	'B':  "▮",
	'[':  "▕",
	'\'': "‘’",
	'\\': "↘↖╲",
	'^':  "◇↑▲▴",
	'_':  "▏",
	'`':  "└",
	'd':  "Δ",
	'o':  "○",
	'u':  "◍",
	'v':  "✓↓▼▾▽",
	'x':  "✖╳✗×✕",
	'|':  "▐║│╎╏▌",
	'~':  "◔◌…≈",
}
