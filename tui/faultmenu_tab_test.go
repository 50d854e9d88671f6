package tui

import (
	"testing"

	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/fault"
	"etcdscope/tui/dialog"
)

func TestFaultMenuIgnoresAHiddenSelection(t *testing.T) {
	s := sandbox(t, 120, 40)
	s.m.exec.run("run 600ms")
	s.m.clock.endPlayback()
	onDisk := func() bool {
		defer func() { s.press("esc") }()
		return s.press("I").m.dialogs.Top().(*dialog.FaultMenu).Tab == dialog.FaultTab(fault.Disk)
	}
	if s.press("I", "right", "right", "enter"); !onDisk() {
		t.Errorf("the menu does not open on the disk of the torn record:\n%s", s.text())
	}
	if s.m.display.show(cue.Cluster); onDisk() {
		t.Error("the menu opens on the disk in the cluster view")
	}
}
