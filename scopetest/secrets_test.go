package scopetest_test

import (
	"regexp"
	"strings"
	"testing"

	"etcdscope/cluster/session"
	"etcdscope/scopetest"
)

func TestFailureLogHasNoPasswords(t *testing.T) {
	said := fails(t, func(t testing.TB) {
		cluster := scopetest.New(t, "run 3s", "user add ana:Kanarie1")
		client := cluster.Client()
		must(client.UserAdd(t.Context(), "root", "Kanarie2"))(t)
		must(client.Put(t.Context(), "k", "v"))(t)
		cluster.Do("get k --user root:Kanarie3")
		cluster.Do("user add eva Kanarie4")
	})
	s := must(session.OpenShareCode(regexp.MustCompile(`es\d+-\S+`).FindString(said), session.Options{}))(t)
	defer s.Close()
	var saved strings.Builder
	if err := s.Save(&saved); err != nil {
		t.Fatal(err)
	}
	all := said + saved.String()
	if strings.Contains(all, "Kanarie") || !strings.Contains(said, "values that the test wrote") {
		t.Errorf("got a password or no warning:\n%s", all)
	}
}
