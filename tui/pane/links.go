package pane

import (
	"math/bits"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/transport"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/theme"
)

// linkText is what is wrong with the network, or nothing. It is made again when the links are another value.
type linkText struct {
	of    *transport.Links
	theme *theme.Theme
	lang  i18n.Lang
	n     int
	list  []string
}

// mostLinks is how many links are told of one by one.
const mostLinks = 4

// get returns the sentences for the scene's links.
func (t *linkText) get(s *Input) []string {
	n := len(s.View.Members)
	if t.theme != nil && t.of == s.View.Links && t.theme == s.Theme && t.lang == s.Lang && t.n == n {
		return t.list
	}
	*t = linkText{of: s.View.Links, theme: s.Theme, lang: s.Lang, n: n, list: t.list[:0]}
	group := linkGroups(s, n)
	split := n > 0 && group[0] != 1<<n-1 && partitioned(s, n, &group)
	if split {
		t.list = append(t.list, s.say("standing.network-parted", "groups", groups(s, n, &group)))
	}
	for from := raft.ID(1); int(from) <= n; from++ {
		for to := from + 1; int(to) <= n; to++ {
			if split && group[from-1]&(1<<(to-1)) == 0 {
				continue
			}
			there, back := s.link(from, to), s.link(to, from)
			if there.Cut && back.Cut {
				t.add(s, i18n.Text("standing.link-broken"), from, to, 0)
				continue
			}
			t.one(s, from, to, there)
			t.one(s, to, from, back)
		}
	}
	if more := len(t.list) - mostLinks; more > 1 {
		t.list = append(t.list[:mostLinks], s.say("standing.more-links-wrong", "n", i18n.Number(int64(more))))
	}
	return t.list
}

func (t *linkText) add(s *Input, words i18n.String, one, other raft.ID, n int64) {
	text := s.tell(words, "one", i18n.Member(one), "other", i18n.Member(other), "n", i18n.Number(n))
	t.list = append(t.list, text)
}

// one tells what is wrong with one direction of a link.
func (t *linkText) one(s *Input, from, to raft.ID, l transport.Link) {
	if l.Cut {
		t.add(s, i18n.Text("standing.link-broken-one"), from, to, 0)
	}
	if l.Hold {
		t.add(s, i18n.Text("standing.link-held-back"), from, to, 0)
	}
	if l.Delay > 0 {
		t.add(s, i18n.Text("standing.link-delayed"), from, to, int64(l.Delay/clock.Millisecond))
	}
	if l.Loss > 0 {
		t.add(s, i18n.Text("standing.link-loses"), from, to, int64(l.Loss))
	}
}

// linkGroups returns for each member the set of members that it can reach both ways, itself included, over any
// number of whole links.
func linkGroups(s *Input, n int) (group [config.MaxNodes]uint16) {
	for i := range n {
		group[i] = 1 << i
		for j := range n {
			if i != j && !s.link(raft.ID(i+1), raft.ID(j+1)).Cut && !s.link(raft.ID(j+1), raft.ID(i+1)).Cut {
				group[i] |= 1 << j
			}
		}
	}
	for via := range n {
		for i := range n {
			if group[i]&(1<<via) != 0 {
				group[i] |= group[via]
			}
		}
	}
	return group
}

// partitioned reports whether all links between different groups are cut in both directions.
func partitioned(s *Input, n int, group *[config.MaxNodes]uint16) bool {
	for i := range n {
		for j := range n {
			if group[i]&(1<<j) == 0 && !s.link(raft.ID(i+1), raft.ID(j+1)).Cut {
				return false
			}
		}
	}
	return true
}

// groups writes the sides of a cut network: n1, n2 | n3, n4, n5.
func groups(s *Input, n int, group *[config.MaxNodes]uint16) string {
	var sides []string
	for i := range n {
		if bits.TrailingZeros16(group[i]) != i {
			continue
		}
		var side []raft.ID
		for set := group[i]; set != 0; set &= set - 1 {
			side = append(side, raft.ID(bits.TrailingZeros16(set)+1))
		}
		sides = append(sides, i18n.Members(s.lang(), side))
	}
	return strings.Join(sides, " | ")
}
