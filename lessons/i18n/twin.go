package i18n

import (
	"strconv"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/locale"
	"etcdscope/lessons/explain"
	"etcdscope/raft"
)

// divergences holds the texts for events that occurred in only one of two compared runs.
var divergences = EnumTexts("divergence.*", explain.Kind(explain.NumKinds))

// sides and capitalizedSides name the left (false) and the right (true) run.
var (
	sides            = map[bool]String{false: Text("twin.left"), true: Text("twin.right")}
	capitalizedSides = map[bool]String{false: Text("twin.first-left"), true: Text("twin.first-right")}
)

func formatForSide(l Lang, text string, right bool, more ...string) string {
	return locale.Format(text, append(more,
		"This", capitalizedSides[right][l], "this", sides[right][l],
		"Other", capitalizedSides[!right][l], "other", sides[!right][l])...)
}

// Divergence describes when and how two runs diverged, or states that they have not. It returns "" if the runs have not
// diverged but one of them has lost a write.
func Divergence(l Lang, c *explain.Comparison) string {
	p := &c.Divergence
	left, right := c.Violated[0] != "" || c.Unnoticed[0], c.Violated[1] != "" || c.Unnoticed[1]
	switch {
	case p.Kind == explain.Nothing && c.Lost.Kind != explain.Nothing:
		return ""
	case p.Kind == explain.Nothing && left && right:
		return Text("divergence.both-violate")[l]
	case p.Kind == explain.Nothing && c.Unnoticed != [2]bool{}:
		return formatForSide(l, Text("divergence.unnoticed")[l], right)
	case p.Kind == explain.Nothing && (left || right):
		return formatForSide(l, Text("divergence.one-violates")[l], right)
	case p.Kind == explain.Nothing && c.Leaderless[0] != c.Leaderless[1]:
		return formatForSide(l, Text("divergence.no-leader")[l], c.Leaderless[0])
	case p.Kind == explain.Nothing:
		return Text("divergence.none")[l]
	}
	ms := strconv.FormatInt(int64(p.At/clock.Millisecond), 10)
	return locale.Format(Text("divergence.first")[l], "ms", ms) + divergence(l, p)
}

func divergence(l Lang, p *explain.Divergence) string {
	if p.Kind == explain.Elected && p.Peer != raft.None {
		left, right := p.Member, p.Peer
		if p.InSecondRun {
			left, right = right, left
		}
		return locale.Format(Text("divergence.both-lead")[l], "left", Member(left), "right", Member(right))
	}
	return formatForSide(l, divergences[p.Kind][l], p.InSecondRun, "who", Member(p.Member), "value", Value(l, p.Value))
}

// LostWriteInTwin returns a sentence saying that one of two compared runs lost a write that the other still has.
func LostWriteInTwin(l Lang, m *explain.Situation, right bool) string {
	return formatForSide(l, Text("divergence.lost")[l], right, "value", Value(l, m.Value))
}

// RejectedInRun returns the prefix for the error message when one of two compared runs rejected a command.
func RejectedInRun(l Lang, command string, right bool) string {
	return formatForSide(l, Text("divergence.refused")[l], right, "command", command)
}

// sideNames is indexed by config.Change.What.
var sideNames = Texts("change.*")

// RunLabels names the left and the right run by their difference: a setting, a command that only the right one
// received, or both.
func RunLabels(l Lang, x config.Change, command string, left, right *config.Config) (names [2]string) {
	unchanged := Text("twin.as-it-was")[l]
	if x.Kind != "" && command != "" {
		names = RunLabels(l, x, "", left, right)
		names[1] += " + " + command
		return names
	}
	values := [2]string{"", x.Value}
	switch x.Kind {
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
		return [2]string{unchanged, locale.Format(sideNames[x.Kind][l], "name", x.Name, "value", x.Value)}
	default:
		if command == "" {
			return [2]string{unchanged, unchanged}
		}
		return [2]string{unchanged, "+ " + command}
	}
	for i := range names {
		names[i] = locale.Format(sideNames[x.Kind][l], "value", values[i])
	}
	return names
}

// Comparison describes the situation of both runs, their violations and their divergence, one per line.
func Comparison(l Lang, names [2]string, c *explain.Comparison) (lines []string) {
	for i := range names {
		narration := Situation(l, &c.Situations[i])
		lines = append(lines, formatForSide(l, Text("twin.side")[l], i == 1, "name", names[i], "text", narration.Text))
	}
	for i, name := range c.Violated {
		if name != "" {
			text := Text("twin.violated-invariant")[l]
			lines = append(lines, formatForSide(l, text, i == 1, "invariant", Invariant(l, name)))
		}
	}
	if c.Lost.Kind != explain.Nothing {
		lines = append(lines, LostWriteInTwin(l, &c.Lost, c.LostInSecondRun))
	}
	if text := Divergence(l, c); text != "" {
		lines = append(lines, text)
	}
	return lines
}

// LabelsWithout names the two runs of a twin that omits the given commands, and may also have received a command of its
// own.
func LabelsWithout(l Lang, omitted []string, command string) [2]string {
	right := Text("twin.without").In(l, "command", strings.Join(omitted, Text("word.list-comma")[l]))
	if command != "" {
		right += " + " + command
	}
	return [2]string{Text("twin.as-it-was")[l], right}
}
