package mvcc

// Bucket is the name of a bucket in an etcd database. All buckets are top-level and exist even when empty.
type Bucket string

// Buckets that callers can access through Row and SetRow.
const (
	BucketAlarm          Bucket = "alarm"
	BucketAuth           Bucket = "auth"
	BucketAuthRoles      Bucket = "authRoles"
	BucketAuthUsers      Bucket = "authUsers"
	BucketCluster        Bucket = "cluster"
	BucketLease          Bucket = "lease"
	BucketMembers        Bucket = "members"
	BucketMembersRemoved Bucket = "members_removed"
	BucketMeta           Bucket = "meta"
)

const (
	bucketKey  = "key"
	bucketMeta = string(BucketMeta)
)

// buckets lists all bucket names, sorted.
var buckets = [...]string{
	string(BucketAlarm), string(BucketAuth), string(BucketAuthRoles), string(BucketAuthUsers),
	string(BucketCluster), bucketKey, string(BucketLease), string(BucketMembers),
	string(BucketMembersRemoved), bucketMeta,
}

// keyBucketAt is the index of the key bucket in buckets.
const keyBucketAt = 5

// rowCounts holds the number of rows in each bucket, indexed like buckets.
type rowCounts [len(buckets)]int64

// add adds n to the count of a bucket. at is -1 for a bucket outside etcd's schema, which is ignored.
func (r *rowCounts) add(at int, n int64) {
	if at >= 0 {
		r[at] += n
	}
}

// BucketView describes one bucket of the db file.
type BucketView struct {
	Name Bucket
	Rows int64
}

// Keys of the meta bucket.
const (
	metaConsistentIndex  = "consistent_index" // 8 bytes big-endian
	metaTerm             = "term"             // 8 bytes big-endian
	metaStorageVersion   = "storageVersion"
	metaScheduledCompact = "scheduledCompactRev" // encoded revision
	metaFinishedCompact  = "finishedCompactRev"  // encoded revision
	metaConfState        = "confState"           // raftpb.ConfState as JSON
)

// StorageVersion is the storage schema version of etcd 3.7.
const StorageVersion = "3.7.0"
