package fuzz

import (
	"fmt"
	"os"
	"strconv"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
)

// Run is a run as text: what it needs to be played again, anywhere.
type Run struct {
	Config config.Config
	Lines  []string // of the command language; #? stands for a message that is on its way then
}

// maxNodes is how many members a run begins with at most.
const maxNodes = 7

// Generate invents a run of a seed: a pure function of what it is given, whatever the cluster makes of it. nodes 0 leaves
// the number of members to the seed. What these runs do is compared between versions, so a changed scenario or another
// use of chance changes what is compared.
func Generate(seed uint64, profile Profile, nodes int) Run {
	d := &generator{seed: seed}
	timing := config.ProfileNames()[d.intn(2)]
	if random := d.intn(maxNodes) + 1; nodes == 0 {
		nodes = random
	}
	d.nodes, d.next = nodes, nodes
	r := Run{Config: config.Config{Seed: seed, Nodes: nodes, Profile: timing}}
	d.ticksLeft = tickBudget(nodes, timing)
	if d.intn(6) > 0 { // mostly there is a leader before anything happens
		r.Lines = append(r.Lines, "run "+strconv.Itoa(25+d.intn(20)))
	}
	pending := make([][]string, 3+d.intn(5))
	for i := range pending {
		pending[i] = d.scenario(profile)
	}
	for len(pending) > 0 {
		i := d.intn(len(pending))
		if len(pending[i]) == 0 {
			pending = append(pending[:i], pending[i+1:]...)
			continue
		}
		if roll := d.intn(12); roll < 11 {
			r.Lines = append(r.Lines, pending[i][0])
			if wait := d.pause(); wait != "" {
				r.Lines = append(r.Lines, wait)
			}
			if roll == 0 {
				continue // it is said again
			}
		}
		pending[i] = pending[i][1:]
	}
	return r
}

// tickBudget is how many ticks a run may last: more members do more in the same time, and a run has to be short.
func tickBudget(nodes int, timing string) int {
	const events = 2500
	if timing == config.ProfileNames()[0] {
		return events / (2*nodes - 1)
	}
	return events / (5*nodes - 3)
}

// generator is the source of chance of one run.
type generator struct {
	seed, n   uint64
	nodes     int // at the beginning
	next      int // the newest member's number
	ticksLeft int // ticks for long pauses
	scenarios int
	values    int
}

// intn draws a number from 0 to n-1.
func (d *generator) intn(n int) int {
	d.n++
	return int(clock.Rand(d.seed, clock.ForRun, 0, 0, d.n) % uint64(n))
}

// pause draws a line that lets time pass, or none.
func (d *generator) pause() string {
	switch d.intn(20) {
	case 0, 1, 2, 3, 4:
		return ""
	case 5:
		return "step " + strconv.Itoa(1+d.intn(3))
	case 6, 7, 8, 9:
		return fmt.Sprintf("run %dus", 50+d.intn(3000))
	case 10, 11, 12, 13:
		return fmt.Sprintf("run %dms", 2+d.intn(40))
	}
	ticks := 1 + d.intn(max(d.ticksLeft, 0)/6+1) // an early pause may be longer, and no run ends in haste
	d.ticksLeft -= ticks
	return "run " + strconv.Itoa(ticks)
}

// scenario draws one of the scenarios that a profile has, and its lines.
func (d *generator) scenario(profile Profile) []string {
	var have []scenario
	sum := 0
	for _, t := range scenarios {
		if t.profile <= profile {
			have, sum = append(have, t), sum+t.weight
		}
	}
	at := 0
	for left := d.intn(sum); left >= have[at].weight; at++ {
		left -= have[at].weight
	}
	words := d.bindings()
	lines := make([]string, len(have[at].lines))
	for i, line := range have[at].lines {
		line = os.Expand(d.choose(line), func(name string) string { return d.expand(words, name) })
		lines[i] = strings.Join(strings.Fields(line), " ")
	}
	return lines
}

// choose draws one of each {a|b}, the inner ones first.
func (d *generator) choose(line string) string {
	for {
		end := strings.IndexByte(line, '}')
		if end < 0 {
			return line
		}
		start := strings.LastIndexByte(line[:end], '{')
		choices := strings.Split(line[start+1:end], "|")
		line = line[:start] + choices[d.intn(len(choices))] + line[end+1:]
	}
}

// bindings draws the members, clients and tags of a scenario.
func (d *generator) bindings() map[string]string {
	d.scenarios++
	a, c := d.intn(d.nodes), d.intn(4)
	b := (a + 1 + d.intn(max(d.nodes-1, 1))) % d.nodes
	return map[string]string{
		"a": memberName(a + 1), "b": memberName(b + 1),
		"c": "c" + strconv.Itoa(c+1), "d": "c" + strconv.Itoa((c+1+d.intn(3))%4+1),
		"t": "t" + strconv.Itoa(d.scenarios),
	}
}

func memberName(n int) string { return "n" + strconv.Itoa(n) }

// peerURL is where a member listens.
func peerURL(n int) string { return fmt.Sprintf("http://10.0.0.%d:2380", n) }

// expand is what stands for $name in a line.
func (d *generator) expand(vars map[string]string, name string) string {
	switch name {
	case "k":
		return "k" + strconv.Itoa(d.intn(6))
	case "v":
		d.values++
		return strconv.Itoa(d.values)
	case "r":
		return strconv.Itoa(1 + d.intn(20))
	case "m":
		return memberName(1 + d.intn(d.next))
	case "some":
		return d.memberSubset()
	case "ask":
		flags := []string{"", "", "", "--via $m", "--by $c", "--via leader --by $d", "--via $m --by $c"}
		return os.Expand(flags[d.intn(len(flags))], func(name string) string { return d.expand(vars, name) })
	case "n", "url":
		if vars["n"] == "" {
			d.next = min(d.next+1, config.MaxNodes)
			vars["n"], vars["url"] = memberName(d.next), peerURL(d.next)
		}
	}
	return vars[name]
}

// memberSubset draws one or several members.
func (d *generator) memberSubset() string {
	var who []string
	for i := range d.nodes {
		if d.intn(2) == 0 {
			who = append(who, memberName(i+1))
		}
	}
	if len(who) == 0 {
		return memberName(1 + d.intn(d.nodes))
	}
	return strings.Join(who, ",")
}
