package member

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/event"
	"etcdscope/raft"
	"etcdscope/tui/view"
)

// part identifies an element of the diagram: a box, or a pipe (an arrow between boxes).
type part uint8

const (
	noPart part = iota
	boxAPI
	boxRaft
	boxCache
	boxWAL
	boxApply
	boxLessor
	boxSnap
	boxWatch
	boxIndex
	boxBuffer
	boxBolt
	pipeRequest // client to API
	pipeRespond // API to client
	pipePropose // API to Raft
	pipePeers   // Raft to and from the other members
	pipeWrite   // Raft to page cache
	pipeFsync   // page cache to WAL file
	pipeLoad    // WAL file to Raft; replaces pipeWrite and pipeFsync during recovery
	pipeCommit  // the line that marks the commit index
	pipeApply   // Raft to apply
	pipeResult  // apply to API
	pipeLease   // apply to lessor
	pipeMVCC    // apply to treeIndex
	pipeRange   // API to treeIndex
	pipeNotify  // treeIndex to watchers
	pipeDeliver // watchers to client
	pipeBuffer  // treeIndex to buffer
	pipeBatch   // buffer to bbolt
	pipeRebuild // bbolt to treeIndex
	numParts
)

// layer returns the layer that p belongs to, or 0 if p is always visible.
func (p part) layer() view.Layers {
	switch p {
	case boxRaft, pipePropose, pipePeers, pipeCommit, pipeApply:
		return view.Log
	case boxCache, boxWAL, boxSnap, pipeWrite, pipeFsync, pipeLoad:
		return view.WAL
	case boxIndex, boxBuffer, boxBolt, pipeMVCC, pipeRange, pipeBuffer, pipeBatch, pipeRebuild:
		return view.MVCC
	case boxWatch, pipeNotify, pipeDeliver:
		return view.Watch
	}
	return 0
}

// status is the progress of a step. If several steps use the same box or arrow, that element is styled according to the
// greatest of their statuses.
type status uint8

const (
	unused status = iota // not on the route
	ahead
	done
	failed
	active
)

// progress returns the status of a step from whether it has begun and whether it has finished.
func progress(begun, finished bool) status {
	switch {
	case finished:
		return done
	case begun:
		return active
	}
	return ahead
}

// step is one stage of a request or task inside a member, such as the WAL write or the apply.
type step struct {
	name      string // suffix of the catalog keys "view.member.step.NAME" and "view.member.about.NAME"
	pipe, box part   // highlighted parts; the letter is drawn at pipe, or at box if pipe is noPart
	status    status
	at        clock.Time // completion time; 0 if unfinished or unknown
	event     uint64     // ID of the event that completed the step, or 0
	instant   bool       // whether the step takes no virtual time
	number    int64      // value of the {n} placeholder in the step's messages
	phase     float64    // progress of the highlight animation, from 0 to 1
	letter    rune
}

// when records e as the event that finished the step. e may be nil.
func (s *step) when(e *event.Event) *step {
	if e != nil && (s.status == done || s.status == failed) {
		s.at, s.event = e.At, e.ID
	}
	return s
}

// route is the path that one request, entry or maintenance task takes through a member.
type route struct {
	title      string
	steps      []step
	chosen     *step      // the step that the user chose to have explained, or nil
	start      clock.Time // origin of the displayed times; 0 if unknown
	idle       bool       // whether there is no request, so that the write path is drawn empty
	lossReport bool       // whether the steps list state that a stopped member lost (failed) or kept (done)

	// Optional details of the request or entry, used for highlights and messages.
	op       *api.Op
	index    raft.Index
	revision int64
	key      string
	peer     raft.ID
	watch    *api.Op
	err      string
}

// add appends a step that takes time.
func (r *route) add(name string, pipe, box part, s status) *step {
	r.steps = append(r.steps, step{name: name, pipe: pipe, box: box, status: s})
	return &r.steps[len(r.steps)-1]
}

// addInstant appends a step that takes no virtual time. e is the event in which the step happened, or nil.
func (r *route) addInstant(name string, pipe, box part, happened bool, e *event.Event) *step {
	s := r.add(name, pipe, box, progress(false, happened)).when(e)
	s.instant = true
	return s
}

// fail marks the route's last step as failed, gives that step a new name and records the error.
func (r *route) fail(name, err string) {
	s := &r.steps[len(r.steps)-1]
	s.name, s.status, r.err = name, failed, err
}

// finish completes the route for drawing: it removes the steps in hidden layers, labels the remaining steps with
// letters, and animates the steps that take no virtual time.
func (r *route) finish(in *view.Input) {
	r.steps = slices.DeleteFunc(r.steps, func(s step) bool { return !in.Shows(s.pipe.layer() | s.box.layer()) })
	for i := range r.steps {
		r.steps[i].letter = 'A' + rune(i)
	}
	if in.ReducedMotion || in.Paused {
		r.showLatest(in)
	} else {
		r.animateSteps(in.Now, highlightDuration(in))
	}
}

// showLatest marks as active every step that happened in the current event and took no virtual time. Still frames use
// showLatest instead of animating such steps one after another.
func (r *route) showLatest(in *view.Input) {
	for i := range r.steps {
		s := &r.steps[i]
		if s.instant && s.status == done && s.at == in.Now && (s.event == 0 || s.event == in.Pos) {
			s.status = active
		}
	}
}

// highlightDuration returns how long a step that takes no virtual time is nevertheless shown as active: a tenth of the
// maximum network latency.
func highlightDuration(in *view.Input) clock.Time { return max(in.View.Config.Timing.LinkMax/10, 1) }

// animateSteps highlights simultaneous steps one after another. Only the highlight is delayed; the boxes always show
// the current state.
func (r *route) animateSteps(now, short clock.Time) {
	var busyUntil clock.Time
	fsync := slices.IndexFunc(r.steps, func(s step) bool { return s.pipe == pipeFsync })
	for i := range r.steps {
		s, beat := &r.steps[i], 2*short
		if i < fsync {
			// Early steps are shorter, so that the highlight reaches the page cache before the fsync completes.
			beat = short
		}
		begin := busyUntil
		if s.status == done && s.at != 0 && (s.instant || s.at < busyUntil) {
			begin = max(s.at, busyUntil)
			if busyUntil = begin + beat; now < busyUntil {
				s.status, s.phase = active, float64(now-begin)/float64(beat)
			}
		}
		if now < begin {
			s.status = ahead
		}
	}
}

// current returns the step to explain in the caption: the step that the user chose, or else the first active step, or
// else the first failed step. It returns nil if there is no such step.
func (r *route) current() *step {
	if r.chosen != nil {
		return r.chosen
	}
	var found *step
	for i := range r.steps {
		if s := &r.steps[i]; s.status >= failed && (found == nil || s.status > found.status) {
			found = s
		}
	}
	return found
}

// at returns the step that determines the style of the box or arrow p, or nil if no step of the route uses p.
func (r *route) at(p part) *step {
	var found *step
	for i := range r.steps {
		s := &r.steps[i]
		if s.pipe != p && s.box != p {
			continue
		}
		if found == nil || s.status > found.status || s.status == done && found.status == done {
			found = s
		}
	}
	return found
}

// statusAt returns the status of the step that uses the box or arrow p.
func (r *route) statusAt(p part) status {
	if s := r.at(p); s != nil && !r.lossReport {
		return s.status
	}
	return unused
}
