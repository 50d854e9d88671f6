package wal

import (
	"encoding/binary"
	"hash/crc32"

	"etcdscope/raft"
)

// FrameState is the on-disk condition of a record's frame.
type FrameState uint8

// The states of a frame.
const (
	Intact  FrameState = iota // the record is there and its checksum matches
	Missing                   // only zeros are there: the write never reached stable storage
	Torn                      // some of its sectors were written and others are still zero
	Corrupt                   // its bytes have changed
)

// Frame is a record as it is stored in a segment: an 8-byte little-endian length field, a walpb.Record with the fields
// type, crc and data, and zeros up to a multiple of 8 bytes.
type Frame struct {
	Bytes []byte // the whole frame
	State FrameState

	// The following fields are set if the walpb.Record can be decoded, even if its checksum is wrong.
	CRC        uint32 // the stored checksum
	WantCRC    uint32 // the CRC-32C of Data, continued from the previous record
	Data       []byte // the record's data field; a subslice of Bytes
	DataOffset int    // where Data begins in Bytes
	Padding    int    // number of zeros at the end of Bytes

	// At most one of the following is set, according to the record's type.
	Metadata  *Metadata
	Entry     *raft.Entry
	HardState *raft.HardState
	Snapshot  *raft.SnapshotMeta

	// ZeroSectors lists the 512-byte sectors of the file in which a torn frame has only zeros, by file offset.
	ZeroSectors []int64
}

// Inspect decodes b, which holds the r.Length bytes at r.Offset of r.File, and verifies its checksum.
func Inspect(r *RecordInfo, b []byte) Frame {
	f := Frame{Bytes: b}
	switch {
	case allZero(b):
		f.State = Missing
	case f.decode(r) && f.CRC == f.WantCRC:
		f.State = Intact
	default:
		f.State = Corrupt
		if f.ZeroSectors = zeroSectors(r.Offset, b); len(f.ZeroSectors) > 0 {
			f.State = Torn
		}
	}
	return f
}

// decode fills in the fields of the walpb.Record, and reports whether there is one of the expected type.
func (f *Frame) decode(info *RecordInfo) bool {
	if len(f.Bytes) < lengthBytes {
		return false
	}
	n, padding, ok := frameLength(binary.LittleEndian.Uint64(f.Bytes))
	if !ok || lengthBytes+n+padding != int64(len(f.Bytes)) {
		return false
	}
	r, err := decodeRecord(f.Bytes[lengthBytes : lengthBytes+n])
	if err != nil {
		return false
	}
	f.CRC, f.WantCRC = r.crc, crc32.Update(info.PrevCRC, castagnoli, r.data)
	if r.kind == CRCType {
		// A crc record seeds the checksum chain. Its value cannot be verified, because the previous segment may have been
		// purged.
		f.WantCRC = r.crc
	}
	f.Data, f.DataOffset, f.Padding = r.data, int(lengthBytes+n)-len(r.data), int(padding)
	decoded := (&frame{record: r, length: info.Length}).describe(info.File, info.Offset)
	f.Metadata, f.Entry, f.HardState, f.Snapshot = decoded.Metadata, decoded.Entry, decoded.State, decoded.Snapshot
	return r.kind == info.Type
}

// zeroSectors returns the file offsets of the sectors in which p, stored at off, has only zeros.
func zeroSectors(off int64, p []byte) (sectors []int64) {
	for len(p) > 0 {
		n := min(sectorBytes-off%sectorBytes, int64(len(p)))
		if allZero(p[:n]) {
			sectors = append(sectors, off-off%sectorBytes)
		}
		off, p = off+n, p[n:]
	}
	return sectors
}
