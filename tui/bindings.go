package tui

import "slices"

var digits = []string{"1", "2", "3", "4", "5", "6", "7", "8", "9"}

func keys(names ...string) []string { return names }

// globalBindings returns the key bindings that work in every mode, in the order in which the help lists them.
func globalBindings(a *App) []binding {
	return slices.Concat(
		viewBindings(&a.display, &a.faults), timeBindings(&a.clock, &a.stepper), faultBindings(&a.faults),
		a.lab.bindings(),
		messageBindings(&a.messages), explainBindings(&a.explainer, &a.requests), historyBindings(&a.history),
		programBindings(a),
	)
}

func viewBindings(d *display, f *faults) []binding {
	return inGroup(viewKeys,
		binding{name: "next-view", keys: keys("tab"), do: func() { d.cycle(1) }, animated: true},
		binding{name: "previous-view", keys: keys("shift+tab"), do: func() { d.cycle(-1) }, animated: true},
		binding{name: "view", keys: keys("v"), do: d.toggleMember},
		binding{name: "views", keys: keys("V"), do: d.openList},
		binding{name: "select", keys: digits, doKey: f.selectDigit, offered: f.partitioned, label: f.digitRange},
		binding{name: "select-leader", keys: keys("l"), do: f.selectLeader, disabled: f.noLeader},
		binding{name: "inspect", keys: keys("enter"), do: d.toggleInspector},
		binding{name: "projector", keys: keys("z"), do: d.toggleProjector},
	)
}

func timeBindings(c *playClock, s *stepper) []binding {
	return inGroup(timeKeys,
		binding{name: "run", keys: keys("space"), do: c.toggle},
		binding{name: "next", keys: keys("n"), command: "next", do: s.next, animated: true, disabled: s.blocked},
		binding{name: "previous", keys: keys("N"), command: "prev", do: s.previous, animated: true},
		binding{name: "step", keys: keys(".", "right"), command: "step"},
		binding{name: "back", keys: keys(",", "left"), command: "back"},
		binding{name: "tick", keys: keys(">"), command: "tick"},
		binding{name: "tick-back", keys: keys("<"), command: "tickback"},
		binding{name: "faster", keys: keys("+"), do: func() { c.setSpeed(c.speed + 1) }},
		binding{name: "slower", keys: keys("-"), do: func() { c.setSpeed(c.speed - 1) }},
		binding{name: "normal-speed", keys: keys("="), do: func() { c.setSpeed(0) }},
		binding{name: "break", keys: keys("b"), command: "break"},
		binding{name: "detail", keys: keys("i"), do: s.cycleDetail},
	)
}

func faultBindings(f *faults) []binding {
	list := inGroup(faultKeys,
		binding{name: "put", keys: keys("c"), do: f.put},
		binding{name: "crash", keys: keys("x"), command: "crash {member}", disabled: f.noCrashTarget, offered: f.fsyncOn},
		binding{
			name: "poweroff", keys: keys("X"), command: "poweroff {powered}", disabled: f.noPowerTarget,
			offered: func() bool { return !f.fsyncOn() },
		},
		binding{name: "restart", keys: keys("r"), do: f.restart, disabled: f.noneDown},
		binding{name: "pause-member", keys: keys("p"), do: f.togglePause, disabled: f.targetDown},
		binding{name: "partition", keys: keys("P"), do: f.partition, disabled: f.singleMember, offered: f.healthy},
		binding{name: "heal", keys: keys("0"), do: f.healAll, offered: func() bool { return !f.healthy() }},
		binding{name: "timeout", keys: keys("t"), command: "campaign {member}", disabled: f.cannotCampaign},
		binding{name: "align", keys: keys("A"), command: "align"},
		binding{name: "spread", keys: keys("T"), command: "spread"},
	)
	for i := range list {
		list[i].lockable = true
	}
	return append(list, binding{name: "rules", keys: keys("B"), group: faultKeys, do: f.openRules})
}

func messageBindings(m *messages) []binding {
	return inGroup(messageKeys,
		binding{name: "message", keys: keys("m"), do: m.selectNext, disabled: m.noneInFlight},
		binding{name: "drop", keys: keys("d"), lockable: true, command: "drop {message}", disabled: m.noneSelected},
		binding{name: "duplicate", keys: keys("D"), lockable: true, command: "dup {message}", disabled: m.noneSelected},
		binding{name: "hold", keys: keys("h"), lockable: true, command: "hold {message}", disabled: m.noneSelected},
		binding{name: "release", keys: keys("H"), lockable: true, do: m.release, disabled: m.noneHeld},
	)
}

func explainBindings(e *explainer, r *requests) []binding {
	return inGroup(explainKeys,
		binding{name: "why", keys: keys("w"), lockable: true, do: e.why},
		binding{name: "why-events", keys: keys("W"), lockable: true, do: func() { e.showCauses(e.defaultEvent()) }},
		binding{name: "broken", keys: keys("!"), lockable: true, do: e.explainFeatured, disabled: e.noViolation},
		binding{name: "invariants", keys: keys("Y"), lockable: true, command: "invariants"},
		binding{name: "find", keys: keys("/"), lockable: true, command: "find"},
		binding{name: "follow", keys: keys("f"), command: "follow", do: r.follow, offered: r.slowWrite},
		binding{name: "requests", keys: keys("C"), command: "requests", offered: r.staleRead},
	)
}

func historyBindings(h *history) []binding {
	return inGroup(historyKeys,
		binding{name: "undo", keys: keys("u"), lockable: true, do: h.undo},
		binding{name: "mark", keys: keys("M"), command: "mark"},
		binding{name: "mark-before", keys: keys("["), do: func() { h.gotoMark(-1) }},
		binding{name: "mark-after", keys: keys("]"), do: func() { h.gotoMark(1) }},
		binding{name: "fork", keys: keys("F"), command: "fork"},
		binding{name: "branch-before", keys: keys("{"), do: func() { h.cycleBranch(-1) }},
		binding{name: "branch-after", keys: keys("}"), do: func() { h.cycleBranch(1) }},
		binding{name: "share", keys: keys("y"), do: h.share},
		binding{name: "record", keys: keys("R"), do: h.record},
		binding{name: "export", keys: keys("E"), do: h.export, disabled: h.faults.noTarget},
	)
}

// programBindings returns the key bindings that control the program itself. The list includes keys that App.Key handles
// directly, so that those keys appear in the help.
func programBindings(a *App) []binding {
	return inGroup(programKeys,
		binding{name: "prompt", keys: keys(":"), doKey: a.Key},
		binding{name: "glossary", keys: keys("g"), do: a.glossary.open},
		binding{name: "help", keys: keys("?"), do: a.keyBar.openHelp},
		binding{name: "language", keys: keys("L"), do: a.toggleLanguage},
		binding{name: "escape", keys: keys("esc"), do: a.escape, offered: a.inPast},
		binding{name: "suspend", keys: keys("ctrl+z"), doKey: a.Key},
		binding{name: "quit", keys: keys("q", "ctrl+c"), do: a.confirmQuit},
	)
}
