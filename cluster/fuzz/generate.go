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

// most is how many members a run begins with at most.
const most = 7

// Draw invents a run of a seed: a pure function of what it is given, whatever the cluster makes of it. nodes 0 leaves
// the number of members to the seed. What these runs do is compared between versions, so a changed scenario or another
// use of chance changes what is compared.
func Draw(seed uint64, profile Profile, nodes int) Run {
	d := &draw{seed: seed}
	timing := config.ProfileNames()[d.below(2)]
	if drawn := d.below(most) + 1; nodes == 0 {
		nodes = drawn
	}
	d.nodes, d.next = nodes, nodes
	r := Run{Config: config.Config{Seed: seed, Nodes: nodes, Profile: timing}}
	d.left = patience(nodes, timing)
	if d.below(6) > 0 { // mostly there is a leader before anything happens
		r.Lines = append(r.Lines, "run "+strconv.Itoa(25+d.below(20)))
	}
	told := make([][]string, 3+d.below(5))
	for i := range told {
		told[i] = d.scenario(profile)
	}
	for len(told) > 0 {
		i := d.below(len(told))
		if len(told[i]) == 0 {
			told = append(told[:i], told[i+1:]...)
			continue
		}
		if luck := d.below(12); luck < 11 {
			r.Lines = append(r.Lines, told[i][0])
			if wait := d.pause(); wait != "" {
				r.Lines = append(r.Lines, wait)
			}
			if luck == 0 {
				continue // it is said again
			}
		}
		told[i] = told[i][1:]
	}
	return r
}

// patience is how many ticks a run may last: more members do more in the same time, and a run has to be short.
func patience(nodes int, timing string) int {
	const events = 2500
	if timing == config.ProfileNames()[0] {
		return events / (2*nodes - 1)
	}
	return events / (5*nodes - 3)
}

// draw is the source of chance of one run.
type draw struct {
	seed, n   uint64
	nodes     int // at the beginning
	next      int // the newest member's number
	left      int // ticks for long pauses
	scenarios int
	values    int
}

// below draws a number from 0 to n-1.
func (d *draw) below(n int) int {
	d.n++
	return int(clock.Rand(d.seed, clock.ForRun, 0, 0, d.n) % uint64(n))
}

// pause draws a line that lets time pass, or none.
func (d *draw) pause() string {
	switch d.below(20) {
	case 0, 1, 2, 3, 4:
		return ""
	case 5:
		return "step " + strconv.Itoa(1+d.below(3))
	case 6, 7, 8, 9:
		return fmt.Sprintf("run %dus", 50+d.below(3000))
	case 10, 11, 12, 13:
		return fmt.Sprintf("run %dms", 2+d.below(40))
	}
	ticks := 1 + d.below(max(d.left, 0)/6+1) // an early pause may be longer, and no run ends in haste
	d.left -= ticks
	return "run " + strconv.Itoa(ticks)
}

// scenario draws one of the scenarios that a profile has, and its lines.
func (d *draw) scenario(profile Profile) []string {
	var have []scenario
	sum := 0
	for _, t := range scenarios {
		if t.profile <= profile {
			have, sum = append(have, t), sum+t.chance
		}
	}
	at := 0
	for left := d.below(sum); left >= have[at].chance; at++ {
		left -= have[at].chance
	}
	words := d.cast()
	lines := make([]string, len(have[at].lines))
	for i, line := range have[at].lines {
		line = os.Expand(d.choose(line), func(name string) string { return d.word(words, name) })
		lines[i] = strings.Join(strings.Fields(line), " ")
	}
	return lines
}

// choose draws one of each {a|b}, the inner ones first.
func (d *draw) choose(line string) string {
	for {
		end := strings.IndexByte(line, '}')
		if end < 0 {
			return line
		}
		start := strings.LastIndexByte(line[:end], '{')
		ways := strings.Split(line[start+1:end], "|")
		line = line[:start] + ways[d.below(len(ways))] + line[end+1:]
	}
}

// cast draws the members, clients and tags of a scenario.
func (d *draw) cast() map[string]string {
	d.scenarios++
	a, c := d.below(d.nodes), d.below(4)
	b := (a + 1 + d.below(max(d.nodes-1, 1))) % d.nodes
	return map[string]string{
		"a": member(a + 1), "b": member(b + 1),
		"c": "c" + strconv.Itoa(c+1), "d": "c" + strconv.Itoa((c+1+d.below(3))%4+1),
		"t": "t" + strconv.Itoa(d.scenarios),
	}
}

func member(n int) string { return "n" + strconv.Itoa(n) }

// address is where a member listens.
func address(n int) string { return fmt.Sprintf("http://10.0.0.%d:2380", n) }

// word is what stands for $name in a line.
func (d *draw) word(cast map[string]string, name string) string {
	switch name {
	case "k":
		return "k" + strconv.Itoa(d.below(6))
	case "v":
		d.values++
		return strconv.Itoa(d.values)
	case "r":
		return strconv.Itoa(1 + d.below(20))
	case "m":
		return member(1 + d.below(d.next))
	case "some":
		return d.some()
	case "ask":
		ask := []string{"", "", "", "--via $m", "--by $c", "--via leader --by $d", "--via $m --by $c"}
		return os.Expand(ask[d.below(len(ask))], func(name string) string { return d.word(cast, name) })
	case "n", "url":
		if cast["n"] == "" {
			d.next = min(d.next+1, config.MaxNodes)
			cast["n"], cast["url"] = member(d.next), address(d.next)
		}
	}
	return cast[name]
}

// some draws one or several members.
func (d *draw) some() string {
	var who []string
	for i := range d.nodes {
		if d.below(2) == 0 {
			who = append(who, member(i+1))
		}
	}
	if len(who) == 0 {
		return member(1 + d.below(d.nodes))
	}
	return strings.Join(who, ",")
}
