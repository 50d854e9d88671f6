package config

import (
	"slices"

	"etcdscope/cluster/errdefs"
)

// RulesNotInPaper lists the etcd rules that are not in Figure 2 of the Raft paper. Some appear in later sections of the
// paper.
var RulesNotInPaper = []string{"checkquorum", "lost-election", "noop", "prevote", "timer-term", "vote-lease"}

// presets lists the rule presets, each with the rules that it disables.
var presets = []struct {
	name string
	off  []string
}{
	{ProfileEtcd, nil},
	{profilePaper, RulesNotInPaper},
}

// PresetNames returns the sorted names of the rule presets.
func PresetNames() (names []string) {
	for _, p := range presets {
		names = append(names, p.name)
	}
	return names
}

// Preset returns the rules that the named preset disables, or an error if there is no such preset.
func Preset(name string) ([]string, error) {
	for _, p := range presets {
		if p.name == name {
			return slices.Clone(p.off), nil
		}
	}
	return nil, errdefs.UnknownName(errdefs.Value, name, PresetNames())
}
