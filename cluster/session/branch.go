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

// maxBranches is the maximum number of branches in a session.
const maxBranches = 64

// Branch describes one branch of a session's history.
type Branch = reply.Branch

// branch is one line of history. It stores the events after its fork point; earlier events are stored by its ancestors.
type branch struct {
	name       string
	named      bool       // whether the user created it explicitly
	parent     *branch    // nil for the root
	forkAt     uint64     // last event shared with parent; for the root, see Session.Oldest
	since      clock.Time // root only: time of event forkAt
	past       journal    // root only: commands up to forkAt
	events     history
	commands   []uint64 // IDs of the UserCommand events, ascending
	marks      []Mark   // set by the user
	auto       []Mark   // derived from events, ascending
	violations []Violation
	left       *uint64 // position when the user switched away; nil means the end
	// checker holds the invariant checker's state after the last event, or nil if that state is unknown.
	checker   *invariant.Checker
	unchecked bool       // whether checking is off because the checker panicked
	broken    error      // non-nil if the next event panics
	next      clock.Time // time of the next event, or 0 if unknown
	hash      uint64     // event hash at the end, or 0 if unknown
	names     nameIndex

	checkpoints []*checkpoint // ascending by position
	// charged is the cost in bytes of all events recorded on the branch, and released that of the trimmed ones.
	charged, released int64
}

// end returns the ID of the last recorded event.
func (b *branch) end() uint64 { return b.forkAt + uint64(b.events.len()) }

// owner returns the branch that recorded event id: b or one of its ancestors.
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

// last returns the ID of the last event up to id that matches the given search, or 0 if there is none. It searches b
// and its ancestors.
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

// violationsUpTo appends the violations of b and its ancestors up to event id, oldest first.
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

// commandsUpTo counts the commands of b and its ancestors up to event id.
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

// commandsOf appends the commands of b and its ancestors up to event id, oldest first.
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

// lastCommand returns the ID of the latest command up to event id, or 0. If users is true, it skips the requests of
// external clients.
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

// Branches returns the branches in order of creation.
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

// BranchName returns the name of the current branch.
func (s *Session) BranchName() string { return s.cur.name }

// Fork creates a branch at the current position and switches to it. If name is empty, a name is generated.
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

// ForkIfRewound forks if commands are recorded after the current position, so that the run continues without them.
func (s *Session) ForkIfRewound() error {
	if s.cur.lastCommand(s.End(), false) <= s.pos {
		return nil
	}
	return s.fork("")
}

// fork creates a branch at pos and makes it current. It does not change the live cluster.
func (s *Session) fork(name string) error {
	if err := s.checkBranchLimit(); err != nil {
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
	s.dropIfEmpty(old)
	return nil
}

func (s *Session) checkBranchLimit() error {
	if len(s.branches) >= maxBranches {
		return &errdefs.CommandError{Reason: errdefs.TooManyBranches, N: maxBranches}
	}
	return nil
}

// leave remembers the current position on the current branch, so that Switch can later return to that position.
func (s *Session) leave() {
	left := s.pos
	s.cur.left = &left
}

// dropIfEmpty deletes b if it was created implicitly and has no events, marks or children.
func (s *Session) dropIfEmpty(b *branch) {
	if b.parent == nil || b.named || b.end() > b.forkAt || len(b.marks) > 0 || s.hasChildren(b) {
		return
	}
	s.deleteBranch(b)
}

func (s *Session) hasChildren(b *branch) bool {
	return slices.ContainsFunc(s.branches, func(o *branch) bool { return o.parent == b })
}

// deleteBranch deletes b. Errors from closing its checkpoints are ignored, because Close removes the whole directory.
func (s *Session) deleteBranch(b *branch) {
	_ = s.cache.clear(b)
	s.branches = slices.DeleteFunc(s.branches, func(o *branch) bool { return o == b })
}

// Switch makes the named branch current and seeks to the position at which it was left, or else to its end.
func (s *Session) Switch(name string) error {
	b := s.named(name)
	if b == nil && slices.Contains(s.trimmed, name) {
		return s.trimmedError(name)
	}
	if b == nil {
		return errdefs.UnknownName(errdefs.Branch, name, s.branchNames())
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

// goTo makes b the current branch and seeks to event id.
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

// DropBranch deletes the named branch. It fails if the branch is current or has children.
func (s *Session) DropBranch(name string) error {
	b := s.named(name)
	switch {
	case b == nil:
		return errdefs.UnknownName(errdefs.Branch, name, s.branchNames())
	case b == s.cur:
		return &errdefs.CommandError{Reason: errdefs.BranchInUse, Text: name}
	case s.hasChildren(b):
		return &errdefs.CommandError{Reason: errdefs.BranchHasChildren, Text: name}
	}
	s.deleteBranch(b)
	return nil
}

// Undo reverts the user's last command: it seeks to the preceding event and forks a branch without the command.
func (s *Session) Undo() error {
	id := s.cur.lastCommand(s.pos, true)
	if id == 0 {
		return cmp.Or(s.atOldest(), error(&errdefs.CommandError{Reason: errdefs.NothingToUndo}))
	}
	if err := s.checkBranchLimit(); err != nil {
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

// freeName returns the first unused branch name in the sequence A, B, … Z, AA, AB, …
func (s *Session) freeName() string {
	for i := 0; ; i++ {
		if name := letters(i, 'A'); s.named(name) == nil {
			return name
		}
	}
}

// letters returns element i of the sequence a, b, … z, aa, ab, … The parameter first is 'a' for lowercase or 'A' for
// uppercase.
func letters(i int, first byte) string {
	name := ""
	for ; i >= 0; i = i/26 - 1 {
		name = string(first+byte(i%26)) + name
	}
	return name
}

// checkName returns an error unless name is a branch or mark name that can be typed at the prompt.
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
