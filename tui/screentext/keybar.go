package screentext

import (
	"strings"
	"unicode/utf8"

	"etcdscope/tui/frame"
)

// regionKey is the ID prefix of the mouse regions that act as keys.
const regionKey = "key "

// RegionKey returns the key that a click on region presses, or "".
func RegionKey(region string) string {
	key, ok := strings.CutPrefix(region, regionKey)
	if !ok {
		return ""
	}
	return key
}

// AddKeyRegion makes a click in r press key. It ignores labels that represent several keys, such as 1-9.
func AddKeyRegion(f *frame.Frame, r frame.Rect, key string) {
	if IsKey(key) {
		f.Region(regionKey+key, r)
	}
}

// keySeparator separates the items in a line of key hints.
const keySeparator = "   "

// ParseKeys parses a line of key hints into choices. Items are separated by three spaces, and each is a key, a space
// and a label.
func ParseKeys(line string) (all []Choice) {
	for part := range strings.SplitSeq(line, keySeparator) {
		if key, text, ok := strings.Cut(part, " "); ok && IsKey(key) {
			all = append(all, Choice{Key: key, Text: text})
		}
	}
	return all
}

// IsKey reports whether s names a single key, unlike labels such as ↑ or 1-9.
func IsKey(s string) bool {
	switch s {
	case "enter", "esc", "tab", "space", "backspace":
		return true
	}
	return utf8.RuneCountInString(s) == 1 && s[0] < utf8.RuneSelf
}

// DrawKeys draws a line of key hints (see [ParseKeys]) and makes its keys clickable.
func DrawKeys(f *frame.Frame, r frame.Rect, st frame.Style, line string) {
	f.TextIn(r, frame.Left, st, line)
	x := r.X
	for part := range strings.SplitSeq(line, keySeparator) {
		w := frame.Width(part)
		key, _, _ := strings.Cut(part, " ")
		AddKeyRegion(f, frame.Rect{X: x, Y: r.Y, W: w, H: 1}, key)
		x += w + len(keySeparator)
	}
}
