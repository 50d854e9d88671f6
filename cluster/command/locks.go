package command

import (
	"fmt"
	"math"

	"etcdscope/cluster"
	"etcdscope/cluster/api"
	"etcdscope/cluster/client"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
)

// Default session TTLs in seconds: that of etcdctl lock, and that of etcd's concurrency package.
const (
	lockTTL  = 10
	electTTL = 60
)

// lockSpecs are etcdctl's lock and elect, the related operations of the concurrency package, and the commands that
// pause, resume and rename a client.
var lockSpecs = []*Spec{
	pauseClientSpec, renameClientSpec, resumeClientSpec,
	{
		Name: "elect", Usage: "elect NAME PROPOSAL [flags] | elect NAME --listen [flags]",
		Example: "elect e first --by c2 --tag a", parse: parseElect, words: electWords,
		slots: []slot{anything, anything},
		Flags: append([]Flag{listenFlag, ttlFlag(electTTL, func(o *api.Elect) *int64 { return &o.TTL })}, lockFlags...),
	},
	{
		Name: "lock", Usage: "lock NAME [flags]", Example: "lock l --by c2 --tag b", parse: parseLock,
		words: typedArgs(func(o *api.Lock) []string { return []string{shellwords.Quote(string(o.Key))} }),
		Flags: append([]Flag{ttlFlag(lockTTL, func(o *api.Lock) *int64 { return &o.TTL })}, lockFlags...),
	},
	{
		Name: "proclaim", Usage: "proclaim TAG VALUE", Example: "proclaim a second", parse: parseProclaim,
		slots: []slot{aLockTag, anything},
	},
	{
		Name: "resign", Usage: "resign TAG", Example: "resign a", parse: onTag(resign),
		slots: []slot{aLockTag},
	},
	{
		Name: "unlock", Usage: "unlock TAG", Example: "unlock b", parse: onTag(unlock),
		slots: []slot{aLockTag},
	},
}

// listenFlag makes elect observe the election instead of campaigning.
var listenFlag = Flag{
	"listen", "", "observe the election without campaigning",
	func(r *request, v shellwords.Word) { r.listen = v.Text == "true" },
	func(c *command) string { return boolText(c.Kind == opcode.ClientObserve) }, nil,
}

// ttlFlag returns the flag that sets a session's TTL in seconds. usual is the default.
func ttlFlag[T any](usual int64, at func(*T) *int64) Flag {
	write := func(ttl int64) string {
		if ttl == usual {
			return ""
		}
		return decimal(ttl)
	}
	return field("ttl", "SECONDS", fmt.Sprintf("session TTL in seconds (default %d)", usual),
		at, between[int64](1, math.MaxInt64), write, nil)
}

func parseLock(p *lineParser) *Call {
	o := &api.Lock{TTL: lockTTL}
	r := p.request(o, 1)
	if r.arity(1, 1); r.err == nil {
		o.Key = r.key(r.words[0])
	}
	return r.call()
}

func parseElect(p *lineParser) *Call {
	o := &api.Elect{TTL: electTTL}
	r := p.request(o, 1)
	if r.listen {
		return r.observe()
	}
	if r.arity(2, 2); r.err == nil {
		o.Key, o.Value = r.key(r.words[0]), r.bytes(r.words[1])
	}
	return r.call()
}

// observe converts "elect --listen" into an Observe request.
func (r *request) observe() *Call {
	o := &api.Observe{}
	if r.arity(1, 1); r.err == nil {
		o.Key = r.key(r.words[0])
	}
	r.command.Kind, r.command.ClientAction.Body = opcode.ClientObserve, o
	return r.call()
}

func electWords(b api.Body) []string {
	words := []string{shellwords.Quote(string(api.TraitsOf(b).Key))}
	if o, ok := b.(*api.Elect); ok {
		words = append(words, shellwords.Quote(string(o.Value)))
	}
	return words
}

var (
	resign = &tagOp{opcode.Resign, (*client.Clients).CheckElection, (*client.Clients).Release}
	unlock = &tagOp{opcode.Unlock, (*client.Clients).CheckLock, (*client.Clients).Release}
)

// Proclaim makes the leader of an election announce a new value, like concurrency.Election.Proclaim.
type Proclaim struct {
	Value []byte
	Tag   string
}

func parseProclaim(p *lineParser) *Call {
	o := &Proclaim{Tag: p.tag()}
	if w := p.take(); p.err == nil {
		o.Value = p.bytes(w)
	}
	return actionCall(opcode.Proclaim, o)
}

// Args implements control.ClusterAction.
func (o *Proclaim) Args() []string { return []string{o.Tag, shellwords.Quote(string(o.Value))} }

// Check implements cluster.Action.
func (o *Proclaim) Check(w *cluster.Cluster) error { return w.Clients().CheckIsLeader(o.Tag) }

// Do implements cluster.Action.
func (o *Proclaim) Do(w *cluster.Cluster, e *event.Event) { w.Clients().Proclaim(o.Tag, o.Value, e) }
