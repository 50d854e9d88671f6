package raft

// progress is the leader's replication state for one peer, including flow control.
//
// In StateProbe, next is a guess, so the leader sends one MsgApp and waits for the response. In StateReplicate, the
// logs match up to match, and next advances optimistically as far as inflight allows. In StateSnapshot, the entry at
// next has been compacted, so the leader has sent a snapshot and sends no entries until the peer has installed it. A
// rejected MsgApp or a lost message moves the peer from StateReplicate back to StateProbe.
type progress struct {
	id         ID
	learner    bool
	active     bool          // whether the peer has responded since the last quorum check
	paused     bool          // whether the next MsgApp must wait for a response
	state      ProgressState // changed by enter, which also clears paused
	pending    Index         // StateSnapshot only: index of the snapshot in flight
	match      Index         // highest index known to be persisted on the peer; match < next
	next       Index         // index of the next entry to send
	sentCommit Index         // commit index last sent to the peer; lowered when next is lowered
	readAck    uint64        // latest read round acknowledged by the peer
	rejected   bool          // whether the peer has rejected a MsgApp whose previous index was match
	inflight   inflights
}

// becomeProbe enters StateProbe. Probing starts after the pending snapshot if there is one, or else after match.
func (p *progress) becomeProbe() {
	behind := max(p.match, p.pending)
	p.enter(StateProbe)
	p.next = behind + 1
	p.sentCommit = min(p.sentCommit, p.next-1)
}

func (p *progress) becomeReplicate() { p.enter(StateReplicate) }

// becomeSnapshot enters StateSnapshot, which pauses replication until the snapshot at index is installed.
func (p *progress) becomeSnapshot(index Index) {
	p.enter(StateSnapshot)
	p.pending, p.next, p.sentCommit = index, index+1, index
}

func (p *progress) enter(s ProgressState) {
	p.state, p.paused, p.rejected, p.pending, p.next = s, false, false, 0, p.match+1
	p.inflight.reset()
}

// isPaused reports whether sending MsgApp to the peer is paused.
func (p *progress) isPaused() bool { return p.paused || p.state == StateSnapshot }

// sent records that a MsgApp was sent. In StateReplicate it optimistically advances next past the entries.
func (p *progress) sent(entries []Entry, commit Index) {
	p.sentCommit = commit
	if p.state == StateProbe {
		p.paused = p.paused || len(entries) > 0
		return
	}
	if len(entries) > 0 {
		p.next += Index(len(entries))
		p.inflight.add(p.next-1, p.inflight.payload(entries))
	}
	p.paused = p.inflight.full()
}

// maybeUpdate raises match to i and reports whether it changed.
func (p *progress) maybeUpdate(i Index) bool {
	if i <= p.match {
		return false
	}
	p.match, p.next, p.paused, p.rejected = i, max(p.next, i+1), false, false
	return true
}

// maybeBacktrack lowers next after the peer rejected the MsgApp whose previous index is rejected. hint is the highest
// index that may still match. It returns false if the rejection is stale.
func (p *progress) maybeBacktrack(rejected, hint Index) bool {
	if p.state == StateReplicate {
		if rejected <= p.match {
			return false
		}
		p.becomeProbe()
		return true
	}
	if p.next-1 != rejected {
		return false
	}
	p.next = max(min(rejected, hint+1), p.match+1)
	p.sentCommit = min(p.sentCommit, p.next-1)
	p.paused = false
	return true
}

// rejectedAgain reports whether the peer has rejected a MsgApp at match for the second time. The first rejection may be
// stale. The second means that the peer has lost acknowledged entries, and retrying immediately would loop forever.
func (p *progress) rejectedAgain(rejected Index) bool {
	if p.state != StateProbe || rejected != p.match || rejected != p.next-1 {
		return false
	}
	again := p.rejected
	p.rejected = true
	return again
}

// commitUnsent reports whether sending commit to the peer could advance its commit index.
func (p *progress) commitUnsent(commit Index) bool {
	return commit > p.sentCommit && p.sentCommit < p.next-1
}
