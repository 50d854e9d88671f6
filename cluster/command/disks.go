package command

import (
	"slices"
	"strings"

	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/predicate"
	"etcdscope/raft"
)

// diskVerbs are the words for what can happen to a disk, in order of name.
var diskVerbs = []struct {
	name string
	verb fault.DiskVerb
}{
	{"fill", fault.DiskFill},
	{"flip", fault.DiskFlip},
	{"fsync-error", fault.DiskFsyncError},
	{"lose-fsync", fault.DiskLoseFsync},
	{"misdirect", fault.DiskMisdirect},
	{"repair", fault.DiskRepair},
	{"tear", fault.DiskTear},
}

// diskSlow is the word for what is a command of its own too.
const diskSlow = "slow"

func diskVerbNames() []string {
	out := []string{diskSlow}
	for _, v := range diskVerbs {
		out = append(out, v.name)
	}
	slices.Sort(out)
	return out
}

func diskVerbName(verb fault.DiskVerb) string {
	for _, v := range diskVerbs {
		if v.verb == verb {
			return v.name
		}
	}
	return "unknown"
}

// diskFiles are the words for the files of a member; a file's own name is understood too.
var diskFiles = []string{"db", "snap", "wal"}

// maxOffset is the largest offset or number of bytes of a file that a line may name.
const maxOffset = 1 << 40

var diskSpecs = []*Spec{
	diskSpec, slowDiskSpec, wipeSpec,
}

// firstMembers reads the members that stand before something else, at least one: "n1 n2 200ms", "n1,n2 200ms".
func (p *lineParser) firstMembers() []raft.ID {
	first := p.take()
	ids := p.memberList(first)
	for p.more() && isMemberList(p.peek().Text) {
		ids = appendNew(ids, p.memberList(p.take())...)
	}
	if p.err == nil && len(ids) == 0 {
		p.misfit(first, p.spec.Usage)
	}
	return ids
}

// isMemberList says whether a word can only mean members.
func isMemberList(text string) bool {
	for _, s := range strings.Split(text, ",") {
		if s != "leader" && s != "all" && (len(s) < 2 || s[0] != 'n' || !predicate.IsDigits(s[1:])) {
			return false
		}
	}
	return true
}

// diskFile reads a file if that is what follows.
func (p *lineParser) diskFile() string {
	if !p.more() || predicate.IsDigits(p.peek().Text) || p.peek().Text == "kept" {
		return ""
	}
	w := p.take()
	if !slices.Contains(diskFiles, w.Text) && !strings.HasSuffix(w.Text, ".wal") &&
		!strings.HasSuffix(w.Text, ".snap") && !strings.HasSuffix(w.Text, ".snap.db") {
		p.unknown(w, errdefs.File, diskFiles)
	}
	return w.Text
}

// parseSlow reads what goes slowly: a watch by its tag, or the disks of members, which is what most people mean.
func parseSlow(p *lineParser) *Call {
	if len(p.words)-p.pos > 1 && isMemberList(p.peek().Text) {
		p.spec = find(p.table, "slow-disk")
		return parseSlowDisk(p)
	}
	return onTag(slow)(p)
}
