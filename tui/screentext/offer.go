package screentext

import (
	"slices"

	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
)

// KeyHint is one item of the key bar.
type Offer struct {
	Name string // name of the key binding; empty for keys of a view or dialog
	Key  string // key that a click presses; empty if the item represents several
	Sign string
	Text string
	Off  bool // whether the key is currently disabled
}

func (o *Offer) width() int { return frame.Width(o.Sign) + frame.Width(o.Text) + 3 }

// DrawKeyHints draws keys from left to right in r, skipping those that do not fit.
func DrawOffers(f *frame.Frame, r frame.Rect, t *theme.Theme, keys []Offer) {
	x := r.X
	for i := range keys {
		o := &keys[i]
		if x+o.width() > r.Right() {
			continue
		}
		sign, text := t.Key, t.KeyName
		if o.Off {
			sign, text = t.KeyOff, t.KeyOff
		}
		from := x + 1
		x = f.Text(from, r.Y, sign, o.Sign)
		x = f.Text(x+1, r.Y, text, o.Text)
		Presses(f, frame.Rect{X: from, Y: r.Y, W: x - from, H: 1}, o.Key)
		x++
	}
}

// FitKeyHints removes hints from keys until the rest fit in avail cells. dropOrder lists the names or key labels that
// may be removed, in order. It modifies keys in place.
func Spare(keys []Offer, room int, least ...string) []Offer {
	width := 0
	for i := range keys {
		width += keys[i].width()
	}
	for _, name := range least {
		i := slices.IndexFunc(keys, func(o Offer) bool { return o.Name == name || o.Name == "" && o.Sign == name })
		if i >= 0 && width > room {
			width -= keys[i].width()
			keys = slices.Delete(keys, i, i+1)
		}
	}
	return keys
}
