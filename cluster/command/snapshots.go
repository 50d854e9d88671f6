package command

import (
	"math"
	"slices"
	"strings"

	"etcdscope/cluster"
	"etcdscope/cluster/api"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/event"
	"etcdscope/cluster/opcode"
	"etcdscope/cluster/predicate"
)

// snapshotSpecs are the commands of etcdctl and etcdutl about snapshot files.
var snapshotSpecs = []*Spec{
	{
		Name: "snapshot restore", Usage: "snapshot restore FILE | snapshot restore n1=FILE n2=FILE … [flags]",
		Example: "snapshot restore backup.db",
		parse:   parseRestore, slots: []slot{anything},
		Flags: []Flag{
			field("nodes", "N", "members of the new cluster; as many as now otherwise",
				func(o *Restore) *int { return &o.How.Nodes }, between[int](1, config.MaxNodes), decimal, nil),
			field("bump-revision", "N", "how far the revision jumps, so that no watcher takes the past for new",
				func(o *Restore) *int64 { return &o.How.BumpRevision }, between[int64](1, math.MaxInt32), decimal, nil),
			toggle("mark-compacted", "what lies before the jump counts as compacted",
				func(o *Restore) *bool { return &o.How.MarkCompacted }),
		},
	},
	{
		Name: "snapshot save", Usage: "snapshot save FILE [flags]", Example: "snapshot save backup.db --via n2",
		parse: parseBackup, words: says(func(o *api.SnapshotSave) []string { return []string{shellwords.Quote(o.File)} }),
		slots: []slot{anything}, Flags: askFlags,
	},
	{
		Name: "snapshot status", Usage: "snapshot status FILE", Example: "snapshot status backup.db",
		parse: onFile(BackupStatus), slots: []slot{anything},
	},
}

// parseBackup reads where a database goes: a request to the world, and a file for the session.
func parseBackup(p *lineParser) *Call {
	o := &api.SnapshotSave{}
	r := p.asks(o, 1)
	if r.wants(1, 1); r.err == nil {
		if o.File = r.words[0].Text; o.File == "" {
			r.misfit(r.words[0], p.spec.Usage)
		}
	}
	return r.call()
}

// Backup is how a command asks for the database, or nil.
func Backup(c *control.Command) *api.SnapshotSave {
	if c.ClientAction != nil {
		o, _ := c.ClientAction.Body.(*api.SnapshotSave)
		return o
	}
	return nil
}

// Restore asks for another cluster that begins with the data of snapshot files. The session puts their content in.
type Restore struct{ How *control.Restore }

// parseRestore reads a file, or one for each member.
func parseRestore(p *lineParser) *Call {
	how := &control.Restore{}
	r := p.flagged(control.Command{Kind: opcode.SnapshotRestore, Action: &Restore{how}}, 1)
	r.wants(1, p.nodes+1)
	if r.err != nil {
		return nil
	}
	for i, w := range r.words {
		id, file, own := strings.Cut(w.Text, "=")
		switch {
		case own && isMemberList(id):
			member := r.memberOf(w, id)
			if slices.ContainsFunc(how.PerMember, func(o control.MemberFile) bool { return o.Member == member }) {
				r.refuse(w, &errdefs.CommandError{Reason: errdefs.Duplicate, Member: member})
			}
			how.PerMember = append(how.PerMember, control.MemberFile{Member: member, File: file})
		case i == 0:
			how.File, file = w.Text, w.Text
		default:
			file = ""
		}
		if file == "" {
			r.misfit(w, p.spec.Usage)
		}
	}
	if how.MarkCompacted != (how.BumpRevision > 0) {
		r.refuse(r.words[0],
			&errdefs.CommandError{Reason: errdefs.RequiresOther, Text: "--bump-revision", Hint: "--mark-compacted"})
	}
	return r.call()
}

// Args implements control.Order. Flags write the rest.
func (o *Restore) Args() (words []string) {
	if o.How.File != "" {
		words = append(words, shellwords.Quote(o.How.File))
	}
	for _, own := range o.How.PerMember {
		words = append(words, predicate.MemberName(own.Member)+"="+shellwords.Quote(own.File))
	}
	return words
}

// Check implements cluster.Action.
func (o *Restore) Check(w *cluster.Cluster) error { return w.CheckRestore(o.How) }

// Do implements cluster.Action.
func (o *Restore) Do(w *cluster.Cluster, e *event.Event) { w.Restore(o.How, e) }

// PastFile names the snapshot that is restored when somebody has changed what real programs were told.
const PastFile = "the past"

// External says whether it is such a restore, which the user has not asked for and cannot take back.
func (o *Restore) External() bool { return o.How.File == PastFile }

// Restoring is how a command restores snapshots, or nil.
func Restoring(c *control.Command) *control.Restore {
	if o, ok := c.Action.(*Restore); ok {
		return o.How
	}
	return nil
}
