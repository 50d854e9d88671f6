package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/session"
	"etcdscope/tui/twin"
)

// setup builds a session from the cluster flags and an optional script.
type setup struct {
	app      *app
	nodes    int
	seed     uint64
	profile  string
	preset   string
	rules    []string
	cmd      *cobra.Command
	files    *session.Files // file system of the opened script
	twin     *twin.Twin     // twin created by the script, or nil
	lastView string         // argument of the script's last show command
	takeOver bool           // whether the session becomes interactive after the script
	fast     bool           // whether to use single-machine latencies
}

// setupFlags names the flags that configure the cluster.
var setupFlags = []string{"nodes", "seed", "profile", "rules", "rule"}

// flags registers the cluster flags on c.
func (w *setup) flags(c *cobra.Command) {
	w.cmd = c
	f := c.Flags()
	f.IntVar(&w.nodes, "nodes", 5, fmt.Sprintf("number of members, 1 to %d", config.MaxNodes))
	f.Uint64Var(&w.seed, "seed", defaultSeed, "random seed")
	profiles := config.ProfileNames()
	f.StringVar(&w.profile, "profile", profiles[0], "timing profile: "+strings.Join(profiles, " or "))
	presets := config.PresetNames()
	f.StringVar(&w.preset, "rules", presets[0], "initial rule set: "+strings.Join(presets, " or "))
	completeFlag(c, "rules", complete(presets))
	f.StringArrayVar(&w.rules, "rule", nil, "disable or enable a rule: NAME=off or NAME=on (repeatable)")
	completeFlag(c, "profile", complete(profiles))
	completeFlag(c, "rule", complete(ruleSettings()))
	completeFlag(c, "nodes", cobra.NoFileCompletions)
	completeFlag(c, "seed", cobra.NoFileCompletions)
}

// ruleSettings returns the valid values of --rule.
func ruleSettings() (all []string) {
	for _, r := range config.Rules() {
		all = append(all, r.Name+"=off", r.Name+"=on")
	}
	return all
}

// rulesHelp is appended to the help of commands that accept --rule.
const rulesHelp = "See etcdscope rules for the names that --rule accepts."

// config validates the flags and returns the cluster configuration.
func (w *setup) config() (config.Config, error) {
	c := config.Config{Seed: w.seed, Nodes: w.nodes, Profile: w.profile}
	if w.nodes < 1 || w.nodes > config.MaxNodes {
		return c, fmt.Errorf("--nodes: %w", config.SizeError(w.nodes))
	}
	if near := config.ProfileNames(); !slices.Contains(near, w.profile) {
		return c, fmt.Errorf("--profile: %w", errdefs.UnknownName(errdefs.Profile, w.profile, near))
	}
	if w.fast {
		c.Timing = config.Localhost(w.nodes, w.seed).Timing
	}
	off, err := config.Preset(w.preset)
	if err != nil {
		return c, fmt.Errorf("--rules: %w", err)
	}
	c.Off, err = rulesOff(off, w.rules)
	return c, err
}

// rulesOff applies NAME=off and NAME=on settings to the list of disabled rules. The last setting of a rule wins.
func rulesOff(off, settings []string) ([]string, error) {
	var names []string
	for _, r := range config.Rules() {
		names = append(names, r.Name)
	}
	state := make([]bool, len(names))
	for _, name := range off {
		state[slices.Index(names, name)] = true
	}
	for _, text := range settings {
		name, value, _ := strings.Cut(text, "=")
		at := slices.Index(names, name)
		switch {
		case at < 0:
			return nil, fmt.Errorf("--rule: %w", config.ValidateRule(name))
		case value != "off" && value != "on":
			return nil, fmt.Errorf("--rule: %w",
				&errdefs.CommandError{Reason: errdefs.InvalidArgument, Text: text, Hint: name + "=off, " + name + "=on"})
		}
		state[at] = value == "off"
	}
	off = nil
	for i, name := range names {
		if state[i] {
			off = append(off, name)
		}
	}
	return off, nil
}

// readLimit is the maximum size in bytes of a scenario, saved session or lesson.
const readLimit = 8 << 20

// byteOrderMark is the BOM that some editors write at the start of a file.
const byteOrderMark = "\ufeff"
