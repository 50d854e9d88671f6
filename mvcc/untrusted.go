package mvcc

import (
	"bytes"
	"errors"
	"io"
)

// OpenUntrusted is like OpenBytes, but defers errors: an invalid file is kept unchanged, and the error is returned when
// the backend is first used.
func OpenUntrusted(dir string, data []byte) (*Backend, error) {
	b, damage := OpenBytes(dir, data)
	if damage == nil {
		return b, nil
	}
	b, err := NewBackend(dir)
	if err != nil {
		return nil, errors.Join(damage, err)
	}
	if b.image, b.fresh, err = readImage(bytes.NewReader(data), int64(len(data)), nil); err != nil {
		return nil, err
	}
	b.image.damage = damage
	return b, nil
}

// WriteRaw is like WriteTo, but also writes a file that is too damaged to open.
func (b *Backend) WriteRaw(w io.Writer) (int64, error) {
	err := b.ensureOpen()
	if err != nil && !b.closed && b.image != nil {
		return b.image.WriteTo(w)
	}
	if err != nil {
		return 0, err
	}
	return b.WriteTo(w)
}
