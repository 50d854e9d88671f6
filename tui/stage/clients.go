package stage

import (
	"bytes"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apierr"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/state"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
)

// wish is what a client wants of a member, and what it was told.
type wish struct {
	via   raft.ID
	name  string
	text  string
	st    frame.Style
	large bool
	named bool       // its name has large letters, too
	box   frame.Rect // empty: there is no room

	id      api.OpID
	subject bool // the headline speaks of this client
	frozen  bool
}

// toldFor is for how long it is said what a client was told, in flights of a message.
const toldFor = 20

// drawClients puts each client beside the member that it talks to, with what it wants and what it was told.
func (p *Stage) drawClients(s *Input) {
	p.wishes = p.wishes[:0]
	two := p.moment.Kind == explain.TwoLockHolders || p.moment.Kind == explain.Deadlock
	for _, c := range s.View.Clients {
		w, ok := p.wishOf(s, c)
		if !ok || w.via == raft.None || int(w.via) > len(p.ring.at) || !p.ring.cast[w.via-1] {
			continue
		}
		if w.name, w.frozen = s.Names.Client(s.Lang, c.ID), c.Paused; w.frozen {
			w.name += i18n.Say(s.Lang, i18n.Asleep)
		}
		w.subject = c.ID == p.moment.Client || two && c.ID == p.moment.N
		p.wishes = append(p.wishes, w)
	}
	p.seatAll()
	for i := range p.wishes {
		p.drawWish(s, &p.wishes[i])
	}
}

// wishOf is the newest thing that a client wants or has: a write or a read, while it waits and shortly after; a watch
// or a lock, for as long as it goes on.
func (p *Stage) wishOf(s *Input, c *state.ClientView) (w wish, ok bool) {
	for _, o := range slices.Backward(s.View.Ops) {
		if o.Client() != c.ID || o.Parent != 0 {
			continue
		}
		w = wish{id: o.ID, via: o.Via, st: bold(s.Theme.Stage.Text)}
		switch {
		case o.Kind() == opcode.ClientLock:
			w.via, w.text = c.Endpoint, lock(s, o, p.ring.area.W)
		case o.Kind() == opcode.ClientWatch && o.State == api.OpPending:
			w.text = sight(s, o)
		case o.State != api.OpPending && s.byLink() && o != s.View.Ops[len(s.View.Ops)-1]:
			// Beside the answer to what the user has asked, an older one looks like a contradiction.
		case o.State == api.OpPending || s.Now-o.Returned <= toldFor*flight(s.View) && !outdated(s.View, o):
			w.text, w.st = request(s, o)
		}
		if w.text != "" {
			return w, true
		}
	}
	return wish{via: c.Endpoint}, c.Paused // a paused client is not gone
}

// request is what a client wants, or what it was told.
func request(s *Input, o *api.Op) (string, frame.Style) {
	t := &s.Theme.Stage
	text, st := wanted(s, o), bold(t.Text)
	switch {
	case o.Err == apierr.ErrCompacted:
		text = i18n.Say(s.Lang, i18n.Late)
	case o.State == api.OpDone && o.Txn != nil && o.Txn.Unmet != nil:
		text = i18n.Say(s.Lang, i18n.ToldNoMatch)
	case text == "":
	case o.State == api.OpPending:
		text += " " + string(s.Theme.Glyph.Ellipsis)
	case o.State == api.OpDone && o.Kind() != opcode.ClientGet:
		text, st = i18n.Say(s.Lang, i18n.ToldDone), bold(t.Safe)
	case o.NoResponse():
		text = i18n.Say(s.Lang, i18n.GaveUp)
	case o.State == api.OpFailed:
		text = i18n.Say(s.Lang, i18n.ToldNo)
	}
	return text, st
}

// outdated says whether a watch has told a client of something newer than the answer to its request.
func outdated(v *state.View, o *api.Op) bool {
	return o.State == api.OpDone && slices.ContainsFunc(v.Ops, func(x *api.Op) bool {
		return x.Client() == o.Client() && x.Parent == 0 && x.Kind() == opcode.ClientWatch && x.State == api.OpPending &&
			len(x.Received) > 0 && x.Received[len(x.Received)-1].KV.ModRevision > o.Rev
	})
}

// sight is the newest that a watching client has heard of its key, also by an earlier watch or by reading it: that is
// what it shows to others. Before that it is what it watches.
func sight(s *Input, o *api.Op) string {
	var v explain.Value
	newest := int64(0)
	for _, x := range s.View.Ops {
		if x.Client() != o.Client() || x.Parent != 0 || !bytes.Equal(x.Key(), o.Key()) {
			continue
		}
		switch n := len(x.Received); {
		case n > 0 && x.Received[n-1].KV.ModRevision >= newest:
			kv := &x.Received[n-1].KV
			newest = kv.ModRevision
			v = explain.Value{Key: string(kv.Key), Value: string(kv.Value), Gone: x.Received[n-1].Delete}
		case x.ReadsLatest() && len(x.KVs) > 0 && x.Rev >= newest:
			newest, v = x.Rev, explain.Value{Key: string(x.KVs[0].Key), Value: string(x.KVs[0].Value)}
		}
	}
	if newest == 0 {
		key := i18n.Key(shown(explain.Value{Key: string(o.Key()), Range: o.End() != nil}))
		return i18n.Say(s.Lang, i18n.Watches) + " " + key
	}
	return i18n.Sight(s.Lang, shown(v))
}

// flight is how long a message is on its way at most.
func flight(v *state.View) clock.Time {
	if v.Config == nil {
		return 20 * clock.Millisecond
	}
	return max(v.Config.Timing.LinkMax, clock.Microsecond)
}

// wanted is what a client asks for, in a few characters.
func wanted(s *Input, o *api.Op) string {
	if o.Kind() == opcode.ClientGet {
		if o.State == api.OpDone && !o.ReadsLatest() {
			return frame.Safe(i18n.OpValue(s.Lang, o))
		}
		text := write(s.Lang, explain.Value{Key: string(o.Key()), Value: "?", Range: o.End() != nil})
		if len(o.KVs) > 0 {
			text = write(s.Lang, explain.Value{Key: string(o.KVs[0].Key), Value: string(o.KVs[0].Value)})
		}
		return text
	}
	v := explain.ValueOf(o)
	if v.If {
		return write(s.Lang, v) + i18n.Say(s.Lang, i18n.OnlyIf)
	}
	return write(s.Lang, v)
}

// drawWish writes the name of a client, and its wish below.
func (p *Stage) drawWish(s *Input, w *wish) {
	p.b.f.Fill(w.box, frame.Style{}, ' ')
	over, under := w.box.SplitTop(1)
	if w.named {
		over, under = w.box.SplitTop(smallRows)
		p.drawWordIn(over, plain(s.Theme.Stage.Dim), tall(w.name))
	} else {
		p.b.f.TextIn(over, frame.Center, plain(s.Theme.Stage.Dim), w.name)
	}
	if w.large {
		p.drawWordIn(under, w.st, tall(w.text))
		return
	}
	p.b.f.TextIn(under, frame.Center, w.st, w.text)
}
