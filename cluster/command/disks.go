package command

import (
	"slices"
	"strings"

	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/fault"
	"etcdscope/cluster/predicate"
	"etcdscope/raft"
)

// diskVerbs lists the subcommands of disk, sorted by name.
var diskVerbs = []struct {
	name string
	verb fault.DiskOp
}{
	{"fill", fault.DiskFill},
	{"flip", fault.DiskFlip},
	{"fsync-error", fault.DiskFsyncError},
	{"lose-fsync", fault.DiskLoseFsync},
	{"misdirect", fault.DiskMisdirect},
	{"repair", fault.DiskRepair},
	{"tear", fault.DiskTear},
}

// diskSlow is the disk subcommand that is an alias of the slow-disk command.
const diskSlow = "slow"

func diskVerbNames() []string {
	out := []string{diskSlow}
	for _, v := range diskVerbs {
		out = append(out, v.name)
	}
	slices.Sort(out)
	return out
}

func diskVerbName(verb fault.DiskOp) string {
	for _, v := range diskVerbs {
		if v.verb == verb {
			return v.name
		}
	}
	return "unknown"
}

// diskFiles lists the short names of a member's files. Actual file names are also accepted.
var diskFiles = []string{"db", "snap", "wal"}

// maxOffset is the largest file offset or byte count that a command accepts.
const maxOffset = 1 << 40

var diskSpecs = []*Spec{
	diskSpec, slowDiskSpec, wipeSpec,
}

// firstMembers parses one or more members that precede other arguments, as in "n1 n2 200ms" or "n1,n2 200ms".
func (p *lineParser) firstMembers() []raft.ID {
	first := p.take()
	ids := p.memberList(first)
	for p.more() && isMemberList(p.peek().Text) {
		ids = appendNew(ids, p.memberList(p.take())...)
	}
	if p.err == nil && len(ids) == 0 {
		p.invalid(first, p.spec.Usage)
	}
	return ids
}

// isMemberList reports whether text has the form of a comma-separated list of members.
func isMemberList(text string) bool {
	for _, s := range strings.Split(text, ",") {
		if s != "leader" && s != "all" && (len(s) < 2 || s[0] != 'n' || !predicate.IsDigits(s[1:])) {
			return false
		}
	}
	return true
}

// diskFile parses an optional file name and returns "" if there is none.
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

// parseSlow parses "slow TAG", which stalls a watch, or "slow MEMBER DURATION", which is an alias of slow-disk.
func parseSlow(p *lineParser) *Call {
	if len(p.words)-p.pos > 1 && isMemberList(p.peek().Text) {
		p.spec = find(p.table, "slow-disk")
		return parseSlowDisk(p)
	}
	return onTag(slow)(p)
}
