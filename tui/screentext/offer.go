package screentext

import (
	"slices"

	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
)

// Offer is a key of the key bar with its words.
type Offer struct {
	Name string // in the table of keys; "": it belongs to a pane or a dialog
	Key  string // that a click on it presses; "": it stands for several
	Sign string
	Text string
	Off  bool // it does nothing now
}

func (o *Offer) width() int { return frame.Width(o.Sign) + frame.Width(o.Text) + 3 }

// DrawOffers draws keys from left to right, as far as there is room.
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

// Spare leaves keys out until the others have room: those with these names or signs, the first one first.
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
