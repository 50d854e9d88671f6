package wal

import (
	"bytes"
	"encoding/binary"
	"hash/crc32"
)

// image is the content of one segment file.
type image struct {
	name string
	data []byte // content without trailing zeros
	size int64  // file size, including trailing zeros
	last bool   // whether this is the last segment, the only one that can have a torn write
}

// load reads a segment and drops its trailing zeros.
func load(d Disk, name string, last bool) (image, error) {
	data, err := d.ReadFile(name)
	if err != nil {
		return image{}, err
	}
	size, err := d.Size(name)
	if err != nil {
		return image{}, err
	}
	size = max(size, int64(len(data)))
	return image{name: name, data: bytes.TrimRight(data, "\x00"), size: size, last: last}, nil
}

// maxRecordBytes limits the allocation that a corrupt length field can cause in a sparse file. By default, etcd limits
// requests to 1.5 MiB.
const maxRecordBytes = 1 << 28

// bytes returns the n bytes at off. The range must be within m.size.
func (m *image) bytes(off, n int64) []byte {
	if off+n <= int64(len(m.data)) {
		return m.data[off : off+n : off+n]
	}
	out := make([]byte, n) // at most once per file, because the zeros that follow end the records
	if off < int64(len(m.data)) {
		copy(out, m.data[off:])
	}
	return out
}

// frames returns the number of frames in the segment. The result is only an estimate if the segment is damaged.
func (m *image) frames() (n int) {
	for off := int64(0); off+lengthBytes <= int64(len(m.data)); n++ {
		length, padding, ok := frameLength(binary.LittleEndian.Uint64(m.data[off:]))
		if !ok {
			return n
		}
		off += lengthBytes + length + padding
	}
	return n
}

// frame is a record with its file and offset.
type frame struct {
	record
	file   string
	offset int64
	length int64 // includes the length field and padding

	prevCRC uint32 // running checksum before this record
}

// chain is the decoder's state, including the running CRC-32C up to the last record read.
type chain struct {
	rules   Rules
	crc     uint32
	started bool // whether an earlier segment has been read
	padded  bool // whether a padded frame has been seen; etcd 2 never pads, later versions always do
	records int
}

// decode calls visit for each record of a segment and returns the offset after the last one. The damage is nil if only
// zeros follow.
func (c *chain) decode(m *image, visit func(frame) *Damage) (end int64, damage *Damage) {
	for position := 0; ; position++ {
		f, damage := c.next(m, end)
		if damage == nil && f.length > 0 {
			damage = c.checkPosition(m, f, position)
		}
		if damage == nil && f.length > 0 {
			damage = visit(f)
		}
		if damage == nil && f.length == 0 && position < c.headerRecords() {
			damage = m.corrupt(end, "the segment ends before its metadata record")
		}
		if damage != nil && position < c.headerRecords() {
			damage.Torn = false // the header was synced before the segment was renamed into place
		}
		if damage != nil || f.length == 0 {
			c.started = true
			return end, damage
		}
		c.crc = f.crc
		c.records++
		end += f.length
	}
}

// headerRecords returns the number of records in a segment header, normally crc and metadata.
func (c *chain) headerRecords() int {
	if c.rules.NoSegmentHeader {
		return 1
	}
	return 2
}

// next reads the frame at off. At the end of the records it returns a frame of length 0.
func (c *chain) next(m *image, off int64) (frame, *Damage) {
	if off >= int64(len(m.data)) {
		return frame{}, nil
	}
	if m.size-off < lengthBytes {
		return frame{}, m.unexpectedEnd(off, "the file ends in the middle of a length field")
	}
	field := binary.LittleEndian.Uint64(m.bytes(off, lengthBytes))
	if field == 0 {
		return frame{}, c.missingLength(m, off)
	}
	n, padding, ok := frameLength(field)
	if !ok || c.padded && (n+padding)%frameAlign != 0 {
		return frame{}, m.corrupt(off, "length and padding of the frame do not fit together")
	}
	length := lengthBytes + n + padding
	if length > m.size-off {
		paddingCut := lengthBytes+n <= m.size-off
		if !paddingCut && c.damagedLength(m, off) {
			return frame{}, m.corrupt(off, "the length of the frame is damaged: whole records follow it")
		}
		return frame{}, m.unexpectedEnd(off, "the file ends in the middle of a record")
	}
	if n > maxRecordBytes {
		return frame{}, m.corrupt(off, "the record is longer than any that etcd writes")
	}
	body := m.bytes(off+lengthBytes, n)
	r, err := decodeRecord(body)
	if err == nil && !c.checksumOK(&r) {
		err = errChecksum
	}
	if err != nil {
		return frame{}, c.classify(m, off, body, err)
	}
	c.padded = c.padded || padding > 0
	return frame{record: r, file: m.name, offset: off, length: length, prevCRC: c.crc}, nil
}

// checksumOK reports whether the record's checksum matches its data.
func (c *chain) checksumOK(r *record) bool {
	return r.kind == CRCType || crc32.Update(c.crc, castagnoli, r.data) == r.crc || c.rules.SkipChecksums
}

// frameLength decodes a length field. ok is false if no writer could have produced it.
func frameLength(field uint64) (n, padding int64, ok bool) {
	n = int64(field & lengthMask)
	if field == uint64(n) { // already aligned, or written by etcd 2, which did not pad
		return n, 0, n > 0
	}
	want, padding := lengthField(n)
	return n, padding, field == want
}

// checkPosition verifies that the record's type is allowed at its position, and that a crc record continues the chain.
func (c *chain) checkPosition(m *image, f frame, position int) *Damage {
	switch {
	case (f.kind == CRCType) != (position == 0):
		return m.corrupt(f.offset, "misplaced record: a segment must have exactly one crc record, at its start")
	case f.kind == MetadataType && position != 1, f.kind != MetadataType && position == 1 && c.headerRecords() == 2:
		return m.corrupt(f.offset, "misplaced record: a segment must have exactly one metadata record, after the crc record")
	case f.kind == CRCType && (f.data != nil || c.started && f.crc != c.crc && !c.rules.BreakChain):
		return m.corrupt(f.offset, "the crc chain is broken: the segment does not continue the one before it")
	}
	return nil
}
