package grpcserver

import (
	"errors"

	"etcdscope/cluster/command"
	"etcdscope/cluster/errdefs"
)

// What a real program was told stays true, or its connection breaks. When somebody changes the past, a program that
// comes back must not take the new history for the old one: its watch would wait for a revision that it believes to
// know, and miss a write. Operators have the same problem after they restore a backup, and the same remedy.

// past is what the front has to do about changes of it.
type past struct {
	owed     bool  // a restore: until then all ports are closed
	restored int64 // the revision at which the last one began, until somebody has asked
}

// keepTrue breaks all connections when history has lost something that a program knows.
func (f *Server) keepTrue() error {
	if !f.s.ExternalHistoryIntact() {
		f.countOn()
		if f.past.owed = f.past.owed || f.callers.there(); f.past.owed {
			f.hangUp()
		}
		clear(f.asked)
	}
	if !f.past.owed {
		return nil
	}
	revision, err := f.s.RestoreAbove()
	if errors.Is(err, errdefs.MemberDown) { // all are: there is nothing to copy until one runs
		return nil
	}
	if err == nil {
		f.past, f.pace = past{restored: revision}, pace{}
	}
	return err
}

// Breaks says whether a call changes what programs were told. The connections of those that are there would break.
func (f *Server) Breaks(c *command.Call) bool { return f.s.RewritesExternalHistory(c) }

// Restored is the revision at which the cluster began again after a change of the past. It is said once; then it is 0.
func (f *Server) Restored() (revision int64) {
	revision, f.past.restored = f.past.restored, 0
	return revision
}

// Before gets ready for a call of the user. A command in the past comes behind the restore, which would wipe it out.
func (f *Server) Before(c *command.Call) error {
	if c.Command != nil && f.s.Pos() < f.s.End() && f.Breaks(c) && f.callers.there() {
		if err := f.s.Fork(""); err != nil {
			return err
		}
	}
	return f.Serve()
}
