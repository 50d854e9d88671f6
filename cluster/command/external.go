package command

import (
	"reflect"
	"slices"
	"strings"

	"google.golang.org/protobuf/proto"

	"etcdscope/cluster"
	"etcdscope/cluster/api"
	"etcdscope/cluster/client"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/server/wire"
)

// ErrNoSuchRequest is returned by FromExternal for a request type that the server does not implement.
var ErrNoSuchRequest = wire.ErrUnsupportedRequest

// UnmarshalRequest decodes a gRPC request from an external client. It fails if the result would take too much memory.
func UnmarshalRequest(data []byte, m proto.Message) error { return wire.Unmarshal(data, m) }

// FromExternal converts a gRPC request from an external client into a command. The command's text is an ordinary
// command line, such as "put x 1", if parsing that line yields exactly the same request. Otherwise the text is a "call"
// command that embeds the encoded message.
func FromExternal(by api.Caller, m proto.Message) (control.Command, error) {
	body, err := wire.ParseRequest(m)
	if err != nil {
		return control.Command{}, err
	}
	c := control.Command{Kind: api.TraitsOf(body).Kind, ClientAction: &control.ClientAction{Caller: by, Body: body}}
	if proto.Size(m) <= shellwords.MaxLineLen {
		c.Text = Text(&c)
		back, parseErr := Parse(c.Text, config.MaxNodes, 0)
		if parseErr == nil && back != nil && reflect.DeepEqual(back.Command, &c) {
			return c, nil
		}
	}
	if c.ClientAction.RawRequest, err = wire.FormatCall(m); err != nil {
		return control.Command{}, err
	}
	c.Text = Text(&c)
	shareRawRequest(&c)
	return c, nil
}

// shareRawRequest makes the encoded request of a "call" command a substring of its text, to keep it in memory once.
func shareRawRequest(c *control.Command) {
	if a := c.ClientAction; a != nil && a.RawRequest != "" {
		a.RawRequest = c.Text[len(callSpec.Name)+1:][:len(a.RawRequest)]
	}
}

// externalFlags record the metadata of external clients' requests in journals. They are hidden from help and
// completion.
var externalFlags = []Flag{
	field("outside", "CALL", "", func(a *api.Caller) *api.RPC { return &a.RPC }, (*request).rpc, api.RPC.String, nil),
	field("program", "NAME", "", func(a *api.Caller) *string { return &a.Program },
		(*request).displayName, shellwords.Quote, nil),
	field("token", "TEXT", "", func(a *api.Caller) *string { return &a.Token },
		func(_ *request, v shellwords.Word) string { return v.Text }, shellwords.Quote, nil),
	toggle("needs-leader", "", func(a *api.Caller) *bool { return &a.RequireLeader }),
}

// rpc parses an RPC ID, optionally followed by a slash and the number of a watch on that stream.
func (p *lineParser) rpc(w shellwords.Word) api.RPC {
	r, ok := api.ParseRPC(w.Text)
	if !ok {
		p.invalid(w, "7, 7/2")
	}
	return r
}

var callSpec = &Spec{
	Name: "call", Usage: "call METHOD [MESSAGE] [flags]", Example: "call Range CgF4 --via n1 --outside 1",
	parse: parseCall, slots: []slot{anything}, Flags: []Flag{viaFlag, byFlag},
}

func parseCall(p *lineParser) *Call {
	r := p.flagged(control.Command{ClientAction: &control.ClientAction{}}, 1)
	if r.arity(1, 2); r.err != nil {
		return nil
	}
	a := r.command.ClientAction
	for _, w := range r.words {
		a.RawRequest = strings.TrimSpace(a.RawRequest + " " + w.Text)
	}
	if a.Body, _ = wire.ParseCall(a.RawRequest); a.Body == nil || !a.External() {
		r.invalid(r.words[0], r.spec.Example)
		return nil
	}
	r.command.Kind = api.TraitsOf(a.Body).Kind
	return r.call()
}

var outsideSpec = &Spec{
	Name: "outside", Usage: "outside cancel|fast|progress|slow CALL...|all", Example: "outside cancel 7",
	parse: parseExternalCall, slots: []slot{oneOf(client.ExternalActions...), anything},
}

// ExternalCall is the action by which an external client controls its RPCs in progress. The client can cancel them,
// request watch progress, or stop ("slow") and resume ("fast") reading responses.
type ExternalCall struct {
	Verb  string
	Calls []api.RPC // empty means all
}

func parseExternalCall(p *lineParser) *Call {
	verb, o := p.take(), &ExternalCall{}
	if o.Verb = verb.Text; !slices.Contains(client.ExternalActions, o.Verb) {
		p.invalid(verb, p.spec.Usage)
	}
	for all := p.accept("all"); p.more() || !all && len(o.Calls) == 0; {
		o.Calls = append(o.Calls, p.rpc(p.take()))
	}
	return actionCall(opcode.ExternalCall, o)
}

// Args implements control.ClusterAction.
func (o *ExternalCall) Args() []string {
	words := []string{o.Verb}
	for _, c := range o.Calls {
		words = append(words, c.String())
	}
	if len(o.Calls) == 0 {
		words = append(words, "all")
	}
	return words
}

// Check implements cluster.Action. It never fails, because an RPC may finish before the client learns of it.
func (*ExternalCall) Check(*cluster.Cluster) error { return nil }

// Do implements cluster.Action.
func (o *ExternalCall) Do(w *cluster.Cluster, e *event.Event) {
	w.Clients().ApplyExternalAction(o.Verb, o.Calls, e)
}
