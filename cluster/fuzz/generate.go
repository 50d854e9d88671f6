package fuzz

import (
	"fmt"
	"os"
	"strconv"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
)

// Run is a reproducible run: a configuration and a list of commands.
type Run struct {
	Config config.Config
	Lines  []string // command lines; "#?" stands for the latest message in flight
}

// maxNodes is the maximum initial cluster size of a generated run.
const maxNodes = 7

// Generate returns the random run for a seed. It is a pure function of its arguments. If nodes is 0, the seed also
// determines the cluster size.
//
// TestHistories compares these runs across versions, so changing a scenario or the use of random numbers requires
// recording them again.
func Generate(seed uint64, profile Profile, nodes int) Run {
	d := &generator{seed: seed}
	timing := config.ProfileNames()[d.intn(2)]
	if random := d.intn(maxNodes) + 1; nodes == 0 {
		nodes = random
	}
	d.nodes, d.next = nodes, nodes
	r := Run{Config: config.Config{Seed: seed, Nodes: nodes, Profile: timing}}
	d.ticksLeft = tickBudget(nodes, timing)
	if d.intn(6) > 0 { // usually let a leader be elected first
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
				continue // repeat the line
			}
		}
		pending[i] = pending[i][1:]
	}
	return r
}

// tickBudget returns the number of ticks that a run may spend in long pauses. Larger clusters produce more events per
// tick, so they get fewer.
func tickBudget(nodes int, timing string) int {
	const events = 2500
	if timing == config.ProfileNames()[0] {
		return events / (2*nodes - 1)
	}
	return events / (5*nodes - 3)
}

// generator holds the state for generating one run.
type generator struct {
	seed, n   uint64
	nodes     int // initial cluster size
	next      int // highest member ID so far
	ticksLeft int // remaining budget for long pauses
	scenarios int
	values    int
}

// intn returns a pseudo-random number in [0, n).
func (d *generator) intn(n int) int {
	d.n++
	return int(clock.Rand(d.seed, clock.ForFuzz, 0, 0, d.n) % uint64(n))
}

// pause returns a random command that advances time, or "".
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
	ticks := 1 + d.intn(max(d.ticksLeft, 0)/6+1) // use a fraction, so that some budget is left for later
	d.ticksLeft -= ticks
	return "run " + strconv.Itoa(ticks)
}

// scenario picks a scenario of the profile by weight and returns its expanded lines.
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

// choose replaces each {a|b} in line with a random alternative, innermost first.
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

// bindings picks the members, clients and tag that stay fixed within one scenario.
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

// peerURL returns the default peer URL of member n.
func peerURL(n int) string { return fmt.Sprintf("http://10.0.0.%d:2380", n) }

// expand returns the value of the variable $name.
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

// memberSubset returns a random non-empty list of members, separated by commas.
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
