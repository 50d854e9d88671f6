package cluster

import (
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/transport"
	"etcdscope/raft"
)

// The methods in this file inject and repair faults in members, links and messages. Each records its effect in the
// event e.

// Kill kills members as kill -9 does. They lose their memory, but data in the page cache survives.
func (c *Cluster) Kill(ids []raft.ID, e *event.Event) {
	c.recordChange(fault.Change{Kind: fault.Killed, Members: ids}, e)
	for _, id := range ids {
		c.member(id).Crash(e.ID)
	}
}

// Stop shuts members down as SIGTERM does. A member stays up until it has finished its requests and, if it is the
// leader, transferred its leadership.
func (c *Cluster) Stop(ids []raft.ID, e *event.Event) {
	c.recordChange(fault.Change{Kind: fault.Stopped, Members: ids}, e)
	for _, id := range ids {
		c.member(id).Stop(e)
	}
}

// PowerOff cuts the power to members. They lose their memory and any data that was not synced.
func (c *Cluster) PowerOff(ids []raft.ID, e *event.Event) {
	c.recordChange(fault.Change{Kind: fault.PowerLost, Members: ids}, e)
	for _, id := range ids {
		c.member(id).Poweroff(e)
	}
}

// Pause suspends members as SIGSTOP does.
func (c *Cluster) Pause(ids []raft.ID, e *event.Event) {
	c.recordChange(fault.Change{Kind: fault.Paused, Members: ids}, e)
	for _, id := range ids {
		c.member(id).Pause()
	}
}

// Resume resumes paused members.
func (c *Cluster) Resume(ids []raft.ID, e *event.Event) {
	c.recordChange(fault.Change{Kind: fault.Resumed, Members: ids}, e)
	for _, id := range ids {
		c.member(id).Resume(e)
	}
}

// Cut cuts the selected links and leaves the others unchanged.
func (c *Cluster) Cut(links transport.LinkSelector, e *event.Event) {
	e.AddChange(fault.Change{Kind: fault.Partitioned, LinkSelector: links})
	c.eachLink(links, func(l *transport.Link) { l.Cut = true })
}

// Isolate cuts all links to and from the members.
func (c *Cluster) Isolate(ids []raft.ID, e *event.Event) {
	c.recordChange(fault.Change{Kind: fault.Partitioned, Members: ids}, e)
	for _, id := range ids {
		c.eachLink(transport.LinkSelector{From: id}, func(l *transport.Link) { l.Cut = true })
	}
}

// Partition cuts the links between different groups and reconnects those within a group. Members that are not listed
// form one more group.
func (c *Cluster) Partition(groups [][]raft.ID, e *event.Event) {
	e.AddChange(fault.Change{Kind: fault.Partitioned, Groups: groups})
	group := func(id raft.ID) int {
		return slices.IndexFunc(groups, func(g []raft.ID) bool { return slices.Contains(g, id) })
	}
	c.everyLink(func(from, to raft.ID, l *transport.Link) { l.Cut = group(from) != group(to) })
}

// Heal clears all faults on the selected links and releases the messages that they held.
func (c *Cluster) Heal(links transport.LinkSelector, e *event.Event) {
	e.AddChange(fault.Change{Kind: fault.Healed, LinkSelector: links})
	c.eachLink(links, func(l *transport.Link) { *l = transport.Link{} })
	c.faults = c.faults.Without(func(a fault.Active) bool { return a.Peer != raft.None && links.Covers(a.Member, a.Peer) })
	c.releaseWhere(func(m *transport.Message) bool { return links.From == raft.None || links.Covers(m.From, m.To) })
}

// Delay adds latency to the selected links until they are healed.
func (c *Cluster) Delay(links transport.LinkSelector, by clock.Time, e *event.Event) {
	e.AddChange(fault.Change{Kind: fault.Delayed, LinkSelector: links})
	c.eachLink(links, func(l *transport.Link) { l.Delay = by })
}

// SetLoss makes the selected links drop the given percentage of messages.
func (c *Cluster) SetLoss(links transport.LinkSelector, percent int, e *event.Event) {
	e.AddChange(fault.Change{Kind: fault.Lossy, LinkSelector: links})
	c.eachLink(links, func(l *transport.Link) { l.Loss = percent })
}

