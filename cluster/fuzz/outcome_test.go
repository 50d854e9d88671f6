package fuzz

import (
	"fmt"
	"slices"
	"strings"

	"etcdscope/lessons/i18n"
)

// maxViolations is the number of rejections and violations that String lists.
const maxViolations = 3

// String formats the outcome for the golden files in the rules directory.
func (end *Outcome) String() string {
	var worst []string
	for _, r := range end.Rejected {
		worst = append(worst, r.Line+": "+i18n.Error(i18n.English, r.Err))
	}
	for i := range end.Violations {
		v := &end.Violations[i]
		worst = append(worst, fmt.Sprintf("%s violated: %s", v.Name, i18n.Violation(i18n.English, v)))
	}
	if len(worst) > maxViolations {
		worst = append(worst[:maxViolations], "and so on")
	}
	if end.Metric != "" {
		worst = append(worst, fmt.Sprintf("%s: %d", end.Metric, end.Value))
	}
	var b strings.Builder
	for _, line := range slices.Concat(worst, end.Responses, end.Members) {
		b.WriteString("   " + line + "\n")
	}
	return b.String()
}
