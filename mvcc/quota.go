package mvcc

import (
	"slices"

	bolt "go.etcd.io/bbolt"
)

// Parameters for estimating the size of a db file from the size of its rows.
const (
	pageBytes  = 4096
	fixedPages = 4 // two meta pages, the freelist and the root
	rowsInPage = pageBytes * 9 / 10
)

// pagesFor returns the number of pages in a file with used bytes of rows.
func pagesFor(used int64) int64 { return fixedPages + max(1, (used+rowsInPage-1)/rowsInPage) }

func (b *Backend) count(bytes int64, rows *rowCounts) {
	b.used += bytes
	for i, n := range rows {
		b.counts[i] += n
	}
	b.high = max(b.high, pagesFor(b.used))
}

// recount recomputes the size and row counts by scanning the file.
func (b *Backend) recount() error {
	b.used, b.high, b.counts = 0, 0, rowCounts{}
	var used int64
	var rows rowCounts
	err := b.view(func(tx *bolt.Tx) error {
		return tx.ForEach(func(name []byte, bucket *bolt.Bucket) error {
			at := slices.Index(buckets[:], string(name))
			return bucket.ForEach(func(k, v []byte) error {
				used += rowBytes(k, v)
				rows.add(at, 1)
				return nil
			})
		})
	})
	b.count(used, &rows)
	return err
}

// Size returns the size of the db file in bytes. It shrinks only by defragmentation. It is estimated from the rows,
// because bbolt's layout varies between runs and quota checks must be deterministic.
func (b *Backend) Size() int64 { return max(b.high, pagesFor(0)) * pageBytes }

// SizeInUse returns Size minus the free pages, such as those left by compaction.
func (b *Backend) SizeInUse() int64 { return pagesFor(b.used) * pageBytes }

// DefaultQuota is the default of etcd's --quota-backend-bytes.
const DefaultQuota = 2 << 30

// Fixed costs of requests in bytes, from etcd's storage/quota.go.
const (
	putOverhead = 256 // index entry, revision and page
	leaseCost   = 64
)

// QuotaAllows reports whether a request of the given cost fits in a db file of the given size. All values are in bytes.
// A quota of 0 means DefaultQuota, and a negative quota means no limit.
func QuotaAllows(quota, size, cost int64) bool {
	if quota == 0 {
		quota = DefaultQuota
	}
	return quota < 0 || size+cost < quota
}

// PutCost returns the quota cost of a put, in bytes.
func PutCost(key, value []byte) int64 { return putOverhead + int64(len(key)+len(value)) }

// LeaseCost returns the quota cost of a lease grant, in bytes.
func LeaseCost() int64 { return leaseCost }
