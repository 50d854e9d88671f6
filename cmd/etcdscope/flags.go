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

// setup is what the flags say about the cluster to build.
type setup struct {
	app     *app
	nodes   int
	seed    uint64
	profile string
	preset  string
	rules   []string
	cmd     *cobra.Command
	files   *session.Files // of the file that was opened
	twin    *twin.Twin     // that its lines put beside the session, or nil
	shown   string         // what its lines wanted to be seen last
	playsOn bool           // the user takes over at its end
	fast    bool           // all members stand on one machine
}

// setupFlags are the flags of the commands that build a cluster.
var setupFlags = []string{"nodes", "seed", "profile", "rules", "rule"}

// flags adds the flags to a command.
func (w *setup) flags(c *cobra.Command) {
	w.cmd = c
	f := c.Flags()
	f.IntVar(&w.nodes, "nodes", 5, fmt.Sprintf("members, 1 to %d", config.MaxNodes))
	f.Uint64Var(&w.seed, "seed", defaultSeed, "where all chance comes from")
	profiles := config.ProfileNames()
	f.StringVar(&w.profile, "profile", profiles[0], "timing: "+strings.Join(profiles, " or "))
	presets := config.PresetNames()
	f.StringVar(&w.preset, "rules", presets[0], "the rules to begin with: "+strings.Join(presets, " or "))
	completeFlag(c, "rules", complete(presets))
	f.StringArrayVar(&w.rules, "rule", nil, "NAME=off switches a safety rule off, NAME=on on; may be repeated")
	completeFlag(c, "profile", complete(profiles))
	completeFlag(c, "rule", complete(ruleSettings()))
	completeFlag(c, "nodes", cobra.NoFileCompletions)
	completeFlag(c, "seed", cobra.NoFileCompletions)
}

// ruleSettings are what --rule may say.
func ruleSettings() (all []string) {
	for _, r := range config.Rules() {
		all = append(all, r.Name+"=off", r.Name+"=on")
	}
	return all
}

// rulesHelp says on help pages where the names for --rule stand.
const rulesHelp = "etcdscope rules lists the safety rules that --rule switches off, with their sources."

// config is the configuration that the flags ask for, or what is wrong with them.
func (w *setup) config() (config.Config, error) {
	c := config.Config{Seed: w.seed, Nodes: w.nodes, Profile: w.profile}
	if w.nodes < 1 || w.nodes > config.MaxNodes {
		return c, fmt.Errorf("--nodes: %w", config.SizeError(w.nodes))
	}
	if near := config.ProfileNames(); !slices.Contains(near, w.profile) {
		return c, fmt.Errorf("--profile: %w", errdefs.NoSuch(errdefs.Profile, w.profile, near))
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

// rulesOff reads NAME=off and NAME=on; the last word about a rule counts. Those in off are off before.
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

// readLimit is the longest scenario, saved session or lesson in bytes.
const readLimit = 8 << 20

// byteOrderMark is what some editors put before a text.
const byteOrderMark = "\ufeff"
