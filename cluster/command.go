package cluster

import (
	"cmp"
	"strconv"

	"etcdscope/cluster/api"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/membership"
)

// Do carries out a command now, as one event of kind UserCommand. A command that makes no sense (an unknown
// member, a message that has arrived) changes nothing and says why.
func (c *Cluster) Do(cmd control.Command, e *event.Event) error {
	before := len(c.members)
	if err := c.check(&cmd); err != nil {
		c.resize(before)
		return err
	}
	c.now = max(c.now, cmd.At)
	kept := cmd
	*e = event.Event{ID: c.events + 1, At: c.now, Kind: event.UserCommand, Payload: &kept}
	c.execute(&kept, e)
	c.checkFatal(e)
	c.finish(e)
	return nil
}

// maxClients is how many clients there may be.
const maxClients = 99

// check refuses what cannot be carried out.
func (c *Cluster) check(cmd *control.Command) error {
	switch o, ok := cmd.Action.(Action); {
	case ok:
		return o.Check(c)
	case cmd.ClientAction == nil || cmd.ClientAction.Body == nil:
		return &errdefs.CommandError{Reason: errdefs.EmptyCommand, Text: cmd.Kind.String()}
	}
	return c.checkClientAction(cmd.ClientAction)
}

// checkClientAction refuses requests that cannot even be sent: a file may name members and clients that do not exist.
func (c *Cluster) checkClientAction(a *control.ClientAction) error {
	if a.Client > maxClients {
		return &errdefs.CommandError{Reason: errdefs.NoSuchClient, Text: "c" + strconv.Itoa(a.Client), N: maxClients}
	}
	if err := cmp.Or(c.CheckMembers(a.Endpoints), c.checkIDs(a.Via), c.clients.Check(a)); err != nil {
		return err
	}
	err := c.checkConfChange(a.Body)
	if _, adds := a.Body.(*api.MemberAdd); err != nil && !adds && a.External() {
		return membership.ErrIDNotFound // a member would say that, but there is no place for such a number
	}
	return err
}

// execute does what makes sense.
func (c *Cluster) execute(cmd *control.Command, e *event.Event) {
	if o, ok := cmd.Action.(Action); ok {
		before := c.activeFaults()
		o.Do(c, e)
		c.recordFaults(before, e)
		return
	}
	c.attribute(cmd.ClientAction.Endpoints, e)
	c.sendRequest(cmd.ClientAction, e)
}
