package client

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apitext"
	"etcdscope/cluster/event"
)

// disarmNext sends the next request of "alarm disarm" and reports whether there was one. Like etcdctl, it lists the
// alarms and then deactivates them one by one.
func (c *Clients) disarmNext(i int, r *api.Response, e *event.Event) bool {
	o := c.Ops[i]
	req, ok := o.Body.(*api.AlarmDisarm)
	if !ok || r.Err != "" {
		return false
	}
	rest := r.Alarms
	if req.Listed {
		rest = req.Remaining[1:]
	}
	if len(rest) == 0 {
		return false
	}
	c.Update(i, func(o *api.Op) {
		if req.Listed {
			o.Alarms = append(slices.Clip(o.Alarms), r.Alarms...)
		}
		o.Body = &api.AlarmDisarm{Listed: true, Remaining: rest}
	})
	e.Payload.(*event.ClientResult).Text = "left to disarm: " + apitext.Alarms(rest)
	c.post(o.ID, o.Via, c.Config.Timing.Client, e.ID)
	return true
}
