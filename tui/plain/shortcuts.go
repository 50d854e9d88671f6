package plain

import (
	"slices"
	"strings"

	"etcdscope/cluster/state"
	"etcdscope/lessons"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// keys maps the keys of the full-screen interface to the equivalent commands.
var keys = typedKeys()

func typedKeys() map[string]string {
	keys := map[string]string{}
	for _, name := range i18n.Keys("key.*.word") {
		for sign := range strings.FieldsSeq(i18n.Text("key." + name + ".sign")[i18n.English]) {
			keys[sign] = i18n.Text("key." + name + ".word")[i18n.English]
		}
	}
	return keys
}

// shortcut executes a bare command name, filling in default arguments such as the selected member or the leader. It
// reports whether line was a shortcut.
func (t *repl) shortcut(line string) bool {
	switch line {
	case "crash", "campaign", "pause":
		t.onTarget(line)
	case "poweroff":
		if t.selected != raft.None || t.twin.WithoutFsync(t.s) == nil {
			t.onTarget(line)
			break
		}
		// Power off all members, because a single member would recover a lost write from the others.
		t.command("poweroff " + strings.Join(i18n.MemberNames(explain.PoweredOn(t.s.View())), " "))
	case "restart":
		t.restart()
	case "cut", "partition":
		t.partition()
	case "put":
		t.command(lessons.NextPut(t.lesson, t.s.View(), lessons.PutTarget(t.lesson, t.s.View(), t.selected)))
	case "run":
		t.command("run 300ms")
	case "rule":
		t.rules()
	case "leader":
		t.choose(raft.ID(t.s.View().LeaderID()))
	default:
		name := strings.TrimPrefix(line, "n")
		if len(name) != 1 || name[0] < '1' || name[0] > '9' {
			return false
		}
		t.choose(raft.ID(name[0] - '0'))
	}
	return true
}

// onTarget runs a command with the target member as its argument.
func (t *repl) onTarget(line string) {
	if id := t.target(); id == raft.None {
		t.fail("plain.nobody-leads", "line", line)
	} else {
		t.command(line + " " + i18n.Member(id))
	}
}

// target returns the selected member, or else the leader, or raft.None.
func (t *repl) target() raft.ID {
	if t.selected != raft.None {
		return t.selected
	}
	return raft.ID(t.s.View().LeaderID())
}

// choose selects a member.
func (t *repl) choose(id raft.ID) {
	switch {
	case id == raft.None || int(id) > len(t.s.View().Members):
		t.fail("plain.no-such-member")
	default:
		t.selected = id
		t.say("plain.selected", "who", i18n.Member(id))
	}
}

// restart starts every member that is down.
func (t *repl) restart() {
	if down := down(t.s.View()); len(down) > 0 {
		t.command("restart " + strings.Join(i18n.MemberNames(down), " "))
		return
	}
	if restoring(t.s.View()) {
		t.say("plain.restoring")
		return
	}
	t.say("plain.nobody-down")
}

// repair resumes paused members, heals the network and restarts the members that are down.
func (t *repl) repair() {
	v := t.s.View()
	var paused, lines []string
	for _, m := range v.Members {
		if m.Up && m.Paused {
			paused = append(paused, i18n.Member(m.ID))
		}
	}
	if len(paused) > 0 {
		lines = append(lines, "resume "+strings.Join(paused, " "))
	}
	if !v.Links.Healthy() {
		lines = append(lines, "heal")
	}
	if ids := down(v); len(ids) > 0 {
		lines = append(lines, "restart "+strings.Join(i18n.MemberNames(ids), " "))
	}
	if len(lines) == 0 {
		t.say("plain.nothing-to-mend")
		return
	}
	last := len(lines) - 1
	for _, line := range lines[:last] {
		t.execute(line)
	}
	t.command(lines[last])
}

// down returns the members that are down and can be restarted.
func down(v *state.View) (ids []raft.ID) {
	for _, m := range v.Members {
		if v.AwaitsRestart(m) {
			ids = append(ids, m.ID)
		}
	}
	return ids
}

// partition isolates the leader in a minority.
func (t *repl) partition() {
	g := explain.ConnectivityOf(t.s.View())
	if len(g.View.Members) < 2 {
		t.say("plain.one-member")
		return
	}
	few, rest := g.Minority(), []raft.ID(nil)
	for _, m := range g.View.Members {
		if !slices.Contains(few, m.ID) {
			rest = append(rest, m.ID)
		}
	}
	t.command("partition " + strings.Join(i18n.MemberNames(few), ",") + " / " + strings.Join(i18n.MemberNames(rest), ","))
}
