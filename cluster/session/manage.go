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

// manage carries out the actions on the session as a whole.
func (s *Session) manage(c *command.Call) (reply.Result, error) {
	switch c.Action {
	case command.Renew:
		return reply.Result{Code: reply.Reset, Text: c.Text}, s.renew(c.Other.Change)
	case command.Reset:
		return s.reset()
	case command.Save:
		return reply.Result{Code: reply.Saved, Text: c.Name}, s.saveFile(c.Name)
	case command.BackupStatus:
		return s.backupStatus(c.Name)
	case command.Export:
		return s.exportTo(s.options.Files, raft.ID(c.N), c.Name)
	case command.Load:
		return reply.Result{Code: reply.Loaded, Text: c.Name}, s.loadFile(c.Name)
	case command.Share:
		code, err := s.ShareCode()
		return reply.Result{Code: reply.Shared, Text: code}, err
	case command.Follow:
		return s.followed(c.Name)
	case command.Expect:
		return reply.Result{}, s.expect(c.Until)
	case command.Repeat:
		return s.doOften(c)
	case command.Serve: // the screen does that for its user, and no file may
		return reply.Result{}, &errdefs.CommandError{Reason: errdefs.NotServing}
	case command.Show:
		return reply.Result{Code: reply.Shown, Text: c.Name}, nil
	case command.Requests, command.Help, command.Glossary, // package tui answers these
		command.Note, command.Ask, command.Wait, command.Slower, command.Faster:
		return reply.Result{}, nil
	}
	return reply.Result{}, fmt.Errorf("the session does not know the action of %q", c.Text)
}

// followed finds the request that a word means. Package tui then shows its way.
func (s *Session) followed(word string) (reply.Result, error) {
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
	return reply.Result{}, errdefs.NoSuch(errdefs.Write, word, known)
}

// reset starts again with the same seed. What was recorded stays as a branch, unless its beginning is forgotten.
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

// renew replaces the session by a fresh one whose configuration has the change x.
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

// replaceBy makes s what fresh is, and keeps how s is looked at.
func (s *Session) replaceBy(fresh *Session) error {
	err := s.Close()
	fresh.detail, fresh.counted, fresh.answers, fresh.latest = s.detail, s.counted, s.answers, s.latest
	fresh.patience, fresh.outside = s.patience, s.outside // what programs know is on none of its branches
	*s = *fresh
	s.judged = func() invariant.World { return s.live }
	return err
}

// Export writes the data directories of all members that have one, each under its name in dir, on the disk.
func (s *Session) Export(dir string) error {
	_, err := s.exportTo(nil, raft.None, dir)
	return err
}

// exportTo writes the data directory of one member, or those of all that have one (id 0), each under its name.
func (s *Session) exportTo(f *Files, id raft.ID, name string) (a reply.Result, err error) {
	members := len(s.View().Members)
	if int(id) > members {
		return a, &errdefs.CommandError{Reason: errdefs.NoSuchMember, Member: id, N: int64(members)}
	}
	if id != raft.None && !s.live.HasFiles(id) {
		return a, &errdefs.CommandError{Reason: errdefs.NoFiles, Member: id}
	}
	dir, err := f.folder(name, true)
	if err != nil {
		return a, unnamed(errdefs.CannotWrite, name, err)
	}
	a = reply.Result{Code: reply.Exported, Member: id, Text: visible([]byte(name))}
	if id == raft.None {
		a.Code = reply.ExportedAll
	}
	err = deliver(dir, false, func(new *os.Root) error {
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
	return a, errors.Join(unnamed(errdefs.CannotWrite, name, err), dir.Close())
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

// saveFile writes the session. What a script saves is gone after its run, and counts as not saved.
func (s *Session) saveFile(name string) error {
	err := s.options.Files.Write(name, s.insists, s.Save)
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
