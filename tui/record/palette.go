package record

// palette is the colour table of one image. It holds at most 256 colours.
type palette struct {
	list    []rgb
	indexes map[rgb]byte
	last    rgb // cached, because adjacent pixels often have the same colour
	n       byte
}

func (i *palette) reset(first rgb) {
	*i = palette{list: append(i.list[:0], first), indexes: map[rgb]byte{first: 0}, last: first}
}

// index returns the index of c, adding c if it is new. If the palette is full, it returns the nearest colour's index.
func (i *palette) index(c rgb) byte {
	if c == i.last {
		return i.n
	}
	n, known := i.indexes[c]
	switch {
	case known:
	case len(i.list) < 256:
		n = byte(len(i.list))
		i.list = append(i.list, c)
	default:
		n = i.nearest(c)
	}
	i.indexes[c], i.last, i.n = n, c, n
	return n
}

func (i *palette) nearest(c rgb) byte {
	best, least := 1, 1<<30 // skip entry 0, which may be transparent
	for n, other := range i.list[1:] {
		if d := c.distance(other); d < least {
			best, least = n+1, d
		}
	}
	return byte(best)
}
