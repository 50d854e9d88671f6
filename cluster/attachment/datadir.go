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

// DataDir is the data directory of a member as a command brings it along: what export wrote, or an old copy.
type DataDir struct {
	Name    string  // for people
	Archive Content // PackDir made it; Files reads it
}

// DataFile is a file of a data directory. Behind Data stand zeros up to Size: etcd preallocates its logs.
type DataFile struct {
	Name string // without directory: names are unique
	Size int64
	Data []byte
}

// What a stranger's directory may make a member hold.
const (
	maxDataFiles = 100
	maxDataSize  = 1 << 30 // of a file, zeros included
	sizeRecord   = "ETCDSCOPE.size"
)

// PackDir reads a data directory: the logs, snapshots and databases below member. Other files are left out.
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

// packFile writes a file without the zeros at its end.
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

// readTrimmed reads up to the last byte that is not zero, and counts the others.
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
	return fmt.Errorf("the data directory holds more than %d bytes", limit)
}

// isDataFile says whether a member would look at a file of this name.
func isDataFile(name string) bool {
	return name == "db" || strings.HasSuffix(name, ".wal") || strings.HasSuffix(name, ".snap") ||
		strings.HasSuffix(name, ".snap.db")
}

// Files unpacks the directory. An archive may come from a stranger.
func (d *DataDir) Files() (out []DataFile, err error) {
	r, budget := tar.NewReader(bytes.NewReader(d.Archive)), int64(MaxSize)
	for {
		h, err := r.Next()
		if errors.Is(err, io.EOF) && len(out) > 0 {
			return out, nil
		}
		if err != nil {
			return nil, fmt.Errorf("a packed data directory: %w", err)
		}
		f := DataFile{Name: path.Base(h.Name)}
		f.Size, err = strconv.ParseInt(h.PAXRecords[sizeRecord], 10, 64)
		duplicate := slices.ContainsFunc(out, func(o DataFile) bool { return o.Name == f.Name })
		needed := f.memoryNeeded(h.Size)
		if budget -= needed; err != nil || duplicate || len(out) == maxDataFiles || needed < 0 || budget < 0 {
			return nil, fmt.Errorf("a packed data directory cannot hold %q", h.Name)
		}
		if f.Data, err = io.ReadAll(r); err != nil {
			return nil, fmt.Errorf("a packed data directory: %w", err)
		}
		if f.isDatabase() {
			f.Data = append(f.Data, make([]byte, f.Size-h.Size)...)
		}
		out = append(out, f)
	}
}

// memoryNeeded is how much memory a file needs that holds so many bytes; below 0: there can be no such file.
func (f *DataFile) memoryNeeded(stored int64) int64 {
	switch {
	case !isDataFile(f.Name) || stored > f.Size || f.Size > maxDataSize:
		return -1
	case f.isDatabase():
		return f.Size
	}
	return stored
}

// isDatabase says whether the zeros at the end of a file are pages.
func (f *DataFile) isDatabase() bool { return strings.HasSuffix(f.Name, "db") }
