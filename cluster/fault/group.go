package fault

import (
	"slices"
	"strconv"
	"strings"

	"etcdscope/raft"
)

// Group is one fault as a user sees it: an Active, or all the link faults that one command injected, such as the cuts
// of a partition. It is never empty.
type Group []Active

// Groups returns the faults of l in groups, oldest first.
func (l List) Groups() (groups []Group) {
	for _, a := range l {
		i := slices.IndexFunc(groups, func(g Group) bool {
			return a.Type.Target == OnLink && !a.Type.IsGeneric() && g[0].Type == a.Type && g[0].Event == a.Event &&
				g[0].Arg == a.Arg
		})
		if i < 0 {
			i, groups = len(groups), append(groups, nil)
		}
		groups[i] = append(groups[i], a)
	}
	slices.SortStableFunc(groups, func(a, b Group) int { return int(a[0].Event) - int(b[0].Event) })
	return groups
}

// Label returns the fault's name, targets, argument and file, such as "delay n1->n2 50ms". Escape it before printing.
func (g Group) Label() string {
	a := &g[0]
	return strings.Join(strings.Fields(a.Type.Name+" "+g.targets()+" "+a.ArgText()+" "+a.File), " ")
}

// Repair returns the command line that removes g and leaves all other faults alone.
func (g Group) Repair() string {
	a, targets := &g[0], g.targets()
	if a.Type.IsGeneric() {
		return a.Type.Name + " " + targets + " " + a.Type.Unit.Format(0)
	}
	line := Subject{Member: targets, Client: targets}.substitute(strings.Replace(a.Type.Repair, "n1->n2", "n1", 1))
	return strings.TrimSpace(line + " " + a.File)
}

// targets formats the member, client or links of g. Senders with the same receivers are combined, as in "n1,n2->n3",
// and so are opposite directions, as in "n1,n2<->n3".
func (g Group) targets() string {
	switch a := &g[0]; a.Type.Target {
	case OnMember:
		return memberName(a.Member)
	case OnClient:
		return "c" + strconv.Itoa(a.Client)
	}
	var words []string
	bundles := g.bundles()
	for i, b := range bundles {
		switch opposite := slices.Index(bundles, bundle{b.to, b.from}); {
		case opposite < 0:
			words = append(words, b.from+"->"+b.to)
		case len(b.from) < len(b.to) || len(b.from) == len(b.to) && i < opposite:
			words = append(words, b.from+"<->"+b.to)
		}
	}
	return strings.Join(words, " ")
}

// bundle stands for all links from one comma-separated list of members to another.
type bundle struct{ from, to string }

// bundles combines the links of g, which are sorted by sender and then by receiver.
func (g Group) bundles() (all []bundle) {
	for i := 0; i < len(g); {
		from, to := g[i].Member, ""
		for ; i < len(g) && g[i].Member == from; i++ {
			to += "," + memberName(g[i].Peer)
		}
		if same := slices.IndexFunc(all, func(b bundle) bool { return b.to == to[1:] }); same >= 0 {
			all[same].from += "," + memberName(from)
		} else {
			all = append(all, bundle{memberName(from), to[1:]})
		}
	}
	return all
}

func memberName(id raft.ID) string { return "n" + strconv.FormatUint(uint64(id), 10) }
