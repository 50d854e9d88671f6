package plain

import (
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
)

// mostRules is how many of the rules that are off are worth hearing at once.
const mostRules = 2

// differs says by what the run may end otherwise than in etcd, once that changes.
func (t *talk) differs() {
	now := i18n.Deviation(t.lang(), explain.DeviationFromEtcd(t.s.View()), mostRules)
	if now != t.unlike && now != "" {
		t.print(now)
	}
	t.unlike = now
}
