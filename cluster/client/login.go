package client

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/mvcc/auth"
	"etcdscope/raft"
)

// login holds a user's password and latest auth token.
type login struct{ user, password, token string }

// login returns the client's credentials for user, creating empty ones if necessary.
func (cl *client) login(user string) *login {
	i := slices.IndexFunc(cl.logins, func(l login) bool { return l.user == user })
	if i < 0 {
		i = len(cl.logins)
		cl.logins = append(cl.logins, login{user: user})
	}
	return &cl.logins[i]
}

// checkUser returns an error if the client has no password for the request's user.
func (c *Clients) checkUser(s *api.Caller) error {
	if s.User == "" || s.Password != "" {
		return nil
	}
	id := s.ClientID()
	for _, cl := range c.list {
		if cl.id == id && slices.ContainsFunc(cl.logins, func(l login) bool { return l.user == s.User }) {
			return nil
		}
	}
	return &errdefs.CommandError{Reason: errdefs.NoPassword, Client: id, Text: s.User}
}

// post sends the next request of an operation. If the client has no auth token yet, it sends an Authenticate request
// first. A watch authenticates on every connect, as clientv3 does for each stream.
func (c *Clients) post(id api.OpID, to raft.ID, delay clock.Time, by uint64) {
	if o, i := c.Op(id); o != nil && o.Caller.User != "" {
		l := c.Client(o.Client()).login(o.Caller.User)
		if o.Caller.Password != "" && o.Caller.Password != l.password {
			l.password, l.token = o.Caller.Password, ""
		}
		c.Update(i, func(o *api.Op) {
			o.Token, o.Password = l.token, ""
			if o.Login = l.token == "" || o.Mode() == api.Streaming; o.Login {
				o.Password = l.password
			}
		})
	}
	it := event.ScheduledEvent{Task: event.Task{Kind: event.ClientRequest, Op: id, Cause: by}, Member: to}
	if o, _ := c.Op(id); o != nil {
		if cl := c.pausedClient(o); cl != nil {
			cl.Defer(c.env.Now()+delay, &it)
			return
		}
	}
	c.env.After(delay, it)
}

// loggedIn handles an Authenticate response and sends the actual request, without a token if auth is disabled. If
// authentication failed, the operation fails without effect.
func (c *Clients) loggedIn(it *event.ScheduledEvent, i int, e *event.Event) bool {
	o, r := c.Ops[i], it.Response
	switch {
	case o.Mode() != api.Streaming:
	case o.Via != it.Member:
		return false
	case r.OutcomeUnknown:
		c.Reconnect(o.ID, e.ID)
		return true
	}
	if r.Err != "" && r.Err != auth.ErrAuthNotEnabled.Error() {
		c.fail(i, r.Err, e)
		return true
	}
	c.Client(o.Client()).login(o.Caller.User).token = r.Token
	c.Update(i, func(o *api.Op) { o.Login, o.Token, o.Password = false, r.Token, "" })
	if r.Err == "" {
		e.Payload.(*event.ClientResult).Text = "logged in as " + o.Caller.User
	}
	c.env.After(
		c.Config.Timing.Client,
		event.ScheduledEvent{Task: event.Task{Kind: event.ClientRequest, Op: o.ID, Cause: e.ID}, Member: it.Member},
	)
	return true
}

// loginAgain reauthenticates and resends a request whose auth token was rejected. Resending is safe because a rejected
// request has no effect. The result is false if the response is not a token error.
func (c *Clients) loginAgain(i int, r *api.Response, e *event.Event) bool {
	o := c.Ops[i]
	switch r.Err {
	case auth.ErrInvalidAuthToken.Error(), auth.ErrAuthOldRevision.Error(), auth.ErrUserEmpty.Error():
	default:
		return false
	}
	if o.Caller.User == "" {
		return false
	}
	c.Client(o.Client()).login(o.Caller.User).token = ""
	if !o.IsStreaming() { // a keep-alive is resent anyway
		c.post(o.ID, o.Via, c.Config.Timing.Client, e.ID)
	}
	return true
}
