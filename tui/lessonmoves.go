package tui

import (
	"strings"

	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/dialog"
)

// openMoves lists the moves of a puzzle. It offers what the fault keys do to those who have no keyboard, and the moves
// that have no key to everyone.
func (l *lessonMode) openMoves() {
	a := l.app
	list := &dialog.List{Title: a.look.t("lesson-page.make-move"), Reopen: l.openMoves}
	for _, m := range l.player.View().Moves {
		text := m.Text.In(a.look.lang)
		list.Choices = append(list.Choices, dialog.Choice{Name: text, Do: func() {
			a.dialogs.Close()
			l.completeMove(text, m.Template)
		}})
	}
	a.dialogs.Open(list)
}

// completeMove asks for each member that the command line still lacks, and then runs it.
func (l *lessonMode) completeMove(title, line string) {
	a := l.app
	if !strings.Contains(line, lessons.MemberSlot) {
		a.exec.byKey(func() { a.exec.run(line) })
		return
	}
	list := &dialog.List{Title: title, Reopen: func() { l.completeMove(title, line) }}
	in := a.composer.input()
	for _, m := range a.session.View().Members {
		name := i18n.Member(m.ID)
		role, _ := in.RoleLabel(m)
		list.Choices = append(list.Choices, dialog.Choice{Name: name, Note: role, Do: func() {
			a.dialogs.Close()
			l.completeMove(title+" "+name, strings.Replace(line, lessons.MemberSlot, name, 1))
		}})
	}
	a.dialogs.Open(list)
}

// moveKeys maps a command to the binding of the key that issues it.
var moveKeys = map[string]string{
	"crash": "crash", "restart": "restart", "pause": "pause-member", "campaign": "timeout", "partition": "partition",
}

// puzzleBar returns the key bar of a puzzle, which starts with the fault keys that the puzzle allows.
func (*lessonMode) puzzleBar(v *lessons.PlayerView) (names []string) {
	for _, m := range v.Moves {
		if word, _, _ := strings.Cut(m.Template, " "); moveKeys[word] != "" {
			names = append(names, moveKeys[word])
		}
	}
	return append(names, "run", "undo", "hint", "show-me", "replay-step", "why", "prompt", "help")
}
