package mvcc

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"unicode/utf8"

	bolt "go.etcd.io/bbolt"
)

// ErrNotEtcdDB is returned for a file that is not an etcd database at all, as opposed to a damaged one.
var ErrNotEtcdDB = errors.New("not a database of etcd")

// fileTypes lists the types of file that are often mistaken for a database, with a hint for the user.
var fileTypes = []struct {
	what, advice string
	is           func(data []byte) bool
}{
	{"empty", "name a snapshot file", func(data []byte) bool { return len(data) == 0 }},
	{"a compressed file", "unpack it first", func(data []byte) bool { return bytes.HasPrefix(data, []byte("\x1f\x8b")) }},
	{"a WAL segment", "the keys are in member/snap/db", func(data []byte) bool {
		return len(data) > 8 && bytes.HasPrefix(data[8:], []byte{8, 4, 16}) // a WAL segment starts with a CRC record (type 4)
	}},
	{"a .snap file", "the keys are in the db file in the same directory", func(data []byte) bool {
		_, n := binary.Uvarint(data[min(1, len(data)):]) // the CRC field precedes the data field
		return n > 0 && data[0] == 8 && bytes.HasPrefix(data[1+n:], []byte{18})
	}},
	{"a text file", "name a snapshot file", func(data []byte) bool {
		head := data[:min(len(data), 512)]
		return utf8.Valid(head[:max(0, len(head)-utf8.UTFMax)]) && !bytes.ContainsAny(head, "\x00\x01\x02\x03\x04")
	}},
	{"a file of an unknown kind", "name a snapshot file", func(data []byte) bool {
		magic := binary.LittleEndian.AppendUint32(nil, boltMagic)
		begins := bytes.HasPrefix(data, []byte{0, 0, 0, 0, 0, 0, 0, 0, 4}) // header of meta page 0
		return !begins && !bytes.Contains(data[:min(len(data), 2*pageSizeMax)], magic)
	}},
}

// detectFileType returns an ErrNotEtcdDB that names the type of a file that bbolt cannot open, or nil if the file looks
// like a damaged database.
func detectFileType(data []byte) error {
	for _, k := range fileTypes {
		if k.is(data) {
			return fmt.Errorf("it is %s, %w: %s", k.what, ErrNotEtcdDB, k.advice)
		}
	}
	return nil
}

// checkEtcdSchema rejects a bbolt file that was not written by etcd.
func checkEtcdSchema(tx *bolt.Tx) error {
	if tx.Bucket([]byte(bucketKey)) == nil {
		return fmt.Errorf("it is the bbolt file of another program, %w: it has no bucket %q", ErrNotEtcdDB, bucketKey)
	}
	return nil
}
