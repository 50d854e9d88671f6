package tui

import (
	"errors"
	"slices"
	"strings"
	"unicode/utf8"

	"etcdscope/cluster/command"
	"etcdscope/cluster/errdefs"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/dialog"
	"etcdscope/tui/fullwidth"
	"etcdscope/tui/twin"
)

// The labels of the prompt for input other than commands.
const (
	breakPrompt  = "break"
	answerPrompt = "answer"
)

// prompt is the input line. It reads a command, a breakpoint or the answer to a lesson's question.
type prompt struct {
	dialog.Prompt
	app      *App
	onAnswer func(answer string)
}

// askAnswer opens the prompt for an answer, which is passed to done.
func (p *prompt) askAnswer(done func(answer string)) {
	p.onAnswer = done
	p.Start(answerPrompt)
}

func (p *prompt) key(key string) {
	switch {
	case key == "enter":
		p.submit()
	case key == ":" && p.Rejected(): // a colon clears a rejected line
		p.Set("")
	default:
		p.Key(p.app.look.lang, p.app.session.View(), key)
	}
}

// paste inserts the first line of text without submitting it. Terminals end pasted lines with \r.
func (p *prompt) paste(text string) {
	if !p.Open {
		return
	}
	text = strings.TrimLeft(text, "\r\n")
	if end := strings.IndexAny(text, "\r\n"); end >= 0 {
		text = text[:end]
	}
	if p.Label != answerPrompt || !p.rejectCommand(text) {
		p.Insert(text)
	}
}

// submit executes the entered line. An invalid line stays in the prompt with its error.
func (p *prompt) submit() {
	line := strings.TrimSpace(p.Value())
	if p.Label == "" {
		v := p.app.session.View()
		line = strings.TrimLeft(line, ":： ") // lessons print a colon before commands
		line = fullwidth.NormalizeLine(p.app.server.listeners.StripEndpoint(line), len(v.Members), v.LeaderID())
	}
	if line == "" {
		p.Open = false
		return
	}
	p.AddHistory(line)
	switch {
	case p.Label == breakPrompt:
		p.submitBreakpoint(fullwidth.NormalizePredicate(line))
	case p.Label == answerPrompt:
		if !p.rejectCommand(line) {
			p.Open = false
			p.onAnswer(strings.Map(fullwidth.Narrow, line))
		}
	case line == "q" || line == "quit" || line == "exit":
		p.Open = false
		p.app.confirmQuit()
	default:
		p.submitCommand(line)
	}
}

func (p *prompt) submitCommand(typed string) {
	a := p.app
	line := a.session.ConcealLine(typed)
	call, err := twin.Parse(a.twin.run, a.session, line)
	if invalid, ok := errors.AsType[*errdefs.CommandError](err); ok {
		if utf8.RuneCountInString(line) == 1 && a.HasKey(line) {
			p.Message = a.look.t("notice.is-key", "key", line)
		} else {
			p.Reject(typed, invalid)
		}
		return
	}
	p.Open = false
	line = addVia(line, call, a.display.selection.Member)
	if call != nil && call.Command == nil && (call.Action == command.Recreate || call.Action == command.Load) {
		a.confirmLeave(func() { p.run(line) })
		return
	}
	p.run(line)
}

// addVia appends a --via flag for the selected member to a client request, unless the line already has one.
func addVia(line string, c *command.Call, selected raft.ID) string {
	if selected == raft.None || c == nil || c.Spec.Name == "txn" || strings.Contains(line, "--via") ||
		!slices.ContainsFunc(c.Spec.Flags, func(f command.Flag) bool { return f.Name == "via" }) {
		return line
	}
	return line + " --via " + i18n.Member(selected)
}

// run executes a command line that the user typed, and dismisses confirmation dialogs. If the command changes the
// session's position, run also closes all other dialogs and switches from the home screen to free play.
func (p *prompt) run(line string) {
	a := p.app
	s, pos, mode, open := a.session, a.session.Pos(), a.mode, slices.DeleteFunc(a.dialogs, dialog.IsConfirm)
	a.dialogs = nil
	a.exec.run(line)
	switch {
	case a.mode != mode:
	case a.session == s && s.Pos() == pos:
		a.dialogs = append(open, a.dialogs...)
	default:
		a.leaveHome()
	}
}

// rejectCommand reports whether an answer looks like a command, and if so explains how to enter commands.
func (p *prompt) rejectCommand(line string) bool {
	isCommand := strings.HasPrefix(line, ":") || strings.Contains(line, " ") && dialog.TypedSpec(line).Name != ""
	if isCommand {
		p.Message = p.app.look.t("notice.command-in-answer")
	}
	return isCommand
}

func (p *prompt) submitBreakpoint(source string) {
	a := p.app
	pred, err := command.CompilePredicate(source)
	if err != nil {
		p.Message = i18n.Error(a.look.lang, err)
		return
	}
	p.Open = false
	a.clock.breakpoint, a.clock.running = pred, true
	a.notices.info(a.look.t("notice.break-when") + source)
}
