package grpcserver

import (
	"errors"

	"etcdscope/cluster/command"
	"etcdscope/cluster/errdefs"
)

// If the user rewrites history that an external client has observed, its connection is closed. A client that reconnects
// must not mistake the new history for the old: its watch would skip revisions that it believes it has seen. Operators
// face the same problem after restoring a backup, and the remedy is the same: a restore with a revision bump.

// rewriteState tracks the recovery from a rewrite of history.
type rewriteState struct {
	pending  bool  // whether a restore is pending; all ports stay closed until then
	restored int64 // revision of the last restore, or 0 once it has been reported
}

// handleRewrite closes all connections and restores the cluster if history that a client has observed was rewritten.
func (f *Server) handleRewrite() error {
	if !f.s.ExternalHistoryIntact() {
		f.skipUsedIDs()
		if f.rewrite.pending = f.rewrite.pending || f.callers.active(); f.rewrite.pending {
			f.closePorts()
		}
		clear(f.pending)
	}
	if !f.rewrite.pending {
		return nil
	}
	revision, err := f.s.RestoreWithRevisionBump()
	if errors.Is(err, errdefs.MemberDown) { // all members are down; retry once one is up
		return nil
	}
	if err == nil {
		f.rewrite, f.pace = rewriteState{restored: revision}, pace{}
	}
	return err
}

// WouldDisconnect reports whether the command c would rewrite history that external clients have observed. Such a
// rewrite closes the connections of all clients.
func (f *Server) WouldDisconnect(c *command.Call) bool { return f.s.RewritesExternalHistory(c) }

// TakeRestoredRevision returns and clears the revision at which the cluster was last restored after a rewrite of
// history. It returns 0 if there has been no restore since the previous call.
func (f *Server) TakeRestoredRevision() (revision int64) {
	revision, f.rewrite.restored = f.rewrite.restored, 0
	return revision
}

// BeforeCommand must be called before executing the user's command c. If c would rewrite history that external clients
// have observed, BeforeCommand forks the session and restores the cluster first, because restoring it afterwards would
// undo the command.
func (f *Server) BeforeCommand(c *command.Call) error {
	if c.Command != nil && f.s.Pos() < f.s.End() && f.WouldDisconnect(c) && f.callers.active() {
		if err := f.s.Fork(""); err != nil {
			return err
		}
	}
	return f.Serve()
}
