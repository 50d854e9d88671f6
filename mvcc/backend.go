package mvcc

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"time"

	bolt "go.etcd.io/bbolt"
)

var errClosed = errors.New("mvcc: the backend is closed")

// maxFileBytes is the size of the largest db file that can be loaded. It is etcd's suggested maximum for
// --quota-backend-bytes.
const maxFileBytes = 8 << 30

// Backend is a bbolt database in a private directory. The file is created on first use and opened with NoSync.
//
// No write transaction stays open between calls, so the file is always consistent between them.
type Backend struct {
	dir    string
	image  *image // contents of the file when last captured; nil if nothing has been written
	fresh  int64  // bytes of image not shared with an earlier image
	dirty  bool   // whether the file has changed since image was captured
	db     *bolt.DB
	read   readTx
	path   string
	closed bool
	broken error // set after bbolt has panicked; the file is then unusable

	bare   bool      // whether to omit the storage version from a new file
	used   int64     // total size of all rows, in bytes
	counts rowCounts // number of rows in each bucket
	high   int64     // high-water mark in pages, reset by defragmentation
	defrag *defrag   // nil unless a defragmentation is in progress
	mark   fileMark  // reported by Info

	device  Device     // nil means a fault-free device
	durable *fileState // state to revert to on power loss, or nil if all commits are durable
}

// NewBackend returns an empty backend whose file will be created in dir, a private temporary directory.
func NewBackend(dir string) (*Backend, error) {
	info, err := os.Stat(dir)
	if err != nil {
		return nil, fmt.Errorf("backend directory: %w", err)
	}
	if !info.IsDir() {
		return nil, fmt.Errorf("backend directory: %s is not a directory", dir)
	}
	return &Backend{dir: dir}, nil
}

// OpenBytes returns a backend initialized from the contents of an etcd db file, or of a snapshot file with its trailing
// SHA-256. It returns ErrDamaged or ErrNotEtcdDB if the data is invalid.
func OpenBytes(dir string, data []byte) (*Backend, error) {
	b, err := openAsIs(dir, data)
	if err != nil {
		return nil, err
	}
	if err := b.update(upgradeSchema); err != nil {
		return nil, errors.Join(err, b.Close())
	}
	if err := b.recount(); err != nil {
		return nil, errors.Join(err, b.Close())
	}
	if b.counts[keyBucketAt] > maxImportedRows {
		return nil, errors.Join(errTooManyRows, b.Close())
	}
	return b, nil
}

// openAsIs is like OpenBytes, but does not create missing buckets.
func openAsIs(dir string, data []byte) (*Backend, error) {
	b, err := NewBackend(dir)
	if err != nil {
		return nil, err
	}
	if data, err = checkFile(data); err != nil {
		return nil, err
	}
	b.image, b.fresh, err = readImage(bytes.NewReader(data), int64(len(data)), nil)
	return b, err
}

// upgradeSchema checks that the file is an etcd database and creates the buckets that older etcd versions lack.
func upgradeSchema(tx *bolt.Tx) error {
	if err := checkEtcdSchema(tx); err != nil {
		return err
	}
	return makeBuckets(tx)
}

// makeBuckets creates any missing buckets of etcd's schema.
func makeBuckets(tx *bolt.Tx) error {
	for _, name := range buckets {
		if _, err := tx.CreateBucketIfNotExists([]byte(name)); err != nil {
			return fmt.Errorf("bucket %s: %w", name, err)
		}
	}
	return nil
}

// Clone returns an independent copy. The copy holds only an in-memory image, which shares unchanged pages with earlier
// images, and creates its own file on first use. It uses the same device until SetDevice is called.
func (b *Backend) Clone() (*Backend, error) {
	fresh, err := b.captureImage()
	if err != nil {
		return nil, err
	}
	c := &Backend{
		dir: b.dir, image: b.image, fresh: fresh, bare: b.bare, used: b.used, counts: b.counts, high: b.high,
		device: b.device, durable: b.durable, broken: b.broken, mark: b.mark,
	}
	if c.defrag, err = b.defrag.clone(); err != nil {
		return nil, err
	}
	return c, nil
}

// captureImage updates the image from the file and returns the number of bytes not shared with the previous image.
func (b *Backend) captureImage() (fresh int64, err error) {
	if b.closed {
		return 0, errClosed
	}
	if b.db == nil || !b.dirty {
		return 0, nil
	}
	m, fresh, err := readFileImage(b.path, b.image)
	if err != nil {
		return 0, fmt.Errorf("image of the db file: %w", err)
	}
	b.image, b.dirty = m, false
	return fresh, nil
}

