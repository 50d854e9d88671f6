package client

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/event"
)

// detailNext continues "user get --detail" by requesting the user's next role, as etcdctl does. It reports whether it
// sent a request.
func (c *Clients) detailNext(i int, r *api.Response, e *event.Event) bool {
	o := c.Ops[i]
	req, ok := o.Body.(*api.Auth)
	if !ok || !req.Detail || r.Err != "" {
		return false
	}
	next, known := *req, api.AuthResult{}
	if req.Method == api.UserGet {
		known = *r.Auth
	} else {
		known = *req.PartialResult
		known.Roles = append(slices.Clip(known.Roles), api.RoleResult{Name: req.Role, Permissions: r.Auth.Permissions})
	}
	more := len(known.Roles) < len(known.Names)
	next.Method, next.Role, next.PartialResult = api.UserGet, "", &known
	if more {
		next.Method, next.Role = api.RoleGet, known.Names[len(known.Roles)]
	}
	c.Update(i, func(o *api.Op) { o.Body = &next })
	if more {
		e.Payload.(*event.ClientResult).Text = "next role: " + next.Role
		c.post(o.ID, o.Via, c.Config.Timing.Client, e.ID)
	}
	return more
}
