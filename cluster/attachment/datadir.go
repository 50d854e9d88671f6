package attachment

import (
	"archive/tar"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"
)

// DataDir is a member's data directory that is attached to a command, such as one written by "export".
type DataDir struct {
	Name    string  // directory name, for display
	Archive Content // tar archive created by PackDir
}

// DataFile is a file in a data directory. The bytes between len(Data) and Size are zeros, because etcd preallocates its
// WAL segments.
type DataFile struct {
	Name string // base name, unique within the data directory
	Size int64
	Data []byte
}

// Limits on an untrusted data directory.
const (
	maxDataFiles = 100
	maxDataSize  = 1 << 30 // per file, including trailing zeros
	sizeRecord   = "ETCDSCOPE.size"
)

// PackDir archives the WAL segments, snapshots and databases under member/ in dir. It ignores other files.
func PackDir(dir fs.FS) (Content, error) {
	var out bytes.Buffer
	w := tar.NewWriter(&out)
	for _, sub := range []string{"member/snap", "member/wal"} {
		entries, err := fs.ReadDir(dir, sub)
		if err != nil {
			return nil, err
		}
		for _, e := range entries {
			if !isDataFile(e.Name()) || !e.Type().IsRegular() {
				continue
			}
			if err := packFile(w, dir, path.Join(sub, e.Name())); err != nil {
				return nil, err
			}
			if out.Len() > MaxSize {
				return nil, errTooLarge(MaxSize)
			}
		}
	}
	return out.Bytes(), w.Close()
}

// packFile adds a file to the archive without its trailing zeros.
func packFile(w *tar.Writer, dir fs.FS, name string) error {
	f, err := dir.Open(name)
	if err != nil {
		return err
	}
	data, size, err := readTrimmed(f)
	if err = errors.Join(err, f.Close()); err != nil {
		return err
	}
	h := &tar.Header{Name: name, Mode: 0o600, Size: int64(len(data)), Format: tar.FormatPAX}
	h.PAXRecords = map[string]string{sizeRecord: strconv.FormatInt(size, 10)}
	if err := w.WriteHeader(h); err != nil {
		return err
	}
	_, err = w.Write(data)
	return err
}

// readTrimmed reads all of r. It returns the data without trailing zeros, and the size including them.
func readTrimmed(r io.Reader) (data []byte, size int64, err error) {
	block := make([]byte, 64<<10)
	for err == nil {
		var n int
		n, err = io.ReadFull(r, block)
		if used := bytes.TrimRight(block[:n], "\x00"); len(used) > 0 {
			data = append(data, make([]byte, size-int64(len(data)))...)
			data = append(data, used...)
		}
		if size += int64(n); size > maxDataSize || len(data) > MaxSize {
			return nil, 0, errTooLarge(maxDataSize)
		}
	}
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		err = nil
	}
	return data, size, err
}

func errTooLarge(limit int64) error {
	return fmt.Errorf("data directory is larger than %d bytes", limit)
}

// isDataFile reports whether a member would read a file with this name.
func isDataFile(name string) bool {
	return name == "db" || strings.HasSuffix(name, ".wal") || strings.HasSuffix(name, ".snap") ||
		strings.HasSuffix(name, ".snap.db")
}

// Files unpacks the archive. The archive is untrusted, so Files returns an error for unexpected or duplicate names and
// for excessive sizes.
func (d *DataDir) Files() (out []DataFile, err error) {
	r, budget := tar.NewReader(bytes.NewReader(d.Archive)), int64(MaxSize)
	for {
		h, err := r.Next()
		if errors.Is(err, io.EOF) && len(out) > 0 {
			return out, nil
		}
		if err != nil {
			return nil, fmt.Errorf("read data directory archive: %w", err)
		}
		f := DataFile{Name: path.Base(h.Name)}
		f.Size, err = strconv.ParseInt(h.PAXRecords[sizeRecord], 10, 64)
		duplicate := slices.ContainsFunc(out, func(o DataFile) bool { return o.Name == f.Name })
		needed := f.memoryNeeded(h.Size)
		if budget -= needed; err != nil || duplicate || len(out) == maxDataFiles || needed < 0 || budget < 0 {
			return nil, fmt.Errorf("data directory archive has an invalid, duplicate or oversized file %q", h.Name)
		}
		if f.Data, err = io.ReadAll(r); err != nil {
			return nil, fmt.Errorf("read data directory archive: %w", err)
		}
		if f.isDatabase() {
			f.Data = append(f.Data, make([]byte, f.Size-h.Size)...)
		}
		out = append(out, f)
	}
}

// memoryNeeded returns the memory needed to unpack f, given the number of bytes stored in the archive. It returns -1 if
// the name or size is invalid.
func (f *DataFile) memoryNeeded(stored int64) int64 {
	switch {
	case !isDataFile(f.Name) || stored > f.Size || f.Size > maxDataSize:
		return -1
	case f.isDatabase():
		return f.Size
	}
	return stored
}

// isDatabase reports whether f is a bbolt file, whose trailing zeros are pages that must be restored.
func (f *DataFile) isDatabase() bool { return strings.HasSuffix(f.Name, "db") }
