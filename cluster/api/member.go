package api

import (
	"fmt"
	"strconv"
	"strings"

	"etcdscope/mvcc"
	"etcdscope/raft"
)

// MemberName is how a member is called in an answer.
func MemberName(id raft.ID) string {
	if id == raft.None {
		return "nobody"
	}
	return fmt.Sprintf("n%d", uint64(id))
}

// InitialMember is a member that is there from the beginning.
func InitialMember(id raft.ID) mvcc.Member {
	n := uint64(id)
	return mvcc.Member{ID: n, Name: MemberName(id), PeerURLs: []string{PeerURL(n)}, ClientURLs: []string{ClientURL(n)}}
}

// PeerURL is where a member listens for the others.
func PeerURL(id uint64) string { return fmt.Sprintf("http://10.0.0.%d:2380", id) }

// ClientURL is where a member listens for clients.
func ClientURL(id uint64) string { return fmt.Sprintf("http://10.0.0.%d:2379", id) }

// PeerURLs are the addresses in a list of them; an empty one means the member's own.
func PeerURLs(list string, id raft.ID) []string {
	if list != "" {
		return strings.Split(list, ",")
	}
	return []string{PeerURL(uint64(id))}
}

// FormatClusterID is a cluster ID as etcd writes it in its log.
func FormatClusterID(id uint64) string { return strconv.FormatUint(id, 16) }
