package client

import (
	"slices"

	"etcdscope/cluster/api"
)

// Finished operations are kept only for display, and are limited both in number and in size.
const (
	// opsRetained is the number of finished, untagged operations that are kept.
	opsRetained = 64
	// bytesRetained is the total size of those operations, beyond which the oldest are evicted.
	bytesRetained = 16 << 20
	// largeResponse is the size in bytes above which a response to an external client is not kept. Without this limit, a
	// client that lists all keys repeatedly would make every checkpoint hold dozens of large results.
	largeResponse = 8 << 10
)

// trimOps evicts old finished operations. It is called for every new operation.
func (c *Clients) trimOps() {
	if c.large {
		c.evictLarge()
	}
	if len(c.Ops) < 2*opsRetained {
		return
	}
	done := 0
	for _, o := range c.Ops {
		if o.Evictable() {
			done++
		}
	}
	if done <= opsRetained {
		return
	}
	c.Ops = slices.DeleteFunc(slices.Clone(c.Ops), func(o *api.Op) bool {
		if done > opsRetained && o.Evictable() {
			done--
			return true
		}
		return false
	})
}

// noteSize makes the next call of trimOps look for large operations if o, which has just finished, is one.
func (c *Clients) noteSize(o *api.Op) {
	c.large = c.large || opBytes(o) > largeResponse
}

func opBytes(o *api.Op) int64 {
	return api.BodyBytes(o.Body) + o.ResponseBytes() + o.ReceivedBytes
}

// evictLarge drops the large responses that external clients have already received, and the oldest finished operations
// beyond bytesRetained.
func (c *Clients) evictLarge() {
	c.large, c.Ops = false, slices.Clone(c.Ops) // a caller may be iterating
	kept := int64(0)
	for i, o := range slices.Backward(c.Ops) {
		forwarded := o.Caller.External() && o.ResponseBytes()+o.ReceivedBytes > largeResponse
		switch {
		case o.Evictable() && (forwarded || kept > bytesRetained):
			c.Ops[i] = nil
		case o.Evictable():
			kept += opBytes(o)
		case forwarded && o.State == api.OpPending:
			c.Update(i, func(o *api.Op) { o.Received, o.ReceivedBytes, o.LatestBatches = nil, 0, nil })
		}
	}
	c.Ops = slices.DeleteFunc(c.Ops, func(o *api.Op) bool { return o == nil })
}

// opMemory is the estimated memory use of one small operation, across the client, the members and their views.
const opMemory = 1 << 10

// MemoryBytes estimates the memory that the operations hold. A pending write counts as the given number of copies,
// because the members are about to make them.
func (c *Clients) MemoryBytes(copies int64) (sum int64) {
	for _, o := range c.Ops {
		body := api.BodyBytes(o.Body)
		if o.State == api.OpPending && o.IsProposal() {
			body *= copies
		}
		if sum += opMemory + body; o.Caller.External() {
			sum += body + body/2 // the text of its command; a large response is about to be evicted
		} else {
			sum += o.ResponseBytes() + o.ReceivedBytes
		}
	}
	return sum
}
