package session

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/invariant"
	"etcdscope/cluster/reply"
)

// maxBranches is how many lines of history a session keeps.
const maxBranches = 64

// Branch is one line of history.
type Branch = reply.Branch

// branch holds what happened after its fork; everything before is its parent's.
type branch struct {
	name       string
	named      bool       // made by the user, not by the session for a command
	parent     *branch    // nil: the first
	forkAt     uint64     // of the first: see Session.Oldest
	since      clock.Time // of the first: when that was
	past       journal    // of the first: what led there
	events     history
	commands   []uint64 // events of kind UserCommand, ascending
	marks      []Mark   // set by the user
	auto       []Mark   // found in events, ascending
	violations []Violation
	left       *uint64            // where the learner left it; nil: at its end
	checker    *invariant.Checker // ghost state at the end; nil: not known
	unchecked  bool               // the checker itself failed: go on without it
	broken     error              // the next event panics
	next       clock.Time         // when the next event will happen, if a try has shown it; 0: not known
	hash       uint64             // of history up to the end; 0: not known
	names      nameIndex

	checkpoints []*checkpoint // ascending by position
}

// end is the last recorded event.
func (b *branch) end() uint64 { return b.forkAt + uint64(b.events.len()) }

// owner is the branch of b's line that recorded event id.
func (b *branch) owner(id uint64) *branch {
	for b.parent != nil && id <= b.forkAt {
		b = b.parent
	}
	return b
}

func (b *branch) event(id uint64) *event.Event {
	b = b.owner(id)
	if id <= b.forkAt || id > b.forkAt+uint64(b.events.len()) {
		return nil
	}
	return b.events.at(int(id - b.forkAt - 1))
}

// last returns the last event of b's line up to id that what matches, or 0.
func (b *branch) last(id uint64, what search) uint64 {
	for b = b.owner(id); ; b = b.parent {
		if i := b.events.last(int(id-b.forkAt), what); i >= 0 || b.parent == nil {
			return b.forkAt + uint64(i+1)
		}
		id = b.forkAt
	}
}

func (b *branch) timeOf(id uint64) clock.Time {
	b = b.owner(id)
	switch {
	case id <= b.forkAt:
		return b.since
	case id > b.forkAt+uint64(b.events.len()):
		return 0
	}
	return b.events.time(int(id - b.forkAt - 1))
}

// violationsUpTo appends those of b's line up to event id, oldest first.
func (b *branch) violationsUpTo(dst []Violation, id uint64) []Violation {
	if b.parent != nil {
		dst = b.parent.violationsUpTo(dst, min(id, b.forkAt))
	}
	for _, v := range b.violations {
		if v.Event <= id {
			dst = append(dst, v)
		}
	}
	return dst
}

// commandsUpTo counts the commands of b's line up to event id.
func (b *branch) commandsUpTo(id uint64) int {
	n := b.past.n
	for _, at := range b.commands {
		if at <= id {
			n++
		}
	}
	if b.parent != nil {
		n += b.parent.commandsUpTo(min(id, b.forkAt))
	}
	return n
}

// commandsOf appends the commands of b's line up to event id, oldest first.
func (b *branch) commandsOf(dst []*event.Event, id uint64) []*event.Event {
	if b.parent != nil {
		dst = b.parent.commandsOf(dst, min(id, b.forkAt))
	}
	for _, at := range b.commands {
		if at <= id {
			dst = append(dst, b.event(at))
		}
	}
	return dst
}

// lastCommand is the newest command of b's line up to event id, or 0; of the user alone, or of real programs, too.
func (b *branch) lastCommand(id uint64, users bool) uint64 {
	for ; b != nil; b = b.parent {
		for _, at := range slices.Backward(b.commands) {
			if at <= id && !(users && b.event(at).Command().External()) {
				return at
			}
		}
		id = min(id, b.forkAt)
	}
	return 0
}

// Branches lists the branches in the order they were made.
func (s *Session) Branches() []Branch {
	out := make([]Branch, len(s.branches))
	for i, b := range s.branches {
		out[i] = Branch{
			Name: b.name, ForkAt: b.forkAt, End: b.end(), EndAt: b.timeOf(b.end()),
			Commands: b.commandsUpTo(b.end()), Current: b == s.cur, ForkTime: b.timeOf(b.forkAt),
		}
		if b.parent != nil {
			out[i].Parent = b.parent.name
		}
	}
	return out
}

// Fork starts a branch at the present moment ("" lets the session name it) and goes there.
func (s *Session) Fork(name string) error {
	if name != "" {
		if err := checkName(name); err != nil {
			return err
		}
		if s.named(name) != nil {
			return &errdefs.CommandError{Reason: errdefs.BranchExists, Text: name}
		}
	}
	if err := s.fork(name); err != nil {
		return err
	}
	s.cur.named = true
	return nil
}

// Anew lets time run on from the present without the commands that were given after it: where there are any it forks.
func (s *Session) Anew() error {
	if s.cur.lastCommand(s.End(), false) <= s.pos {
		return nil
	}
	return s.fork("")
}

