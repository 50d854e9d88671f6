package config

import (
	"slices"
	"strconv"

	"etcdscope/cluster/errdefs"
)

// Change is a single configuration change as written in a command, such as "rule fsync off" or "nodes 4".
type Change struct {
	Kind  string // one of ChangeKinds(), or "" for no change
	Name  string // name of the rule or flag
	Value string
}

// Values of Change.Kind.
const (
	ChangeRule    = "rule"
	ChangeNodes   = "nodes"
	ChangeSeed    = "seed"
	ChangeProfile = "profile"
	ChangeFlag    = "flag"
)

// ChangeKinds returns the valid values of Change.Kind, sorted.
func ChangeKinds() []string {
	return []string{ChangeFlag, ChangeNodes, ChangeProfile, ChangeRule, ChangeSeed}
}

// HasName reports whether this kind of change uses the Name field.
func (x *Change) HasName() bool { return x.Kind == ChangeRule || x.Kind == ChangeFlag }

// With returns a copy of c with x applied and defaults filled in. It fails if x or the result is invalid.
func (c Config) With(x Change) (Config, error) {
	var err error
	switch x.Kind {
	case ChangeRule:
		err = ValidateRule(x.Name)
		c.Off = slices.DeleteFunc(slices.Clone(c.Off), func(name string) bool { return name == x.Name })
		if x.Value == "off" {
			c.Off = append(c.Off, x.Name)
		}
	case ChangeNodes:
		if c.Nodes, err = strconv.Atoi(x.Value); err != nil || c.Nodes < 1 || c.Nodes > MaxNodes {
			err = SizeError(c.Nodes)
		}
	case ChangeSeed:
		c.Seed, err = strconv.ParseUint(x.Value, 10, 64)
	case ChangeProfile:
		c.Profile, c.Timing = x.Value, Timing{}
	case ChangeFlag:
		c, err = c.WithFlag(x.Name, x.Value)
	default:
		err = errdefs.UnknownName(errdefs.Value, x.Kind, ChangeKinds())
	}
	if err != nil {
		return c, err
	}
	return c.Complete()
}
