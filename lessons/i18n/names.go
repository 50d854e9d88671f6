package i18n

import (
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// Member returns the name of a member, such as "n1".
func Member(id raft.ID) string {
	const names = "n0n1n2n3n4n5n6n7n8n9" // avoids an allocation on a hot path
	if id < 10 {
		return names[2*id : 2*id+2]
	}
	return "n" + Number(id)
}

// MemberNames returns the names of the given members.
func MemberNames(ids []raft.ID) []string {
	names := make([]string, len(ids))
	for i, id := range ids {
		names[i] = Member(id)
	}
	return names
}

// Members returns a list of members, such as "n1, n2, n3".
func Members(l Lang, ids []raft.ID) string { return List(l, MemberNames(ids)) }

// MemberList returns a list of members for use in a sentence, such as "n1, n2 and n3".
func MemberList(l Lang, ids []raft.ID) string {
	last := len(ids) - 1
	if last < 1 {
		return Members(l, ids)
	}
	return Members(l, ids[:last]) + Text("word.list-and")[l] + Member(ids[last])
}

// Client returns the default name of a client, such as "client 1".
func Client(l Lang, id int) string { return Text("word.client")[l] + " " + strconv.Itoa(id) }

// Names holds the names that a lesson gives to its clients, starting with client 1. The nil value names no client.
type Names []string

// With returns n with the names that clients have in v: those given by the user, and those of external programs that n
// does not name. Clients without a name are empty.
func (n Names) With(v *state.View) Names {
	for _, c := range v.Clients {
		if name := v.ClientName(c.ID); name != "" && (c.Alias != "" || c.ID > len(n) || n[c.ID-1] == "") {
			n = slices.Concat(n, make(Names, max(0, c.ID-len(n))))
			n[c.ID-1] = name
		}
	}
	return n
}

// Client returns the name of a client, or its default name if it has none.
func (n Names) Client(l Lang, id int) string {
	switch {
	case id < 1 || id > len(n) || n[id-1] == "":
		return Client(l, id)
	case l == Chinese:
		return strings.ToLower(n[id-1]) // lower case, like the keys and values in the same sentence
	}
	return n[id-1]
}

// abbreviation returns the short name of a client: "c3", or its name in lower case.
func (n Names) abbreviation(id int) string {
	if id < 1 || id > len(n) || n[id-1] == "" {
		return "c" + strconv.Itoa(id)
	}
	return strings.ToLower(n[id-1])
}
