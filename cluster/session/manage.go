package session

import (
	"errors"
	"fmt"
	"os"

	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/invariant"
	"etcdscope/cluster/reply"
	"etcdscope/raft"
)

// manage executes the commands that act on the session as a whole.
func (s *Session) manage(c *command.Call) (reply.Result, error) {
	switch c.Action {
	case command.Recreate:
		return reply.Result{Code: reply.Reset, Text: c.Text}, s.renew(c.Difference.Change)
	case command.Reset:
		return s.reset()
	case command.Save:
		return reply.Result{Code: reply.Saved, Text: c.Name}, s.saveFile(c.Name)
	case command.SnapshotStatus:
		return s.backupStatus(c.Name)
	case command.Export:
		return s.exportTo(s.options.Files, raft.ID(c.N), c.Name)
	case command.Load:
		return reply.Result{Code: reply.Loaded, Text: c.Name}, s.loadFile(c.Name)
	case command.Share:
		if !s.overwrite && s.cur.root().past.complete() && s.HasExternalValues() { // else ShareCode explains its refusal
			return reply.Result{}, &errdefs.CommandError{Reason: errdefs.SharesExternalValues}
		}
		code, err := s.ShareCode()
		return reply.Result{Code: reply.Shared, Text: code}, err
	case command.Follow:
		return s.findFollowed(c.Name)
	case command.Expect:
		return reply.Result{}, s.expect(c.Until)
	case command.Repeat:
		return s.execRepeat(c)
	case command.Serve: // only the UI may start serving, never a script
		return reply.Result{}, &errdefs.CommandError{Reason: errdefs.NotServing}
	case command.Break:
		return s.setBreakpoint(c)
	case command.Unbreak:
		return s.removeBreakpoint(c.Name)
	case command.Find, command.Counterexample, command.Invariants: // handled by the user interfaces
		return reply.Result{}, &errdefs.CommandError{Reason: errdefs.NotHere, Text: c.Spec.Name}
	case command.Show:
		return reply.Result{Code: reply.Shown, Text: c.Name}, nil
	case command.Requests, command.Help, command.Glossary, // handled by package tui
		command.Note, command.Ask, command.Wait, command.Slower, command.Faster:
		return reply.Result{}, nil
	}
	return reply.Result{}, fmt.Errorf("the session does not know the action of %q", c.Text)
}

// findFollowed looks up the client request that the user has asked to follow, so that package tui can show the
// request's path.
func (s *Session) findFollowed(word string) (reply.Result, error) {
	if o := s.View().FindOp(word); o != nil {
		return reply.Result{Code: reply.Followed, Text: o.Label()}, nil
	}
	var known []string
	for _, o := range s.View().Writes() {
		known = append(known, o.Label())
	}
	if len(known) == 0 {
		return reply.Result{}, &errdefs.CommandError{Reason: errdefs.NoWrites}
	}
	return reply.Result{}, errdefs.UnknownName(errdefs.Write, word, known)
}

// reset restarts the run with the same seed. The old run remains as a branch unless its start has been trimmed.
func (s *Session) reset() (reply.Result, error) {
	if s.Oldest() > 0 {
		fresh, err := New(s.config, s.options)
		if err == nil {
			err = s.replaceBy(fresh)
		}
		return reply.Result{Code: reply.SwitchedBranch}, err
	}
	err := s.Seek(0)
	if err == nil && s.End() > 0 {
		err = s.fork("")
	}
	return reply.Result{Code: reply.SwitchedBranch}, err
}

// renew replaces the session with a new one whose configuration has the change x applied.
func (s *Session) renew(x config.Change) error {
	cfg, err := s.config.With(x)
	if err != nil {
		return err
	}
	fresh, err := New(cfg, s.options)
	if err != nil {
		return err
	}
	return s.replaceBy(fresh)
}

// replaceBy closes s and replaces it with fresh, keeping the settings, lesson state and external client state.
func (s *Session) replaceBy(fresh *Session) error {
	err := s.Close()
	fresh.detail, fresh.counted, fresh.answers, fresh.latest = s.detail, s.counted, s.answers, s.latest
	// The new session contains nothing that external clients have observed, so it will report a rewrite of history.
	fresh.eventBudget, fresh.external = s.eventBudget, s.external
	fresh.breakpoints = s.breakpoints
	*s = *fresh
	s.checkedState = func() invariant.State { return s.live }
	return err
}

// Export writes the data directory of each member that has one to dir/n1, dir/n2 and so on, on the real file system.
func (s *Session) Export(dir string) error {
	_, err := s.exportTo(nil, raft.None, dir)
	return err
}

// exportTo writes the data directory of member id, or of all members if id is raft.None.
func (s *Session) exportTo(f *Files, id raft.ID, name string) (a reply.Result, err error) {
	members := len(s.View().Members)
	if int(id) > members {
		return a, &errdefs.CommandError{Reason: errdefs.NoSuchMember, Member: id, N: int64(members)}
	}
	if id != raft.None && !s.live.HasFiles(id) {
		return a, &errdefs.CommandError{Reason: errdefs.NoFiles, Member: id}
	}
	dir, err := f.openRoot(name, true)
	if err != nil {
		return a, pathError(errdefs.CannotWrite, name, err)
	}
	a = reply.Result{Code: reply.Exported, Member: id, Text: escape([]byte(name))}
	if id == raft.None {
		a.Code = reply.ExportedAll
	}
	err = writeAtomically(dir, false, func(new *os.Root) error {
		if id != raft.None {
			return s.live.ExportInto(id, new)
		}
		for id := raft.ID(1); int(id) <= members; id++ {
			if !s.live.HasFiles(id) {
				continue
			}
			if err := s.exportMember(new, id); err != nil {
				return err
			}
			a.N++
		}
		return nil
	})
	return a, errors.Join(pathError(errdefs.CannotWrite, name, err), dir.Close())
}

func (s *Session) exportMember(to *os.Root, id raft.ID) error {
	if err := to.Mkdir(memberDir(id), 0o700); err != nil {
		return err
	}
	dir, err := to.OpenRoot(memberDir(id))
	if err != nil {
		return err
	}
	return errors.Join(s.live.ExportInto(id, dir), dir.Close())
}

// saveFile saves the session to a file. If a script issued the command, the session still counts as unsaved, because a
// script's files are temporary.
func (s *Session) saveFile(name string) error {
	err := s.options.Files.Write(name, s.overwrite, s.Save)
	s.unsaved = s.unsaved || err != nil || s.options.Files.private()
	return err
}

func (s *Session) loadFile(name string) error {
	text, err := s.options.Files.read(name, maxText)
	if err != nil {
		return err
	}
	fresh, err := load(name, string(text), s.options, allowed)
	if err != nil {
		return err
	}
	return s.replaceBy(fresh)
}

func memberDir(id raft.ID) string { return fmt.Sprintf("n%d", id) }
