package command

import (
	"slices"
	"strings"

	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/config"
	"etcdscope/cluster/fault"
)

const memberList = "MEMBER..."

// specs is the command registry, ordered by group.
var specs = slices.Concat(
	group("time", timeSpecs), group("nodes", slices.Concat(nodeSpecs, diskSpecs, genericFaultSpecs(fault.OnMember))),
	group("network", slices.Concat(networkSpecs, genericFaultSpecs(fault.OnLink))),
	group("lab", []*Spec{chaosSpec, repairSpec, workloadSpec}),
	group("timers", timerSpecs), group("clients", slices.Concat(clientSpecs, leaseSpecs, []*Spec{txnSpec}, lockSpecs)),
	group("admin", slices.Concat(authSpecs, memberSpecs, snapshotSpecs, maintenanceSpecs)),
	group("search", searchSpecs),
	group("session", slices.Concat(sessionSpecs, sceneSpecs)), group("audience", cueSpecs),
)

var timeSpecs = []*Spec{
	{
		Name: "back", Usage: "back [N]", Example: "back 5", parse: withCount(Back),
	},
	{
		Name: "goto", Usage: "goto MARK|@EVENT|TIME", Example: "goto @120", parse: parseGoto,
	},
	{
		Name: "mark", Usage: `mark [NAME ["CAPTION" ["CHINESE"]]]`, Example: `mark split "Two candidates, two votes each."`,
		parse: parseMark,
	},
	{
		Name: "next", Usage: "next", Example: "next", parse: action(Next),
	},
	{
		Name: "prev", Aliases: []string{"previous"}, Usage: "prev", Example: "prev", parse: action(Previous),
	},
	{
		Name: "run", Usage: "run DURATION | run until PREDICATE [max DURATION] [anyway]",
		Example: "run until size(leaders()) == 1 max 60", parse: parseRun, slots: []slot{anUntil, anything},
	},
	{
		Name: "step", Usage: "step [N]", Example: "step 3", parse: withCount(Step),
	},
	{
		Name: "tick", Usage: "tick [N]", Example: "tick 10", parse: withCount(TickForward),
	},
	{
		Name: "tickback", Usage: "tickback [N]", Example: "tickback", parse: withCount(TickBack),
	},
	{
		Name: "undo", Usage: "undo", Example: "undo", parse: action(Undo),
	},
}

var nodeSpecs = []*Spec{
	moveLeaderSpec, ruleSpec, rulesSpec, campaignSpec, crashSpec, pauseSpec, poweroffSpec, restartSpec, resumeSpec,
	stopSpec,
}

var networkSpecs = []*Spec{
	cutSpec, delaySpec, dropSpec, duplicateSpec, healSpec, holdSpec, isolateSpec, partitionSpec, releaseSpec,
}

var timerSpecs = []*Spec{
	alignSpec, spreadSpec, timerSpec,
}

var clientSpecs = []*Spec{
	callSpec, deleteSpec, fastSpec, getSpec, outsideSpec, progressSpec, putSpec, slowSpec, unwatchSpec, watchSpec,
}

