package fuzz

import (
	_ "embed"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/fault"
)

// Profile selects the faults that a run may contain. Each profile includes the milder ones.
type Profile int

// The profiles, mildest first.
const (
	Calm      Profile = iota // client requests and routine maintenance, without faults
	Classroom                // crashes, network faults and membership changes
	Chaos                    // also disk corruption, data loss and clock drift
)

// profileNames is indexed by Profile.
var profileNames = []string{"calm", "classroom", "chaos"}

// ProfileNames returns the names of the profiles, mildest first.
func ProfileNames() []string { return slices.Clone(profileNames) }

// scenario is a sequence of related command templates.
type scenario struct {
	weight  int
	profile Profile
	lines   []string
}

//go:embed scenarios.txt
var scenariosText string

var scenarios = append(parseScenarios(scenariosText), genericFaultScenarios(fault.Types())...)

// genericFaultScenarios returns one scenario for each generic fault: inject it, write a key and repair it.
func genericFaultScenarios(types []*fault.Type) (all []scenario) {
	const weight = 10 // similar to the weight of a disk fault
	for _, t := range types {
		if !t.IsGeneric() {
			continue
		}
		target := " {$m|leader|$some} {"
		if t.Target == fault.OnLink {
			target = " {$a->$b|$a $b|any->$a} {"
		}
		inject := t.Name + target + strings.Join(t.Samples, "|") + "}"
		all = append(all, scenario{weight, Chaos, []string{inject, "put $k $v $ask", t.Repair}})
	}
	return all
}

// parseScenarios parses the format described at the top of scenarios.txt.
func parseScenarios(text string) (all []scenario) {
	for part := range strings.SplitSeq(strings.TrimSpace(text), "\n\n") {
		lines := strings.Split(part, "\n")
		weight, profile, _ := strings.Cut(lines[0], " ")
		if weight == "#" {
			continue
		}
		n, err := strconv.Atoi(weight)
		for p, name := range profileNames {
			if err == nil && name == profile {
				all = append(all, scenario{n, Profile(p), lines[1:]})
			}
		}
	}
	return all
}

// ParseProfile returns the profile with the given name.
func ParseProfile(name string) (Profile, error) {
	if i := slices.Index(profileNames, name); i >= 0 {
		return Profile(i), nil
	}
	return 0, fmt.Errorf("unknown profile %q", name)
}
