package fuzz

import (
	"fmt"
	"slices"
	"strings"

	"etcdscope/lessons/i18n"
)

// mostTold is how many violations are told.
const mostTold = 3

// String is the ending as the files of rules have it.
func (end *Ending) String() string {
	worst := slices.Clone(end.Refused)
	for i := range end.Broken {
		v := &end.Broken[i]
		worst = append(worst, fmt.Sprintf("%s violated: %s", v.Name, i18n.Violation(i18n.English, v)))
	}
	if len(worst) > mostTold {
		worst = append(worst[:mostTold], "and so on")
	}
	if end.Count != "" {
		worst = append(worst, fmt.Sprintf("%s: %d", end.Count, end.N))
	}
	var b strings.Builder
	for _, line := range slices.Concat(worst, end.Heard, end.Left) {
		b.WriteString("   " + line + "\n")
	}
	return b.String()
}