// Drop drops the selected messages, whether in flight or held.
func (c *Cluster) Drop(sel transport.MessageSelector, e *event.Event) {
	e.AddChange(fault.Change{Kind: fault.MessageDropped, LinkSelector: sel.LinkSelector, Types: sel.Types})
	gone := c.removeInFlight(&sel)
	for _, it := range gone {
		c.reportLoss(it.Value.Msg, false, e.ID)
	}
	before := len(c.held)
	c.held = slices.DeleteFunc(slices.Clone(c.held), func(f transport.InFlight) bool { return sel.Matches(f.Message) })
	c.dropped += uint64(len(gone) + before - len(c.held))
}

// Duplicate sends a copy of each selected message.
func (c *Cluster) Duplicate(sel transport.MessageSelector, e *event.Event) {
	e.AddChange(fault.Change{Kind: fault.MessageDuplicated, LinkSelector: sel.LinkSelector})
	flights, _ := c.inFlight()
	for _, f := range flights {
		if !sel.Matches(f.Message) {
			continue
		}
		c.lastMsg++
		c.duplicated++
		dup := *f.Message
		dup.ID, dup.Duplicate, dup.SentAt = c.lastMsg, true, c.now
		c.send(&dup)
	}
}

// Hold holds back the selected messages until Release. Unless sel names a single message, it also applies to messages
// sent later.
func (c *Cluster) Hold(sel transport.MessageSelector, e *event.Event) {
	e.AddChange(fault.Change{Kind: fault.Held, LinkSelector: sel.LinkSelector, Types: sel.Types})
	if sel.MsgID == 0 {
		c.eachLink(sel.LinkSelector, func(l *transport.Link) { l.Hold, l.Types = true, sel.Types })
	}
	for _, it := range c.removeInFlight(&sel) {
		c.held = append(c.held, transport.InFlight{Message: it.Value.Msg, DeliverAt: it.At, Held: true})
	}
	slices.SortFunc(c.held, byMessageID)
}

// Release releases the selected messages. Unless sel names a single message, it also stops the links from holding more.
func (c *Cluster) Release(sel transport.MessageSelector, e *event.Event) {
	e.AddChange(fault.Change{Kind: fault.Released, LinkSelector: sel.LinkSelector})
	if sel.MsgID == 0 {
		c.eachLink(sel.LinkSelector, func(l *transport.Link) { l.Hold, l.Types = false, nil })
	}
	c.releaseWhere(sel.Matches)
}

func (c *Cluster) eachLink(links transport.LinkSelector, change func(*transport.Link)) {
	c.everyLink(func(from, to raft.ID, l *transport.Link) {
		if links.Covers(from, to) {
			change(l)
		}
	})
}

func (c *Cluster) everyLink(change func(from, to raft.ID, l *transport.Link)) {
	for _, a := range c.members {
		for _, b := range c.members {
			if a == b {
				continue
			}
			l := c.net.Link(a.ID(), b.ID())
			change(a.ID(), b.ID(), &l)
			c.net.Set(a.ID(), b.ID(), l, c.now)
		}
	}
}

func byMessageID(a, b transport.InFlight) int {
	if a.ID < b.ID {
		return -1
	}
	return 1
}

// removeInFlight removes the selected messages from the event queue and returns them.
func (c *Cluster) removeInFlight(sel *transport.MessageSelector) []clock.Item[event.ScheduledEvent] {
	return c.queue.RemoveIf(
		func(it *clock.Item[event.ScheduledEvent]) bool {
			return it.Value.Kind == event.Deliver && sel.Matches(it.Value.Msg)
		},
	)
}

// releaseWhere schedules the delivery of the held messages that match, in the order in which they were sent.
func (c *Cluster) releaseWhere(match func(*transport.Message) bool) {
	var keep []transport.InFlight
	for i := range c.held {
		f := &c.held[i]
		if !match(f.Message) {
			keep = append(keep, *f)
			continue
		}
		at, delivery := c.route(f.Message)
		if delivery == transport.Held {
			delivery = transport.Delivered
		}
		c.queue.Push(at, event.ScheduledEvent{
			Task: event.Task{Kind: event.Deliver, Msg: f.Message}, Member: f.To, Delivery: delivery,
		})
	}
	c.held = keep
}
