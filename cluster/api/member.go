package api

import (
	"fmt"
	"strconv"
	"strings"

	"etcdscope/mvcc"
	"etcdscope/raft"
)

// MemberName returns the name of a member, such as "n1", or "nobody" for raft.None.
func MemberName(id raft.ID) string {
	if id == raft.None {
		return "nobody"
	}
	return fmt.Sprintf("n%d", uint64(id))
}

// InitialMember returns the membership record, with the default name and URLs, of a member of the initial cluster.
func InitialMember(id raft.ID) mvcc.Member {
	n := uint64(id)
	return mvcc.Member{ID: n, Name: MemberName(id), PeerURLs: []string{PeerURL(n)}, ClientURLs: []string{ClientURL(n)}}
}

// PeerURL returns the default URL on which a member listens for peers.
func PeerURL(id uint64) string { return fmt.Sprintf("http://10.0.0.%d:2380", id) }

// ClientURL returns the default URL on which a member listens for clients.
func ClientURL(id uint64) string { return fmt.Sprintf("http://10.0.0.%d:2379", id) }

// PeerURLs splits a comma-separated list of URLs. For an empty list it returns the default peer URL of member id.
func PeerURLs(list string, id raft.ID) []string {
	if list != "" {
		return strings.Split(list, ",")
	}
	return []string{PeerURL(uint64(id))}
}

// FormatClusterID formats a cluster ID in hexadecimal, as etcd does in its logs.
func FormatClusterID(id uint64) string { return strconv.FormatUint(id, 16) }
