package wal

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
)

// Damage describes a torn write or corruption in a WAL. It is returned as an error if it cannot be repaired.
type Damage struct {
	File   string
	Offset int64 // file offset of the record's frame
	Torn   bool  // whether it is an incomplete write at the end of the WAL, which can be repaired
	Reason string
}

// Error returns the file, the offset and the reason.
func (d *Damage) Error() string {
	kind := "corrupt"
	if d.Torn {
		kind = "torn"
	}
	return fmt.Sprintf("%s:%d: %s: %s", d.File, d.Offset, kind, d.Reason)
}

var errChecksum = errors.New("the checksum does not match")

// sectorBytes is the unit of atomic disk writes. Segments are preallocated with zeros, so a sector that was never
// written can be recognized.
const sectorBytes = 512

func (m *image) corrupt(off int64, reason string) *Damage {
	return &Damage{File: m.name, Offset: off, Reason: reason}
}

// unexpectedEnd reports a record that extends past the end of the file. In the last segment this is a torn write.
func (m *image) unexpectedEnd(off int64, reason string) *Damage {
	return &Damage{File: m.name, Offset: off, Torn: m.last, Reason: reason}
}

// classify decides whether a full-length record that fails verification is torn or corrupt. It is torn only if it is in
// the last segment and one of its sectors is still all zeros. An intact record whose length field extends into the
// zeros is corrupt.
func (c *chain) classify(m *image, off int64, body []byte, err error) *Damage {
	if m.last && zeroSector(off+lengthBytes, body) && !c.intact(body) {
		return &Damage{File: m.name, Offset: off, Torn: true, Reason: "a sector of the record was never written"}
	}
	return m.corrupt(off, err.Error())
}

// zeroSector reports whether p, stored at file offset off, has only zeros in at least one sector.
func zeroSector(off int64, p []byte) bool {
	for len(p) > 0 {
		n := min(sectorBytes-off%sectorBytes, int64(len(p)))
		if allZero(p[:n]) {
			return true
		}
		p = p[n:]
		off += n
	}
	return false
}

// allZero reports whether p contains only zeros, by comparing p with itself shifted by one byte.
func allZero(p []byte) bool {
	return len(p) == 0 || p[0] == 0 && bytes.Equal(p[1:], p[:len(p)-1])
}

// missingLength classifies a frame whose length field is zero although data follows it. etcd treats such a field as the
// end of the log, which is correct if the field's sector was never written while a later sector was. Sectors are
// written atomically, however, so if a record starts in the same sector as the field, the field is corrupt.
func (c *chain) missingLength(m *image, off int64) *Damage {
	end := min(off+sectorBytes-off%sectorBytes, int64(len(m.data)))
	if !m.last || !allZero(m.data[off:end]) && c.damagedLength(m, off) {
		return m.corrupt(off, "the length of the frame is zero, and records follow it")
	}
	return &Damage{File: m.name, Offset: off, Torn: true, Reason: "bytes follow the end of the records"}
}

// intact reports whether b starts with a record that continues the CRC chain, ignoring the length field.
func (c *chain) intact(b []byte) bool {
	r, ok := recordPrefix(b)
	return ok && r.kind != CRCType && crc32.Update(c.crc, castagnoli, r.data) == r.crc
}

// damagedLength reports whether the length field at off is corrupt, as opposed to the file being truncated. It looks
// for an intact record directly after the field or further on. etcd would discard such records.
func (c *chain) damagedLength(m *image, off int64) bool {
	body := m.bytes(off+lengthBytes, min(m.size-off-lengthBytes, maxRecordBytes))
	if c.intact(body) {
		return true
	}
	damaged, known := recordPrefix(body)
	effort := 4 * len(m.data) // limit on checksummed bytes; crafted nested frames would make this quadratic
	for at := off + frameAlign; at < int64(len(m.data)) && effort > 0; at += frameAlign {
		r, next, ok := m.tryFrame(at)
		if !ok {
			continue
		}
		effort -= len(r.data)
		if known && crc32.Update(damaged.crc, castagnoli, r.data) == r.crc {
			return true
		}
		if s, _, ok := m.tryFrame(next); ok {
			effort -= len(s.data)
			if crc32.Update(r.crc, castagnoli, s.data) == s.crc {
				return true
			}
		}
	}
	return effort <= 0
}

// tryFrame decodes a possible frame at off without verifying its checksum.
func (m *image) tryFrame(off int64) (r record, next int64, ok bool) {
	if off+lengthBytes > int64(len(m.data)) {
		return r, 0, false
	}
	n, padding, ok := frameLength(binary.LittleEndian.Uint64(m.data[off:]))
	if !ok || off+lengthBytes+n > min(m.size, int64(len(m.data))+sectorBytes) {
		return r, 0, false
	}
	r, err := decodeRecord(m.bytes(off+lengthBytes, n))
	ok = err == nil && r.kind >= MetadataType && r.kind <= SnapshotType && r.kind != CRCType
	return r, off + lengthBytes + n + padding, ok
}

// recordPrefix decodes a record of unknown length at the start of b, assuming etcd's field order: type, crc, data.
func recordPrefix(b []byte) (r record, ok bool) {
	rest := b
	for num := uint64(1); num <= 3; num++ {
		tag, n := binary.Uvarint(rest)
		if n <= 0 {
			return r, false
		}
		v, k := binary.Uvarint(rest[n:])
		if k <= 0 || tag>>3 != num {
			return r, false
		}
		rest = rest[n+k:]
		switch num {
		case 1:
			r.kind = RecordType(v)
		case 2:
			r.crc = uint32(v)
		case 3:
			if v > uint64(len(rest)) {
				return r, false
			}
			r.data = rest[:v]
		}
	}
	return r, r.kind >= MetadataType && r.kind <= SnapshotType
}
