package scopetest_test

import (
	"io"
	"strings"
	"testing"
	"testing/synctest"

	"etcdscope/scopetest"
)

func TestHTTPClient(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		cluster := scopetest.New(t)
		body := strings.NewReader(`{"key":"c2VhdA==","value":"YW5h"}`)
		response, err := cluster.HTTPClient().Post(cluster.Endpoints()[1]+"/v3/kv/put", "application/json", body)
		if err != nil {
			t.Fatal(err)
		}
		defer response.Body.Close()
		if text, err := io.ReadAll(response.Body); err != nil || !strings.Contains(string(text), `"revision":"2"`) {
			t.Errorf("got %s, %v", text, err)
		}
	})
}
