package wal

// pageWriter tracks how many bytes etcd's PageWriter would have written to the file. This package writes each Save at
// once, but etcd decides when to cut a segment from the file offset, and its writer buffers up to 128 KiB.
type pageWriter struct {
	written  int64 // bytes written to the file
	buffered int64
}

const (
	pageBytes   = 8 * sectorBytes
	maxBuffered = 128 << 10
)

// frame accounts for a frame of n bytes. etcd writes the length field and the record separately.
func (w *pageWriter) frame(n int64) {
	w.write(lengthBytes)
	w.write(n - lengthBytes)
}

// write accounts for n bytes. If they overflow the buffer, it completes the current page, flushes, writes whole pages
// directly and buffers the remainder.
func (w *pageWriter) write(n int64) {
	if w.buffered+n <= maxBuffered {
		w.buffered += n
		return
	}
	slack := (pageBytes - (w.written+w.buffered)%pageBytes) % pageBytes
	if slack > n {
		w.buffered += n
		return
	}
	n -= slack
	w.flush(slack)
	if n > pageBytes {
		w.written += n / pageBytes * pageBytes
		n %= pageBytes
	}
	w.buffered = n
}

// flush accounts for writing the buffer and n more bytes to the file.
func (w *pageWriter) flush(n int64) {
	w.written += w.buffered + n
	w.buffered = 0
}
