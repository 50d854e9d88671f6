package record

// palette is the colour table of one image. It holds at most 256 colours.
type inks struct {
	list    []rgb
	numbers map[rgb]byte
	last    rgb // cached, because adjacent pixels often have the same colour
	n       byte
}

func (i *inks) reset(first rgb) {
	*i = inks{list: append(i.list[:0], first), numbers: map[rgb]byte{first: 0}, last: first}
}

// index returns the index of c, adding c if it is new. If the palette is full, it returns the nearest colour's index.
func (i *inks) number(c rgb) byte {
	if c == i.last {
		return i.n
	}
	n, known := i.numbers[c]
	switch {
	case known:
	case len(i.list) < 256:
		n = byte(len(i.list))
		i.list = append(i.list, c)
	default:
		n = i.nearest(c)
	}
	i.numbers[c], i.last, i.n = n, c, n
	return n
}

func (i *inks) nearest(c rgb) byte {
	best, least := 1, 1<<30 // skip entry 0, which may be transparent
	for n, other := range i.list[1:] {
		if d := c.distance(other); d < least {
			best, least = n+1, d
		}
	}
	return byte(best)
}