// Close closes and removes the file. It is safe to call more than once.
func (b *Backend) Close() error {
	err := errors.Join(b.abandonDefrag(), b.release())
	b.closed, b.image, b.fresh = true, nil, 0
	return err
}

// release closes and removes the file, but keeps the image.
func (b *Backend) release() error {
	if b.path == "" {
		return nil
	}
	var err error
	if b.db != nil {
		err = b.closeReadTx()
	}
	if b.db != nil {
		err = errors.Join(err, b.guard(b.db.Close))
	}
	err = errors.Join(err, os.Remove(b.path))
	b.db, b.path, b.dirty = nil, "", false
	return err
}

// ImageBytes estimates the memory used by the backend's image, excluding shared pages.
func (b *Backend) ImageBytes() int64 {
	total := b.fresh
	if b.image != nil {
		total += int64(len(b.image.pages)) * 12 // one pointer and one checksum per page
	}
	if b.defrag != nil && b.defrag.target != nil {
		total += b.defrag.target.fresh
	}
	return total
}

// WriteTo writes the db file as of the last commit to w.
func (b *Backend) WriteTo(w io.Writer) (int64, error) {
	if b.db == nil && b.image != nil && b.broken == nil { // a snapshot, which nobody closes, must not create a file
		if err := b.image.verify(); err != nil {
			return 0, err
		}
		return b.image.WriteTo(w)
	}
	if err := b.ensureOpen(); err != nil {
		return 0, err
	}
	if _, err := b.captureImage(); err != nil {
		return 0, err
	}
	return b.image.WriteTo(w)
}

// FlipBit simulates disk corruption by flipping one bit of the file. The next access fails the checksum test and
// returns ErrDamaged. It is an error if offset is beyond both Size and the end of the file.
func (b *Backend) FlipBit(offset int64, bit uint) error {
	if err := b.ensureOpen(); err != nil {
		return err
	}
	if _, err := b.captureImage(); err != nil {
		return err
	}
	if offset < 0 || offset >= max(b.Size(), b.image.size()) {
		return fmt.Errorf("offset %d is outside the file of %d bytes", offset, b.image.size())
	}
	b.image = b.image.withFlippedBit(offset%b.image.size(), bit) // the file length may vary between runs
	return b.release()
}

// ensureOpen creates the file and opens it with bbolt, if it is not open yet.
func (b *Backend) ensureOpen() error {
	switch {
	case b.closed:
		return errClosed
	case b.broken != nil:
		return b.broken
	case b.db != nil:
		return nil
	}
	if b.image != nil {
		if err := b.image.verify(); err != nil {
			return err
		}
	}
	if err := b.writeFile(); err != nil {
		return errors.Join(fmt.Errorf("db file: %w", err), b.release())
	}
	if err := b.guard(b.openFile); err != nil {
		return errors.Join(fmt.Errorf("db file: %w", err), b.release())
	}
	if b.image != nil {
		return nil
	}
	if _, err := b.writeWhole(b.makeFile); err != nil {
		return errors.Join(fmt.Errorf("db file: %w", err), b.release())
	}
	return nil
}

// writeFile writes the image to a new file. The file is empty if there is no image.
func (b *Backend) writeFile() error {
	f, err := os.CreateTemp(b.dir, "db-*")
	if err != nil {
		return err
	}
	b.path = f.Name()
	if b.image != nil {
		_, err = b.image.WriteTo(f)
	}
	return errors.Join(err, f.Close())
}

func (b *Backend) openFile() error {
	db, err := bolt.Open(b.path, 0o600, &bolt.Options{
		Timeout:        time.Second, // the file is private, so fail instead of waiting for its lock
		PageSize:       imagePage,
		FreelistType:   bolt.FreelistMapType,
		NoSync:         true, // durability is simulated by Device
		NoGrowSync:     true,
		NoFreelistSync: true,
		NoStatistics:   true,
	})
	b.db = db
	return err
}

// makeFile initializes a newly created file.
func (b *Backend) makeFile(w *rowWriter) error {
	if err := makeBuckets(w.tx); err != nil || b.bare {
		return err
	}
	return w.set(bucketMeta, []byte(metaStorageVersion), []byte(StorageVersion))
}
