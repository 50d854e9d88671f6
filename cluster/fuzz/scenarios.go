package fuzz

import (
	_ "embed"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/fault"
)

// Profile is how much may go wrong in a run; each has what the gentler ones have.
type Profile int

// The profiles, the gentlest first.
const (
	Calm      Profile = iota // clients send requests, and an operator looks after the cluster
	Classroom                // members die, links break, the membership changes: what must never cost anything
	Chaos                    // disks lie, clocks run wrong, whole disks are lost
)

// profileNames are their names, in that order.
var profileNames = []string{"calm", "classroom", "chaos"}

// ProfileNames lists them, the gentlest first.
func ProfileNames() []string { return slices.Clone(profileNames) }

// scenario is a few lines that make sense one after the other.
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
	const weight = 10 // about that of a disk fault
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

// parseScenarios reads scenarios.txt.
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

// ParseProfile is the profile of that name.
func ParseProfile(name string) (Profile, error) {
	if i := slices.Index(profileNames, name); i >= 0 {
		return Profile(i), nil
	}
	return 0, fmt.Errorf("there is no profile %q", name)
}
