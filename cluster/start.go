package cluster

import (
	"cmp"

	"etcdscope/cluster/attachment"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/server"
	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// Start starts members from their data directories. Members that are running are killed first.
func (c *Cluster) Start(ids []raft.ID, opts *control.StartOptions, e *event.Event) {
	c.recordChange(fault.Change{
		Kind: fault.Started, Members: ids, ForceNewCluster: opts.Force, ReplacedData: opts.Data != nil,
	}, e)
	for _, id := range ids {
		c.start(opts, c.member(id), e)
	}
}

// start starts or restarts one member, and notes in e anything unusual about how it started.
func (c *Cluster) start(opts *control.StartOptions, m *server.Server, e *event.Event) {
	if m.Up() {
		m.Crash(e.ID)
	}
	if opts.Data != nil {
		own := m.DetachDataDir()
		c.replaceDataDir(opts.Data, m, e)
		defer func() {
			if err := m.FinishDataDirSwap(own); err != nil {
				e.Err = err.Error()
			}
		}()
	}
	m.SetForceNewCluster(opts.Force)
	emptied := m.Wiped()
	newCluster, err := c.prepareBootstrap(opts, m)
	if err != nil {
		m.AbortStart(err.Error())
	} else {
		m.Start(e.ID)
	}
	switch {
	case !m.Up():
	case newCluster:
		e.Note = event.Note{Code: event.NewClusterBootstrapped, Member: m.ID()}
	case opts.Token != "" && !emptied:
		e.Note = event.Note{Code: event.TokenIgnored, Member: m.ID()}
	case emptied:
		e.Note = event.Note{Code: event.StartedEmpty, Member: m.ID()}
	case m.RepairedWAL():
		e.Note = event.Note{Code: event.WALTailRepaired, Member: m.ID()}
	}
	if m.DownReason() != "" {
		e.Err = m.DownReason()
	}
}

// CheckStart returns the members of ids that can be started with opts, or an error. A member that is being restored
// cannot be started, because its files are incomplete. If ids contains the next unused ID, CheckStart creates that
// member; Do removes the member again if the command is rejected.
func (c *Cluster) CheckStart(ids []raft.ID, opts *control.StartOptions) (eligible []raft.ID, err error) {
	c.growForStart(ids)
	eligible, err = c.Eligible(ids, func(m *state.MemberView) errdefs.Reason {
		if !m.Up && m.DownReason == state.DownRestoring {
			return errdefs.MemberRestoring
		}
		return ""
	})
	if err != nil {
		return nil, err
	}
	return eligible, cmp.Or(checkData(opts), c.checkToken(eligible, opts))
}

// checkData returns an error if opts has a data directory that cannot be unpacked.
func checkData(opts *control.StartOptions) error {
	if opts.Data == nil {
		return nil
	}
	_, err := opts.Data.Files()
	return err
}

// replaceDataDir installs the files of d on a member whose own files have been set aside.
func (c *Cluster) replaceDataDir(d *attachment.DataDir, m *server.Server, e *event.Event) {
	files, err := d.Files() // already validated by checkData
	if err == nil {
		m.SetOrigin(c.origin)
		err = m.ImportFiles(files)
	}
	if err != nil {
		e.Err = err.Error()
	}
}
