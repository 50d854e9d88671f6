package wal

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"etcdscope/cluster/config/rule"
	"etcdscope/cluster/disk"
	"etcdscope/raft"

	"github.com/cockroachdb/datadriven"
)

// TestRules runs each script in testdata/rules twice: with all rules enabled, and without the rule that the file is
// named after. Output that differs is shown for both. Only the second run may lose acknowledged state.
func TestRules(t *testing.T) {
	datadriven.Walk(t, "testdata/rules", func(t *testing.T, path string) {
		on, off := newAcknowledger(t), newAcknowledger(t)
		check(t, rule.Switch(&off.o.Rules, filepath.Base(path), false))
		datadriven.RunTest(t, path, func(_ *testing.T, td *datadriven.TestData) string {
			again := *td
			again.CmdArgs = slices.Clone(td.CmdArgs)
			with, without := on.play(td), off.play(&again)
			if with == without {
				return with
			}
			return indent("with the rule", with) + indent("without it", without)
		})
		if on.broken != "" || off.broken == "" {
			t.Errorf("violation with the rule: %q, without it: %q; want only the second", on.broken, off.broken)
		}
	})
	files, err := os.ReadDir("testdata/rules")
	if all := rule.All[Rules](); err != nil || len(files) != len(all) {
		t.Errorf("%d schedules for %d rules, %v", len(files), len(all), err)
	}
}

func indent(title, text string) string {
	if text == "" {
		text = "ok\n"
	}
	return title + ":\n  " + strings.ReplaceAll(strings.TrimSuffix(text, "\n"), "\n", "\n  ") + "\n"
}

// acknowledger is a member that acknowledges data as soon as Save allows, and remembers what it must recover.
type acknowledger struct {
	scripted
	entries []raft.Entry
	state   raft.HardState
	damaged bool   // corrupted other than by a crash, so failing to start is correct
	broken  string // the first durability violation
}

func newAcknowledger(t *testing.T) *acknowledger {
	return &acknowledger{scripted: scripted{t: t, d: disk.New()}}
}

func (p *acknowledger) play(td *datadriven.TestData) string {
	var out string
	var err error
	switch td.Cmd {
	case "create": // keeps the rules
		p.o.SegmentSize = p.arg(td, 0)
		p.w, err = Create(p.d, Metadata{NodeID: 1, ClusterID: 2}, p.o)
	case "promise":
		err = p.acknowledge(td)
	case "copy":
		err = p.copy(td.CmdArgs[0].Key, td.CmdArgs[1].Key)
	case "open":
		w, r, openErr := Open(p.d, p.o)
		out, err = p.opened(w, r, openErr)
		out += p.checkRecovered(r, openErr)
	case "spoil", "rename":
		p.damaged = true
		out, err = p.run(td)
	default:
		out, err = p.run(td)
	}
	if err != nil {
		out = "error: " + err.Error() + "\n" + out
	}
	return out
}

// acknowledge saves, syncs if Save requires it, and records the data as acknowledged.
func (p *acknowledger) acknowledge(td *datadriven.TestData) error {
	st, entries := p.saved(td)
	must, err := p.w.Save(st, entries)
	if err == nil && must {
		err = p.w.Sync()
	}
	if err != nil {
		return err
	}
	if st != nil {
		p.state = *st
	}
	for _, e := range entries {
		p.entries = append(p.entries[:e.Index-1], e)
	}
	return nil
}

// checkRecovered compares the recovered state with what was acknowledged.
func (p *acknowledger) checkRecovered(r Recovered, err error) string {
	broken := ""
	switch {
	case err != nil && p.damaged:
	case err != nil:
		broken = "it does not start, though only unfinished writes were lost"
	case r.Metadata != Metadata{NodeID: 1, ClusterID: 2}:
		broken = fmt.Sprintf("it is member %d of cluster %d", r.Metadata.NodeID, r.Metadata.ClusterID)
	case r.HardState.Term != p.state.Term || r.HardState.Vote != p.state.Vote:
		broken = fmt.Sprintf("it voted for %d in term %d", p.state.Vote, p.state.Term)
	case uncommittedConfs(r) > 1:
		broken = fmt.Sprintf("it does not know that %d configuration changes are committed", uncommittedConfs(r))
	default:
		broken = p.missing(r)
	}
	if broken == "" {
		return ""
	}
	if p.broken == "" {
		p.broken = broken
	}
	return "broken: " + broken + "\n"
}

// uncommittedConfs counts the configuration changes above the recovered commit index. At most one is allowed.
func uncommittedConfs(r Recovered) (n int) {
	for _, e := range r.Entries {
		if e.Type != raft.EntryNormal && e.Index > r.HardState.Commit {
			n++
		}
	}
	return n
}

func (p *acknowledger) missing(r Recovered) string {
	for _, want := range p.entries[min(int(r.Snapshot.Index), len(p.entries)):] {
		i := slices.IndexFunc(r.Entries, func(e raft.Entry) bool {
			return e.Index == want.Index && e.Term == want.Term && string(e.Data) == string(want.Data)
		})
		if i < 0 {
			return fmt.Sprintf("it acknowledged %d/%d=%s", want.Index, want.Term, want.Data)
		}
	}
	return ""
}

func (p *acknowledger) copy(from, to string) error {
	data, err := p.d.ReadFile(from)
	if err != nil {
		return err
	}
	if err := p.d.Create(to); err != nil {
		return err
	}
	if err := p.d.WriteAt(to, 0, data); err != nil {
		return err
	}
	return p.d.SyncDir()
}
