package screentext

import (
	"slices"

	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
)

// KeyHint is one item of the key bar.
type KeyHint struct {
	Name     string // name of the key binding; empty for keys of a view or dialog
	Key      string // key that a click presses; empty if the item represents several
	Label    string
	Text     string
	Disabled bool // whether the key is currently disabled
}

func (o *KeyHint) width() int { return frame.Width(o.Label) + frame.Width(o.Text) + 3 }

// DrawKeyHints draws keys from left to right in r, skipping those that do not fit.
func DrawKeyHints(f *frame.Frame, r frame.Rect, t *theme.Theme, keys []KeyHint) {
	x := r.X
	for i := range keys {
		o := &keys[i]
		if x+o.width() > r.Right() {
			continue
		}
		sign, text := t.Key, t.KeyName
		if o.Disabled {
			sign, text = t.KeyOff, t.KeyOff
		}
		from := x + 1
		x = f.Text(from, r.Y, sign, o.Label)
		x = f.Text(x+1, r.Y, text, o.Text)
		AddKeyRegion(f, frame.Rect{X: from, Y: r.Y, W: x - from, H: 1}, o.Key)
		x++
	}
}

// FitKeyHints removes hints from keys until the rest fit in avail cells. dropOrder lists the names or key labels that
// may be removed, in order. It modifies keys in place.
func FitKeyHints(keys []KeyHint, avail int, dropOrder ...string) []KeyHint {
	width := 0
	for i := range keys {
		width += keys[i].width()
	}
	for _, name := range dropOrder {
		i := slices.IndexFunc(keys, func(o KeyHint) bool { return o.Name == name || o.Name == "" && o.Label == name })
		if i >= 0 && width > avail {
			width -= keys[i].width()
			keys = slices.Delete(keys, i, i+1)
		}
	}
	return keys
}
