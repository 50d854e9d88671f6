package plain

import (
	"etcdscope/lessons/explain"
)

// maxListedRules is the maximum number of disabled rules that are listed.
const maxListedRules = 2

// reportDeviation prints how the configuration deviates from etcd, if that has changed.
func (t *repl) reportDeviation() {
	now := t.lesson.Deviation(t.lang(), explain.DeviationFromEtcd(t.s.View()), maxListedRules)
	if now != t.deviation && now != "" {
		t.print(now)
	}
	t.deviation = now
}
