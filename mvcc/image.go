package mvcc

import (
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"os"
)

// ErrDamaged is returned when a db file is corrupt.
var ErrDamaged = errors.New("mvcc: the db file is damaged")

// imagePage is the unit in which images are shared and checksummed. It is etcd's page size on most machines, but may
// differ from the page size of the file.
const imagePage = 4096

// minInternedFile is the size in bytes from which the pages of a file are interned.
const minInternedFile = 1 << 20

type pageData [imagePage]byte

var castagnoli = crc32.MakeTable(crc32.Castagnoli)

// image is an immutable in-memory copy of a db file. bbolt checksums only its two meta pages, so image keeps a checksum
// for every page, which is verified before bbolt opens the file.
type image struct {
	pages  []*pageData
	sums   []uint32
	pins   []interned // handles of the interned pages; nil for a small file
	damage error      // corruption detected when the image was created
}

// readImage copies size bytes from r. Pages that are unchanged from prev, which may be nil, are shared with it. fresh
// is the number of bytes not shared.
func readImage(r io.ReaderAt, size int64, prev *image) (m *image, fresh int64, err error) {
	n := int((size + imagePage - 1) / imagePage)
	m = &image{pages: make([]*pageData, n), sums: make([]uint32, n)}
	if size >= minInternedFile {
		m.pins = make([]interned, n)
	}
	buf := make([]byte, min(n, 16)*imagePage)
	for first := 0; first < n; first += 16 {
		chunk := buf[:min(n-first, 16)*imagePage]
		got, err := r.ReadAt(chunk, int64(first)*imagePage)
		if err != nil && err != io.EOF {
			return nil, 0, err
		}
		clear(chunk[got:])
		for i := 0; i < len(chunk); i += imagePage {
			fresh += m.set(first+i/imagePage, (*pageData)(chunk[i:]), prev)
		}
	}
	return m, fresh, nil
}

// set sets page i to p, sharing prev's page if it is equal. It returns the number of bytes copied.
func (m *image) set(i int, p *pageData, prev *image) int64 {
	if prev != nil && i < len(prev.pages) && *prev.pages[i] == *p {
		m.pages[i], m.sums[i] = prev.pages[i], prev.sums[i]
		if m.pins != nil && prev.pins != nil {
			m.pins[i] = prev.pins[i]
		}
		return 0
	}
	if m.sums[i] = crc32.Checksum(p[:], castagnoli); m.pins == nil {
		m.pages[i] = new(*p)
		return imagePage
	}
	page, handle := intern(p[:])
	m.pages[i], m.pins[i] = (*pageData)(page), handle
	return imagePage
}

// verify checks every page against its checksum. The error omits the page number, because bbolt's layout varies between
// runs and the simulation must be deterministic.
func (m *image) verify() error {
	if m.damage != nil {
		return m.damage
	}
	if len(m.pages) != len(m.sums) {
		return fmt.Errorf("%w: file is truncated", ErrDamaged)
	}
	for i, page := range m.pages {
		if sum := crc32.Checksum(page[:], castagnoli); sum != m.sums[i] {
			return fmt.Errorf("%w: page checksum mismatch", ErrDamaged)
		}
	}
	return nil
}

// withFlippedBit returns a copy with one bit flipped and the checksums unchanged.
func (m *image) withFlippedBit(offset int64, bit uint) *image {
	n := &image{pages: append([]*pageData(nil), m.pages...), sums: m.sums, damage: m.damage}
	i := offset / imagePage
	page := *n.pages[i]
	page[offset%imagePage] ^= 1 << (bit % 8)
	n.pages[i] = &page
	return n
}

func (m *image) size() int64 { return int64(len(m.pages)) * imagePage }

// WriteTo writes the contents of the file to w.
func (m *image) WriteTo(w io.Writer) (int64, error) {
	buf := make([]byte, 0, min(len(m.pages), 64)*imagePage)
	var total int64
	for i, page := range m.pages {
		buf = append(buf, page[:]...)
		if len(buf) < cap(buf) && i < len(m.pages)-1 {
			continue
		}
		n, err := w.Write(buf)
		total += int64(n)
		if err != nil {
			return total, err
		}
		buf = buf[:0]
	}
	return total, nil
}

// readFileImage returns an image of the file at path.
func readFileImage(path string, prev *image) (m *image, fresh int64, err error) {
	f, err := os.Open(path)
	if err != nil {
		return nil, 0, err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	info, err := f.Stat()
	if err != nil {
		return nil, 0, err
	}
	return readImage(f, info.Size(), prev)
}
