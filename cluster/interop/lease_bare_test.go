package interop

import (
	"encoding/binary"
	"path/filepath"

	bolt "go.etcd.io/bbolt"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/server/v3/lease/leasepb"
	"google.golang.org/protobuf/proto"
)

// bareLessor is a lower bound for lease performance: it only writes etcd's rows in bbolt transactions. It has no index,
// keeps no leases in memory, and assumes that IDs start at 1 and have one key each.
type bareLessor struct {
	tb   failer
	db   *bolt.DB
	keys [][]byte // by ID
	rev  int64
	rows []bareRow // uncommitted
}

type bareRow struct{ bucket, key, value []byte } // a nil value deletes the row

var bareKeys, bareLeases = []byte("key"), []byte("lease")

func newBareLessor(tb failer, dir string) *bareLessor {
	tb.Helper()
	db, err := bolt.Open(filepath.Join(runDir(tb, dir), "db"), 0o600, &bolt.Options{
		NoSync: true, NoGrowSync: true, NoFreelistSync: true, FreelistType: bolt.FreelistMapType, NoStatistics: true,
	})
	check(tb, err)
	check(tb, db.Update(func(tx *bolt.Tx) error {
		for _, name := range [][]byte{bareKeys, bareLeases} {
			_, err := tx.CreateBucket(name)
			check(tb, err)
		}
		return nil
	}))
	return &bareLessor{tb: tb, db: db, rev: 1}
}

func (b *bareLessor) add(bucket, key []byte, m proto.Message) {
	value, err := proto.Marshal(m)
	check(b.tb, err)
	b.rows = append(b.rows, bareRow{bucket, key, value})
}

// change adds a row at the next revision. mark is the tombstone suffix, or "".
func (b *bareLessor) change(kv *mvccpb.KeyValue, mark string) {
	b.rev++
	row := binary.BigEndian.AppendUint64(nil, uint64(b.rev))
	b.add(bareKeys, append(row, "_\x00\x00\x00\x00\x00\x00\x00\x00"+mark...), kv)
}

func leaseRow(id int64) []byte { return binary.BigEndian.AppendUint64(nil, uint64(id)) }

func (b *bareLessor) grant(id, ttl int64) error {
	b.add(bareLeases, leaseRow(id), &leasepb.Lease{ID: id, TTL: ttl})
	return nil
}

func (b *bareLessor) put(key []byte, id int64) {
	b.keys = append(b.keys, key)
	rev := b.rev + 1
	b.change(&mvccpb.KeyValue{Key: key, Value: key, Lease: id, CreateRevision: rev, ModRevision: rev, Version: 1}, "")
}

func (b *bareLessor) revoke(id int64) error {
	b.rows = append(b.rows, bareRow{bucket: bareLeases, key: leaseRow(id)})
	b.change(&mvccpb.KeyValue{Key: b.keys[id-1]}, "t")
	return nil
}

func (b *bareLessor) commit() error {
	defer func() { b.rows = b.rows[:0] }()
	return b.db.Update(func(tx *bolt.Tx) error {
		tx.Bucket(bareKeys).FillPercent = 0.9 // as in both implementations
		for _, r := range b.rows {
			if bucket := tx.Bucket(r.bucket); r.value == nil {
				check(b.tb, bucket.Delete(r.key))
			} else {
				check(b.tb, bucket.Put(r.key, r.value))
			}
		}
		return nil
	})
}

func (b *bareLessor) close(tb failer) { tb.Helper(); check(tb, b.db.Close()) }
