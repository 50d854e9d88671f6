package i18n

import (
	"slices"
	"strconv"
	"strings"

	"etcdscope/lessons/explain"
)

// unlikes are the rules that etcd follows and a run may not. What changes a story most comes first in the book: it is
// said where one has room.
var unlikes, unlikeDoes = Keys("deviation.*"), Texts("deviation.*")

// Deviation says by what a run may end otherwise than in etcd, with at most so many rules by what they do; it is "" where
// nothing matters.
func Deviation(l Lang, u explain.Deviation, most int) string {
	var does []string
	for _, rule := range unlikes {
		if slices.Contains(u.Off, rule) && len(does) < most {
			does = append(does, Text("deviation-more.rule").In(l, "does", unlikeDoes[rule][l]))
		}
	}
	switch {
	case len(does) > 0:
		text := strings.Join(does, Text("deviation-more.and")[l])
		if rest := len(u.Off) - len(does); rest > 0 {
			text += Text("deviation-more.more").In(l, "n", strconv.Itoa(rest))
		}
		return Text("deviation-more.off").In(l, "does", text, "n", strconv.Itoa(len(u.Off)))
	case u.ShortTimeout:
		return Text("deviation-more.timers")[l]
	}
	return ""
}