var sessionSpecs = []*Spec{
	{
		Name: "branch", Aliases: []string{"switch"}, Usage: "branch NAME", Example: "branch A",
		parse: withName(SwitchBranch, false),
	},
	{
		Name: "branches", Usage: "branches", Example: "branches", parse: action(Branches),
	},
	{
		Name: "drop-branch", Usage: "drop-branch NAME", Example: "drop-branch B",
		parse: withName(DropBranch, false),
	},
	{
		Name: "export", Usage: "export MEMBER|all DIR", Example: "export n1 n1.etcd", parse: parseExport,
		slots: []slot{aMemberOf, anything},
	},
	{
		Name: "follow", Usage: "follow [REQUEST|KEY|TAG|slowest|get [KEY]]", Example: "follow c1#3", parse: parseFollow,
		slots: []slot{aWrite},
	},
	{
		Name: "fork", Usage: "fork [NAME]", Example: "fork whatif", parse: withName(Fork, true),
	},
	{
		Name: "glossary", Usage: "glossary [WORD]", Example: "glossary quorum", parse: parseGlossary,
	},
	{
		Name: "help", Usage: "help [COMMAND]", Example: "help partition", parse: parseHelp, slots: []slot{aCommand},
	},
	{
		Name: "load", Usage: "load FILE", Example: "load lesson.json", parse: onFile(Load),
	},
	{
		Name: "nodes", Usage: "nodes N", Example: "nodes 3", parse: parseRecreate(config.ChangeNodes),
	},
	{
		Name: "profile", Usage: "profile paper|etcd", Example: "profile etcd", parse: parseRecreate(config.ChangeProfile),
		slots: []slot{oneOf(config.ProfileNames()...)},
	},
	{
		Name: "requests", Usage: "requests", Example: "requests", parse: action(Requests),
	},
	{
		Name: "reset", Usage: "reset", Example: "reset", parse: action(Reset),
	},
	{
		Name: "save", Usage: "save FILE", Example: "save lesson.json", parse: onFile(Save),
	},
	{
		Name: "seed", Usage: "seed N", Example: "seed 7", parse: parseRecreate(config.ChangeSeed),
	},
	{
		Name: "serve", Usage: "serve [PORT|off]", Example: "serve 4000", parse: parseServe, slots: []slot{oneOf("off")},
	},
	{
		Name: "share", Usage: "share", Example: "share", parse: action(Share),
	},
	{
		Name:    "twin",
		Usage:   "twin rule NAME on|off | twin nodes N | twin seed N | twin without @EVENT... | twin COMMAND | twin off",
		Example: "twin rule fsync off", parse: parseTwin, slots: twinSlots, rawArgs: true,
	},
}

// group sets the Group of every spec in list and returns list.
func group(name string, list []*Spec) []*Spec {
	for _, s := range list {
		s.Group = name
	}
	return list
}

// Specs returns all commands, ordered by group.
func Specs() []*Spec { return slices.Clone(specs) }

// Names returns the valid values of the first argument if help should list them, and nil otherwise.
func (s *Spec) Names() []string {
	if s.names == nil {
		return nil
	}
	return s.names()
}

// Lookup finds a command by name or alias.
func Lookup(name string) (*Spec, bool) {
	s := find(specs, name)
	return s, s != nil
}

// SpecOf returns the command named by the first one or two words of line, or an empty Spec if there is none.
func SpecOf(line string) *Spec {
	words := strings.FieldsFunc(line[:min(len(line), shellwords.MaxLineLen)], shellwords.IsSpace)
	for len(words) > 0 && slices.Contains(programs, words[0]) {
		words = words[1:]
	}
	for n := 1; n <= min(2, len(words)); n++ {
		if spec := find(specs, strings.Join(words[:n], " ")); spec != nil {
			return spec
		}
	}
	return &Spec{}
}

func find(table []*Spec, name string) *Spec {
	for _, s := range table {
		if s.Name == name || slices.Contains(s.Aliases, name) {
			return s
		}
	}
	return nil
}

// IsCommandWord reports whether word is the first word of a command name or alias.
func IsCommandWord(word string) bool {
	return find(specs, word) != nil || len(subcommands(specs, word)) > 0
}

// subcommands returns the sorted second words of the two-word commands that start with first.
func subcommands(table []*Spec, first string) []string {
	var out []string
	for _, s := range table {
		if second, ok := strings.CutPrefix(s.Name, first+" "); ok {
			out = append(out, second)
		}
	}
	slices.Sort(out)
	return out
}

// names returns all command names and aliases, sorted.
func names(table []*Spec) []string {
	var out []string
	for _, s := range table {
		out = append(append(out, s.Name), s.Aliases...)
	}
	slices.Sort(out)
	return out
}
