package i18n

import (
	"testing"

	"etcdscope/lessons/copies"
	"etcdscope/lessons/i18n/i18ntest"
)

func TestEveryReplicationSchemeHasText(t *testing.T) {
	for k := range copies.NumKinds {
		w := copies.New(k, 3, 2, 2)
		_, rule, try := CopyKind(English, w)
		_, ruleZH, tryZH := CopyKind(Chinese, w)
		i18ntest.CheckSentence(t, rule, ruleZH)
		i18ntest.CheckSentence(t, try, tryZH)
	}
	for c := range copies.NumCodes {
		n := copies.Event{Code: c, Copy: 2, Write: 1}
		i18ntest.CheckSentence(t, CopyNews(English, n), CopyNews(Chinese, n))
	}
}
