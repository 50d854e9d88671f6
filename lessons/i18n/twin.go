package i18n

import (
	"strconv"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/locale"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
)

// Two runs stand side by side: left the one that was there, right the one with a difference.

// partings say what happened on one side only. {This} and {this} are that side, {other} is the other one.
var partings = Each("divergence.*", explain.Kind(explain.NumKinds))

// sides are the sides of the screen, in the middle of a sentence and at its beginning.
var (
	sides      = map[bool]String{false: Text("twin.left"), true: Text("twin.right")}
	firstSides = map[bool]String{false: Text("twin.first-left"), true: Text("twin.first-right")}
)

func aside(l Lang, text string, right bool, more ...string) string {
	return locale.Format(text, append(more,
		"This", firstSides[right][l], "this", sides[right][l],
		"Other", firstSides[!right][l], "other", sides[!right][l])...)
}

// Divergence says when two runs parted and how, or that they did not. Where one of them has lost something and the rest
// can still turn out alike, it says nothing.
func Divergence(l Lang, c *explain.Comparison) string {
	p := &c.Divergence
	switch {
	case p.Kind == explain.Nothing && c.Lost.Kind != explain.Nothing:
		return ""
	case p.Kind == explain.Nothing:
		return Text("divergence.none")[l]
	}
	ms := strconv.FormatInt(int64(p.At/clock.Millisecond), 10)
	return locale.Format(Text("divergence.first")[l], "ms", ms) + parted(l, p)
}

func parted(l Lang, p *explain.Divergence) string {
	if p.Kind == explain.Elected && p.Other != raft.None {
		left, right := p.Who, p.Other
		if p.Right {
			left, right = right, left
		}
		return locale.Format(Text("divergence.both-lead")[l], "left", Member(left), "right", Member(right))
	}
	return aside(l, partings[p.Kind][l], p.Right, "who", Member(p.Who), "value", Value(l, p.Value))
}

// LostOnSide says that one side lost a write that the other still has.
func LostOnSide(l Lang, m *explain.Situation, right bool) string {
	return aside(l, Text("divergence.lost")[l], right, "value", Value(l, m.Value))
}

// RejectedOnSide comes before the reason for which one side refused a command.
func RejectedOnSide(l Lang, command string, right bool) string {
	return aside(l, Text("divergence.refused")[l], right, "command", command)
}

// changes name the two sides by what they do not have in common.
var changes = Texts("change.*")

// Sides name the two runs by what they do not have in common: a setting, commands that only the right one got, or both.
func Sides(l Lang, x config.Change, command string, left, right *config.Config) (names [2]string) {
	asItWas := Text("twin.as-it-was")[l]
	if x.What != "" && command != "" {
		names = Sides(l, x, "", left, right)
		names[1] += " + " + command
		return names
	}
	values := [2]string{"", x.Value}
	switch x.What {
	case config.ChangeRule:
		onOff := map[bool]String{true: Text("twin.on"), false: Text("twin.off")}
		return [2]string{x.Name + onOff[left.On(x.Name)][l], x.Name + onOff[right.On(x.Name)][l]}
	case config.ChangeNodes:
		values[0] = strconv.Itoa(left.Nodes)
	case config.ChangeSeed:
		values[0] = strconv.FormatUint(left.Seed, 10)
	case config.ChangeProfile:
		values[0] = left.Profile
	case config.ChangeFlag:
		return [2]string{asItWas, locale.Format(changes[x.What][l], "name", x.Name, "value", x.Value)}
	default:
		if command == "" {
			return [2]string{asItWas, asItWas}
		}
		return [2]string{asItWas, "+ " + command}
	}
	for i := range names {
		names[i] = locale.Format(changes[x.What][l], "value", values[i])
	}
	return names
}

// Comparison says in a few lines what two runs are about and where they parted.
func Comparison(l Lang, names [2]string, c *explain.Comparison) (lines []string) {
	for i := range names {
		said := Situation(l, &c.Situations[i])
		lines = append(lines, aside(l, Text("twin.side")[l], i == 1, "name", names[i], "text", said.Text))
	}
	for i, name := range c.Violated {
		if name != "" {
			words := Text("twin.broke-promise")[l]
			lines = append(lines, aside(l, words, i == 1, "promise", Invariant(l, name)))
		}
	}
	if c.Lost.Kind != explain.Nothing {
		lines = append(lines, LostOnSide(l, &c.Lost, c.InRight))
	}
	if text := Divergence(l, c); text != "" {
		lines = append(lines, text)
	}
	return lines
}
