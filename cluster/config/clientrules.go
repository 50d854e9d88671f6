package config

// Names of the client rules.
const (
	RuleWatchResume  = "watch-resume"
	RuleNoBlindRetry = "no-blind-retry"

	RuleLockOrder       = "lock-order-by-create-revision"
	RuleLockPredecessor = "lock-waits-for-predecessor"
	RuleLockVerifyKey   = "lock-reads-own-key-again"
	RuleLockFencing     = "lock-fencing"
	RuleSessionKeyLease = "session-key-has-lease"
	RuleSessionExpiry   = "session-ends-with-lease"
)

// ClientRules lists the rules of etcd's client library and its concurrency package.
var ClientRules = []Rule{
	{Name: RuleWatchResume, Source: "etcd clientv3 watchGrpcStream.resume"},
	{Name: RuleNoBlindRetry, Source: "etcd clientv3 isSafeRetryMutableRPC"},
	{Name: RuleLockOrder, Source: "etcd concurrency Mutex.tryAcquire, waitDeletes"},
	{Name: RuleLockPredecessor, Source: "etcd concurrency waitDeletes"},
	{Name: RuleLockVerifyKey, Source: "etcd concurrency Mutex.Lock; Jepsen etcd 3.4.3"},
	{Name: RuleLockFencing, Source: "etcd concurrency Mutex.IsOwner; Kleppmann, How to do distributed locking"},
	{Name: RuleSessionKeyLease, Source: "etcd concurrency Mutex.tryAcquire, Election.Campaign"},
	{Name: RuleSessionExpiry, Source: "etcd concurrency Session.Done; etcdctl lock, elect"},
}