// fork makes a branch at pos the current one. The world stays as it is.
func (s *Session) fork(name string) error {
	if err := s.roomForBranch(); err != nil {
		return err
	}
	old := s.cur
	s.leave()
	b := &branch{name: name, named: name != "", parent: old.owner(s.pos), forkAt: s.pos, hash: s.EventHash()}
	if name == "" {
		b.name = s.freeName()
	}
	s.branches = append(s.branches, b)
	s.cur = b
	s.dropIfHollow(old)
	return nil
}

func (s *Session) roomForBranch() error {
	if len(s.branches) >= maxBranches {
		return &errdefs.CommandError{Reason: errdefs.TooManyBranches, N: maxBranches}
	}
	return nil
}

// leave remembers what a later return to the current branch needs.
func (s *Session) leave() {
	left := s.pos
	s.cur.left = &left
}

// dropIfHollow forgets a branch that the session made and that never got an event of its own.
func (s *Session) dropIfHollow(b *branch) {
	if b.parent == nil || b.named || b.end() > b.forkAt || len(b.marks) > 0 || s.hasChildren(b) {
		return
	}
	s.forget(b)
}

func (s *Session) hasChildren(b *branch) bool {
	return slices.ContainsFunc(s.branches, func(o *branch) bool { return o.parent == b })
}

// forget drops a branch; a world that cannot close its files leaves them to Close, which removes the directory.
func (s *Session) forget(b *branch) {
	_ = s.stock.clear(b)
	s.branches = slices.DeleteFunc(s.branches, func(o *branch) bool { return o == b })
}

// Switch goes to the end of another branch, or to where it was left.
func (s *Session) Switch(name string) error {
	b := s.named(name)
	if b == nil && slices.Contains(s.lost, name) {
		return s.forgotten(name)
	}
	if b == nil {
		return errdefs.NoSuch(errdefs.Branch, name, s.branchNames())
	}
	if b == s.cur {
		return nil
	}
	old, oldPos := s.cur, s.pos
	s.leave()
	target := b.end()
	if b.left != nil {
		target = *b.left
	}
	if err := s.goTo(b, target); err != nil {
		return errors.Join(err, s.goTo(old, oldPos))
	}
	return nil
}

// goTo makes b the current branch and id the present moment.
func (s *Session) goTo(b *branch, id uint64) error {
	if b != s.cur {
		s.park()
		s.cur = b
	}
	if err := s.moveTo(id); err != nil {
		return err
	}
	s.at = s.timeOf(id)
	return nil
}

// DropBranch forgets a branch that no other grew from and that is not the current one.
func (s *Session) DropBranch(name string) error {
	b := s.named(name)
	switch {
	case b == nil:
		return errdefs.NoSuch(errdefs.Branch, name, s.branchNames())
	case b == s.cur:
		return &errdefs.CommandError{Reason: errdefs.BranchInUse, Text: name}
	case s.hasChildren(b):
		return &errdefs.CommandError{Reason: errdefs.BranchHasChildren, Text: name}
	}
	s.forget(b)
	return nil
}

// Undo takes back the user's last command: the present becomes the moment before it, on a branch without it.
func (s *Session) Undo() error {
	id := s.cur.lastCommand(s.pos, true)
	if id == 0 {
		return cmp.Or(s.atOldest(), error(&errdefs.CommandError{Reason: errdefs.NothingToUndo}))
	}
	if err := s.roomForBranch(); err != nil {
		return err
	}
	e := s.Event(id)
	s.count(command.SpecOf(e.Command().Text).Name, e.InjectsFault(), -1)
	left := s.pos
	if err := s.Seek(id - 1); err != nil {
		return err
	}
	old := s.cur
	if err := s.fork(""); err != nil {
		return err
	}
	old.left = &left
	s.unsaved = true
	return nil
}

func (s *Session) named(name string) *branch {
	for _, b := range s.branches {
		if b.name == name {
			return b
		}
	}
	return nil
}

func (s *Session) branchNames() []string {
	names := make([]string, len(s.branches))
	for i, b := range s.branches {
		names[i] = b.name
	}
	return names
}

// freeName is the first of A, B, … Z, AA, AB, … that no branch has.
func (s *Session) freeName() string {
	for i := 0; ; i++ {
		if name := letters(i, 'A'); s.named(name) == nil {
			return name
		}
	}
}

// letters counts a, b, … z, aa, ab, …
func letters(i int, first byte) string {
	name := ""
	for ; i >= 0; i = i/26 - 1 {
		name = string(first+byte(i%26)) + name
	}
	return name
}

// checkName holds names of branches to what one can type at the prompt.
func checkName(name string) error {
	ok := name != "" && utf8.ValidString(name) && utf8.RuneCountInString(name) <= 32
	for _, r := range name {
		ok = ok && (unicode.IsLetter(r) || unicode.IsDigit(r) || unicode.IsMark(r) || strings.ContainsRune("-_.", r))
	}
	if !ok {
		return &errdefs.CommandError{Reason: errdefs.BadName, Text: name}
	}
	return nil
}
