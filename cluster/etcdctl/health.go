package etcdctl

import (
	"fmt"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apitext"
)

// health prints the output of "endpoint health", followed by an error line if any member is unhealthy.
func (p *page) health(form string, ops []*api.Op) {
	type health struct {
		Endpoint string `json:"endpoint"`
		Health   bool   `json:"health"`
		Took     string `json:"took"`
		Error    string `json:"error,omitempty"`
	}
	all := make([]health, len(ops))
	rows := make([][]string, len(ops))
	failed := false
	for i, o := range ops {
		why := apitext.HealthError(o)
		all[i] = health{endpoint(o), why == "", took(o), why}
		rows[i] = []string{endpoint(o), fmt.Sprint(why == ""), took(o), why}
		failed = failed || why != ""
		switch form {
		case "simple":
			p.line(endpoint(o), apitext.Health(o))
		case "fields":
			p.field("Endpoint", endpoint(o))
			p.linef("%q : %v\n%q : %v\n%q : %v\n", "Health", why == "", "Took", took(o), "Error", why)
		}
	}
	switch form {
	case "json":
		p.marshal(all)
	case "table":
		p.table([]string{"ENDPOINT", "HEALTH", "TOOK", "ERROR"}, rows)
	}
	if failed {
		p.line("Error: unhealthy cluster")
	}
}
