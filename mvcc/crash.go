package mvcc

import (
	"bytes"
	"fmt"
	"hash/crc32"
)

// crashImage returns the db file that a power loss leaves in the middle of the commit from image before to image after.
// Of the n pages that the commit changed, page i is written only if keep(i, n) is true. The meta pages are written if
// metaToo is set. bbolt writes them last, after an fsync, so on a correct disk metaToo implies that all pages are kept.
func crashImage(before, after *image, keep func(i, n int) bool, metaToo bool) *image {
	m := &image{pages: append([]*pageData(nil), before.pages...)}
	changed := changedPages(before, after)
	for i, page := range changed {
		if keep(i, len(changed)) {
			m.put(page, after.pages[page])
		}
	}
	if metaToo {
		for page := range min(2, len(after.pages)) {
			m.put(page, after.pages[page])
		}
	}
	m.checkCrash(before, after)
	return m
}

// changedPages returns the non-meta pages that a commit wrote.
func changedPages(before, after *image) []int {
	var out []int
	for i := 2; i < len(after.pages); i++ {
		if i >= len(before.pages) || before.pages[i] != after.pages[i] && *before.pages[i] != *after.pages[i] {
			out = append(out, i)
		}
	}
	return out
}

// put sets page i, extending the image with zero pages if necessary.
func (m *image) put(i int, p *pageData) {
	for len(m.pages) <= i {
		m.pages = append(m.pages, &pageData{})
	}
	m.pages[i] = p
}

// checkCrash sets m.damage unless the crash image contains a complete commit: every page reachable from the current
// meta page must match that commit. Unreachable pages are ignored.
func (m *image) checkCrash(before, after *image) {
	m.sums = make([]uint32, len(m.pages))
	for i, page := range m.pages {
		m.sums[i] = crc32.Checksum(page[:], castagnoli)
	}
	data := m.bytes()
	meta, err := currentMeta(data)
	if err != nil {
		m.damage = fmt.Errorf("%w: %w", ErrDamaged, err)
		return
	}
	want := before
	if last, err := currentMeta(after.bytes()); err == nil && last.txid == meta.txid {
		want = after
	}
	w, err := walkPages(data, meta)
	if err != nil {
		m.damage = fmt.Errorf("%w: %w", ErrDamaged, err)
		return
	}
	for id, reached := range w.seen {
		if reached {
			m.compare(want, uint64(id)*meta.pageSize, meta.pageSize)
		}
	}
}

// compare marks the image as damaged if the n bytes at off differ from those in want.
func (m *image) compare(want *image, off, n uint64) {
	for i := off / imagePage; i*imagePage < off+n; i++ {
		if m.damage == nil && (int(i) >= len(want.sums) || m.sums[i] != want.sums[i]) {
			m.damage = fmt.Errorf("%w: page %d does not match its commit: checksum %08x",
				ErrDamaged, i, m.sums[i])
		}
	}
}

// misdirected returns the file left by a commit whose first changed page was written to the wrong offset. The checksums
// remain those of the intended contents.
func misdirected(before, after *image, place int) *image {
	from := 0
	if changed := changedPages(before, after); len(changed) > 0 {
		from = changed[0]
	}
	if place == from {
		place++
	}
	m := &image{pages: append([]*pageData(nil), after.pages...), sums: after.sums}
	m.pages[from] = &pageData{}
	if from < len(before.pages) {
		m.pages[from] = before.pages[from]
	}
	m.pages[place%len(m.pages)] = after.pages[from]
	return m
}

// bytes returns the contents of the file.
func (m *image) bytes() []byte {
	var b bytes.Buffer
	b.Grow(int(m.size()))
	_, _ = m.WriteTo(&b) // writing to a bytes.Buffer cannot fail
	return b.Bytes()
}
