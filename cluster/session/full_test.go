package session

import (
	"bytes"
	"errors"
	"io"
	"strings"
	"syscall"
	"testing"
	"testing/iotest"
)

// limitedFile is a file on a disk with limited free space.
type limitedFile struct {
	data []byte
	left int
}

func (r *limitedFile) WriteAt(p []byte, off int64) (int, error) {
	if r.left -= len(p); r.left < 0 {
		return 0, syscall.ENOSPC
	}
	r.data = append(r.data, make([]byte, int(off)+len(p)-len(r.data))...)
	return copy(r.data[off:], p), nil
}

func (r *limitedFile) Truncate(size int64) error {
	r.data = append(r.data, make([]byte, int(size)-len(r.data))...)
	return nil
}

// TestCopyOnAFullDisk copies sparse files of various lengths and checks that a full disk is not mistaken for EOF.
func TestCopyOnAFullDisk(t *testing.T) {
	for _, text := range []string{
		"", "short", strings.Repeat("x", 64<<10), strings.Repeat("x", 100<<10) + strings.Repeat("\x00", 200<<10),
		strings.Repeat("\x00", 70<<10) + "end",
	} {
		to := &limitedFile{left: len(text)}
		if err := copySparse(to, strings.NewReader(text)); err != nil || !bytes.Equal(to.data, []byte(text)) {
			t.Errorf("%d bytes become %d: %v", len(text), len(to.data), err)
		}
		if strings.Trim(text, "\x00") == "" {
			continue
		}
		if err := copySparse(&limitedFile{}, strings.NewReader(text)); !errors.Is(err, syscall.ENOSPC) {
			t.Errorf("%d bytes on a full disk: %v", len(text), err)
		}
	}
	torn := io.MultiReader(strings.NewReader("half"), iotest.ErrReader(syscall.EIO))
	if err := copySparse(&limitedFile{left: 9}, torn); !errors.Is(err, syscall.EIO) {
		t.Errorf("a file that cannot be read to its end: %v", err)
	}
}
