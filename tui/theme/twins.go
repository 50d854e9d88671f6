package theme

import "reflect"

// Twins maps the signs of [Unicode], and those of plain text, to their ASCII twins: texts that name a sign then name
// what stands on the screen.
func Twins() map[rune]rune { return twins }

var twins = makeTwins()

func makeTwins() map[rune]rune {
	twins := map[rune]rune{'×': 'x', '“': '"', '”': '"', '‘': '\'', '’': '\'', '–': '-', '—': '-', '§': '#'}
	from, to := Unicode(), ASCII()
	pair(reflect.ValueOf(from), reflect.ValueOf(to), twins)
	for ascii, runes := range drawing { // order: no rune is listed twice
		for _, r := range runes {
			if twins[r] == 0 {
				twins[r] = ascii
			}
		}
	}
	for r := rune(0x2801); r <= 0x28ff; r++ { // braille, with which the views draw slanted lines
		twins[r] = '.'
	}
	return twins
}

// drawing lists the other runes that the views may use, by the ASCII character that replaces them.
var drawing = map[rune]string{
	'+': "╭╮╰╯├┤┬┴┼╪╫╤╧╟╢┣┫┳┻╋┿╂", '-': "╌┄╴╶", '=': "━╍", '|': "╎┆╏▌▐", '#': "█▀▄", '.': "□",
	'>': "▶▷▹»", '<': "◀◁◃«", '^': "▴△", 'v': "▼▾▽", '*': "♥◆◉", '/': "↗↙", '\\': "↘↖╲", 'x': "✕", '~': "≈",
}

// pair joins the signs that stand in the same field; of several twins the first one stays.
func pair(from, to reflect.Value, twins map[rune]rune) {
	for i := range from.NumField() {
		switch a, b := from.Field(i), to.Field(i); a.Kind() {
		case reflect.Struct:
			pair(a, b, twins)
		case reflect.Int32:
			if r := rune(a.Int()); r > '~' && twins[r] == 0 {
				twins[r] = rune(b.Int())
			}
		}
	}
}
