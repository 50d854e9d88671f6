package i18n

import (
	"slices"
	"strconv"
	"strings"

	"etcdscope/lessons/explain"
)

// deviationOrder lists the rules of etcd that can be off, with the most consequential first. deviations has their
// texts.
var deviationOrder, deviations = Keys("deviation.*"), Texts("deviation.*")

// Deviation describes how a run can behave differently from etcd, naming at most limit rules. It returns "" if the run
// has no deviations.
func Deviation(l Lang, u explain.Deviation, limit int) string {
	var does []string
	for _, rule := range deviationOrder {
		if slices.Contains(u.DisabledRules, rule) && len(does) < limit {
			does = append(does, Text("deviation-more.rule").In(l, "does", deviations[rule][l]))
		}
	}
	switch {
	case len(does) > 0:
		text := strings.Join(does, Text("deviation-more.and")[l])
		if rest := len(u.DisabledRules) - len(does); rest > 0 {
			text += Text("deviation-more.more").In(l, "n", strconv.Itoa(rest))
		}
		return Text("deviation-more.off").In(l, "does", text, "n", strconv.Itoa(len(u.DisabledRules)))
	case u.ShortTimeout:
		return Text("deviation-more.timers")[l]
	}
	return ""
}
