package config

// StopOnFsyncError names the rule that a member exits when fsync fails.
const StopOnFsyncError = "stop-on-fsync-error"

// RuleFsync names the rule that writes are synced. Without it, a member treats data in the page cache as durable.
const RuleFsync = "fsync"

// DiskRules lists the rules for handling disk errors.
var DiskRules = []Rule{{
	Name:   StopOnFsyncError,
	Source: "etcd raft loop (Fatal); Rebello et al., ATC'20",
	Safety: true,
}}
