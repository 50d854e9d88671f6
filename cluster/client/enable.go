package client

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/apitext"
	"etcdscope/cluster/event"
	"etcdscope/mvcc/auth"
)

// enableNext sends the next request of "auth enable" and reports whether there was one. Like etcdctl, it creates a
// missing root role, grants it to the root user and tries again.
func (c *Clients) enableNext(i int, r *api.Response, e *event.Event) bool {
	o := c.Ops[i]
	req, ok := o.Body.(*api.Auth)
	if !ok || req.Method != api.AuthEnable && !req.PartOfEnable {
		return false
	}
	next := api.Auth{Method: api.AuthEnable}
	switch verb := req.Method; {
	case verb == api.AuthEnable && r.Err == auth.ErrRootRoleNotExist.Error():
		next = api.Auth{Method: api.RoleAdd, Role: auth.Root, PartOfEnable: true}
	case verb == api.AuthEnable || r.Err != "":
		return false
	case verb == api.RoleAdd:
		next = api.Auth{Method: api.UserGrantRole, User: auth.Root, Role: auth.Root, PartOfEnable: true}
	}
	if r.Err == "" {
		step := *o
		step.State, step.Auth = api.OpDone, r.Auth
		e.Payload.(*event.ClientResult).Text = apitext.Summary(&step)
	}
	c.Update(i, func(o *api.Op) { o.Body = &next })
	c.post(o.ID, o.Via, c.Config.Timing.Client, e.ID)
	return true
}
