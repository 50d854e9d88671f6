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

// Do executes a command as one event of kind UserCommand, and stores that event in *e. An invalid command, such as one
// that names an unknown member, returns an error and changes nothing.
func (c *Cluster) Do(cmd control.Command, e *event.Event) error {
	before := len(c.members)
	if err := c.check(&cmd); err != nil {
		c.resize(before)
		return err
	}
	c.now = max(c.now, cmd.At)
	if cmd.ClientAction != nil && cmd.ClientAction.External() {
		c.useServedQuota()
	}
	c.closeSamples()
	kept := cmd
	kept.Generated = false // a generated command that is issued again is an input
	*e = event.Event{ID: c.events + 1, At: c.now, Kind: event.UserCommand, Payload: &kept}
	c.execute(&kept, e)
	c.checkFatal(e)
	c.finish(e)
	return nil
}

// maxClients is the highest client number.
const maxClients = 99

// check returns an error if cmd cannot be executed.
func (c *Cluster) check(cmd *control.Command) error {
	switch o, ok := cmd.Action.(Action); {
	case ok:
		return o.Check(c)
	case cmd.ClientAction == nil || cmd.ClientAction.Body == nil:
		return &errdefs.CommandError{Reason: errdefs.EmptyCommand, Text: cmd.Kind.String()}
	}
	return c.checkClientAction(cmd.ClientAction)
}

// checkClientAction returns an error if the request cannot be sent. A command from a file may name members or clients
// that do not exist.
func (c *Cluster) checkClientAction(a *control.ClientAction) error {
	if a.Client > maxClients {
		return &errdefs.CommandError{Reason: errdefs.NoSuchClient, Text: "c" + strconv.Itoa(a.Client), N: maxClients}
	}
	if err := cmp.Or(c.CheckMembers(a.Endpoints), c.checkIDs(a.Via), c.clients.Check(a)); err != nil {
		return err
	}
	err := c.checkConfChange(a.Body)
	if _, adds := a.Body.(*api.MemberAdd); err != nil && !adds && a.External() {
		return membership.ErrIDNotFound // etcd's error; the simulator cannot represent such a member
	}
	return err
}

// execute executes a command that has passed check.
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
