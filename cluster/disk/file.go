package disk

import "encoding/binary"

// chunkBytes is the unit of copy-on-write sharing. With its owner field, a chunk exactly fills an allocator size class.
// It is a multiple of 8, so that no word of the content hash spans two chunks.
const chunkBytes = 8<<10 - 8

// owner is a copy-on-write token. A disk may modify a chunk or chunk table in place only if it is tagged with the
// disk's own token. The struct has a field so that distinct tokens have distinct addresses.
type owner struct{ _ byte }

// chunk is a piece of a file's content, aligned to chunkBytes.
type chunk struct {
	owner *owner
	data  [chunkBytes]byte
}

// file is a file's content in the page cache, plus the undo log that restores its content on stable storage.
type file struct {
	used   bool
	size   int64    // file size, including preallocated zeros
	extent int64    // end of the written data, at most size; only zeros follow
	sum    uint64   // content hash (see wordSum), maintained by write and zero
	chunks []*chunk // a nil chunk is all zeros
	table  *owner   // the owner that may modify the chunks slice in place
	undo   []undo   // changes that are not durable, oldest first
}

// write stores p at off in the page cache.
func (d *Disk) write(f *file, off int64, p []byte) {
	if off < f.extent {
		d.unshare()
	}
	end := off + int64(len(p))
	f.extent = max(f.extent, end)
	f.size = max(f.size, end)
	for len(p) > 0 {
		i, at := off/chunkBytes, int(off%chunkBytes)
		n := min(len(p), chunkBytes-at)
		d.change(f, i, at, p[:n])
		off += int64(n)
		p = p[n:]
	}
}

// unshare gives up ownership of all chunks, so that they are copied before being overwritten. This is necessary because
// a File returned by Files may still refer to them. Appends need no copy: a File never reads beyond its own length.
func (d *Disk) unshare() {
	if d.viewed {
		d.owner, d.viewed = new(owner), false
	}
}

// change overwrites part of one chunk and updates the content hash.
func (d *Disk) change(f *file, i int64, at int, p []byte) {
	c := d.ownChunk(f, i)
	lo, hi := at&^7, (at+len(p)+7)&^7
	word := (i*chunkBytes + int64(lo)) / 8
	f.sum -= wordSum(c.data[lo:hi], word)
	copy(c.data[at:], p)
	f.sum += wordSum(c.data[lo:hi], word)
}

// zero clears [from, to) and frees the chunks that the range covers entirely.
func (d *Disk) zero(f *file, from, to int64) {
	if from < to {
		d.unshare()
	}
	for from < to {
		i, at := from/chunkBytes, from%chunkBytes
		n := min(to-from, chunkBytes-at)
		from += n
		if i >= int64(len(f.chunks)) || f.chunks[i] == nil {
			continue
		}
		if at == 0 && (n == chunkBytes || from >= f.extent) {
			d.drop(f, i)
			continue
		}
		d.change(f, i, int(at), zeros[:n])
	}
}

// zeros is a read-only source of zero bytes.
var zeros [chunkBytes]byte

// drop replaces a chunk with zeros.
func (d *Disk) drop(f *file, i int64) {
	c := f.chunks[i]
	f.sum -= wordSum(c.data[:], i*chunkBytes/8)
	d.ownTable(f, i)
	f.chunks[i] = nil
	if c.owner == d.owner {
		d.own -= chunkBytes
	}
}

// ownChunk returns chunk i for writing, copying it first if it may be shared.
func (d *Disk) ownChunk(f *file, i int64) *chunk {
	if i < int64(len(f.chunks)) && f.chunks[i] != nil && f.chunks[i].owner == d.owner {
		return f.chunks[i]
	}
	if d.viewed && i < int64(len(f.chunks)) {
		f.table = nil // a File may be reading this slot
	}
	d.ownTable(f, i)
	c := &chunk{owner: d.owner}
	if old := f.chunks[i]; old != nil {
		c.data = old.data
	}
	f.chunks[i] = c
	d.own += chunkBytes
	return c
}

// ownTable makes f.chunks safe to modify in place and long enough for index i.
func (d *Disk) ownTable(f *file, i int64) {
	if f.table != d.owner {
		f.chunks = append(make([]*chunk, 0, len(f.chunks)+1), f.chunks...)
		f.table = d.owner
	}
	for i >= int64(len(f.chunks)) {
		f.chunks = append(f.chunks, nil)
	}
}

// read returns a copy of the bytes in [from, to).
func (f *file) read(from, to int64) []byte {
	if to <= from {
		return nil
	}
	out := make([]byte, to-from)
	for p := out; len(p) > 0; {
		i, at := from/chunkBytes, from%chunkBytes
		n := min(int64(len(p)), chunkBytes-at)
		if i < int64(len(f.chunks)) && f.chunks[i] != nil {
			copy(p[:n], f.chunks[i].data[at:])
		}
		p = p[n:]
		from += n
	}
	return out
}

// wordSum returns the sum of a position-dependent hash of each nonzero 8-byte word of p; word is the position of the
// first. Such a sum can be updated incrementally in any order, and zeros contribute nothing.
func wordSum(p []byte, word int64) (sum uint64) {
	for ; len(p) >= 8; p = p[8:] {
		if w := binary.LittleEndian.Uint64(p); w != 0 {
			sum += mix(w ^ mix(uint64(word)+1))
		}
		word++
	}
	return sum
}

// mix is a bijective 64-bit mixing function, built from xor-shifts and multiplications by odd numbers.
func mix(x uint64) uint64 {
	x ^= x >> 32
	x *= 0x9fb21c651e98df25
	x ^= x >> 29
	x *= 0xd6e8feb86659fd93
	return x ^ x>>32
}
