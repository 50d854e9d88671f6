package client

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/event"
)

// maxSend is clientv3's default maximum request size in bytes.
const maxSend = 2 << 20

// validate returns the error with which clientv3 would reject a request without sending it, or nil.
func validate(o *api.Request) error {
	switch b := o.Body.(type) {
	case *api.Put:
		if size, most := b.Size(), cmp.Or(b.MaxSendSize, maxSend); size > most {
			return fmt.Errorf("%strying to send message larger than max (%d vs. %d)", apierr.ResourceExhaustedPrefix, size, most)
		}
	case *api.MemberAdd:
		return checkURLs(api.PeerURLs(b.Addr, b.ID))
	case *api.MemberUpdate:
		return checkURLs(api.PeerURLs(b.Addr, b.ID))
	}
	return nil
}

func checkURLs(addresses []string) error {
	for _, address := range addresses {
		if err := checkURL(strings.TrimSpace(address)); err != nil {
			return err
		}
	}
	return nil
}

// checkURL validates a peer URL like etcd's types.NewURLs.
func checkURL(address string) error {
	u, err := url.Parse(address)
	if err != nil {
		return err
	}
	switch u.Scheme {
	case "unix", "unixs":
		return nil
	case "http", "https":
	default:
		return errors.New("URL scheme must be http, https, unix, or unixs: " + address)
	}
	if strings.Count(u.Host[strings.LastIndex(u.Host, "]")+1:], ":") != 1 { // skip an IPv6 literal
		return errors.New(`URL address does not have the form "host:port": ` + address)
	}
	if u.Path != "" {
		return errors.New("URL must not contain a path: " + address)
	}
	return nil
}

// validateAndSend starts an operation, which fails immediately if client-side validation rejects it.
func (c *Clients) validateAndSend(op *api.Op, e *event.Event) {
	reason := validate(&op.Request)
	if reason == nil {
		e.Op = c.request(op, e.ID)
		return
	}
	cl := c.Client(op.Client())
	cl.endpoint = c.choose(cl, op.Caller.Via)
	c.register(op, cl)
	_, i := c.Op(op.ID)
	c.fail(i, reason.Error(), e)
	e.Op, e.Err = op.ID, reason.Error()
}
