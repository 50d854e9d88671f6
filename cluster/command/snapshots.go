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

// snapshotSpecs are the snapshot commands of etcdctl and etcdutl.
var snapshotSpecs = []*Spec{
	{
		Name: "snapshot restore", Usage: "snapshot restore FILE | snapshot restore n1=FILE n2=FILE … [flags]",
		Example: "snapshot restore backup.db",
		parse:   parseRestore, slots: []slot{anything},
		Flags: []Flag{
			field("nodes", "N", "size of the new cluster (default: the current size)",
				func(o *Restore) *int { return &o.Spec.Nodes }, between[int](1, config.MaxNodes), decimal, nil),
			field("bump-revision", "N", "amount to add to the revision, so that clients never see it decrease",
				func(o *Restore) *int64 { return &o.Spec.BumpRevision }, between[int64](1, math.MaxInt32), decimal, nil),
			toggle("mark-compacted", "mark the revisions before the bump as compacted",
				func(o *Restore) *bool { return &o.Spec.MarkCompacted }),
		},
	},
	{
		Name: "snapshot save", Usage: "snapshot save FILE [flags]", Example: "snapshot save backup.db --via n2",
		parse: parseSnapshotSave,
		words: typedArgs(func(o *api.SnapshotSave) []string { return []string{shellwords.Quote(o.File)} }),
		slots: []slot{anything}, Flags: requestFlags,
	},
	{
		Name: "snapshot status", Usage: "snapshot status FILE", Example: "snapshot status backup.db",
		parse: onFile(SnapshotStatus), slots: []slot{anything},
	},
}

// parseSnapshotSave parses the destination file. The simulation serves the request and the session writes the file.
func parseSnapshotSave(p *lineParser) *Call {
	o := &api.SnapshotSave{}
	r := p.request(o, 1)
	if r.arity(1, 1); r.err == nil {
		if o.File = r.words[0].Text; o.File == "" {
			r.invalid(r.words[0], p.spec.Usage)
		}
	}
	return r.call()
}

// SnapshotSaveOf returns the request of a "snapshot save" command, or nil if c is a different command.
func SnapshotSaveOf(c *control.Command) *api.SnapshotSave {
	if c.ClientAction != nil {
		o, _ := c.ClientAction.Body.(*api.SnapshotSave)
		return o
	}
	return nil
}

// Restore replaces the cluster with a new one restored from snapshot files. The session loads the file contents into
// Spec.
type Restore struct{ Spec *control.Restore }

// parseRestore parses a snapshot file for all members, or MEMBER=FILE pairs.
func parseRestore(p *lineParser) *Call {
	how := &control.Restore{}
	r := p.flagged(control.Command{Kind: opcode.SnapshotRestore, Action: &Restore{how}}, 1)
	r.arity(1, p.nodes+1)
	if r.err != nil {
		return nil
	}
	for i, w := range r.words {
		id, file, own := strings.Cut(w.Text, "=")
		switch {
		case own && isMemberList(id):
			member := r.memberOf(w, id)
			if slices.ContainsFunc(how.PerMember, func(o control.MemberFile) bool { return o.Member == member }) {
				r.fail(w, &errdefs.CommandError{Reason: errdefs.Duplicate, Member: member})
			}
			how.PerMember = append(how.PerMember, control.MemberFile{Member: member, File: file})
		case i == 0:
			how.File, file = w.Text, w.Text
		default:
			file = ""
		}
		if file == "" {
			r.invalid(w, p.spec.Usage)
		}
	}
	if how.MarkCompacted != (how.BumpRevision > 0) {
		r.fail(r.words[0],
			&errdefs.CommandError{Reason: errdefs.RequiresOther, Text: "--bump-revision", Hint: "--mark-compacted"})
	}
	return r.call()
}

// Args implements control.ClusterAction. The restore options are formatted as flags.
func (o *Restore) Args() (words []string) {
	if o.Spec.File != "" {
		words = append(words, shellwords.Quote(o.Spec.File))
	}
	for _, own := range o.Spec.PerMember {
		words = append(words, predicate.MemberName(own.Member)+"="+shellwords.Quote(own.File))
	}
	return words
}

// Check implements cluster.Action.
func (o *Restore) Check(w *cluster.Cluster) error { return w.CheckRestore(o.Spec) }

// Do implements cluster.Action.
func (o *Restore) Do(w *cluster.Cluster, e *event.Event) { w.Restore(o.Spec, e) }

// RewindSnapshot is the file name of the snapshot that is restored automatically when the user rewrites history that
// external clients have already observed.
const RewindSnapshot = "the past"

// External reports whether o is the automatic restore from RewindSnapshot. The user did not issue such a restore and
// cannot undo it.
func (o *Restore) External() bool { return o.Spec.File == RewindSnapshot }

// RestoreOf returns the parameters of a "snapshot restore" command, or nil if c is a different command.
func RestoreOf(c *control.Command) *control.Restore {
	if o, ok := c.Action.(*Restore); ok {
		return o.Spec
	}
	return nil
}
