package plain

import (
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
)

// maxListedRules is the maximum number of disabled rules that are listed.
const mostRules = 2

// reportDeviation prints how the configuration deviates from etcd, if that has changed.
func (t *talk) differs() {
	now := i18n.Deviation(t.lang(), explain.DeviationFromEtcd(t.s.View()), mostRules)
	if now != t.unlike && now != "" {
		t.print(now)
	}
	t.unlike = now
}
