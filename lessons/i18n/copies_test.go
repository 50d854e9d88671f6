package i18n

import (
	"testing"

	"etcdscope/lessons/copies"
	"etcdscope/lessons/i18n/i18ntest"
)

func TestEveryReplicationSchemeHasText(t *testing.T) {
	for k := range copies.NumKinds {
		w := copies.New(k, 3, 2, 2)
		_, rule, try := ReplicationScheme(English, w)
		_, ruleZH, tryZH := ReplicationScheme(Chinese, w)
		i18ntest.CheckSentence(t, rule, ruleZH)
		i18ntest.CheckSentence(t, try, tryZH)
	}
	for c := range copies.NumCodes {
		n := copies.Event{Code: c, Replica: 2, Write: 1}
		i18ntest.CheckSentence(t, ReplicationEvent(English, n), ReplicationEvent(Chinese, n))
	}
}
