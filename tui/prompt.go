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

// answerPrompt is the label of the prompt for the answer to a lesson's question.
const answerPrompt = "answer"

// lineReader handles input at the prompt, which is a command or the answer to a lesson's question.
type lineReader struct {
	*runs
	display *display
	exec    *executor
	keys    *keyMap

	onAnswer func(answer string)
}

// askAnswer opens the prompt for an answer, which is passed to done.
func (p *lineReader) askAnswer(done func(answer string)) {
	p.onAnswer = done
	p.prompt.Start(answerPrompt)
}

func (p *lineReader) key(key string) {
	switch {
	case key == "enter":
		p.submit()
	case key == ":" && p.prompt.Rejected(): // a colon clears a rejected line
		p.prompt.Set("")
	default:
		p.prompt.Key(p.look.lang, p.session.View(), key)
	}
}

// paste inserts the first line of text without submitting it. Terminals end pasted lines with \r.
func (p *lineReader) paste(text string) {
	if !p.prompt.Open {
		return
	}
	text = strings.TrimLeft(text, "\r\n")
	if end := strings.IndexAny(text, "\r\n"); end >= 0 {
		text = text[:end]
	}
	if p.prompt.Label != answerPrompt || !p.rejectCommand(text) {
		p.prompt.Insert(text)
	}
}

// submit executes the entered line. An invalid line stays in the prompt with its error.
func (p *lineReader) submit() {
	line := strings.TrimSpace(p.prompt.Value())
	if p.prompt.Label == "" {
		v := p.session.View()
		line = strings.TrimLeft(line, ":： ") // lessons print a colon before commands
		line = fullwidth.NormalizeLine(p.listeners.StripEndpoint(line), len(v.Members), v.LeaderID())
	}
	if line == "" {
		p.prompt.Open = false
		return
	}
	p.prompt.AddHistory(line)
	switch {
	case p.prompt.Label == answerPrompt:
		if !p.rejectCommand(line) {
			p.prompt.Open = false
			p.onAnswer(strings.Map(fullwidth.Narrow, line))
		}
	case line == "q" || line == "quit" || line == "exit":
		p.prompt.Open = false
		p.confirmQuit()
	default:
		p.submitCommand(line)
	}
}

func (p *lineReader) submitCommand(typed string) {
	line := p.session.ConcealLine(typed)
	call, err := twin.Parse(p.twinRun, p.session, line)
	if invalid, ok := errors.AsType[*errdefs.CommandError](err); ok {
		if utf8.RuneCountInString(line) == 1 && p.keys.find(line) != nil {
			p.prompt.Message = p.look.t("notice.is-key", "key", line)
		} else {
			p.prompt.Reject(typed, invalid)
		}
		return
	}
	p.prompt.Open = false
	line = addVia(line, call, p.display.selection.Member)
	if call != nil && call.Command == nil && (call.Action == command.Recreate || call.Action == command.Load) {
		p.confirmLeave(func() { p.run(line) })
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
func (p *lineReader) run(line string) {
	s, pos, mode, open := p.session, p.session.Pos(), p.mode, slices.DeleteFunc(p.dialogs, dialog.IsConfirm)
	p.dialogs = nil
	p.exec.run(line)
	switch {
	case p.mode != mode:
	case p.session == s && s.Pos() == pos:
		p.dialogs = append(open, p.dialogs...)
	default:
		p.mode.leaveHome()
	}
}

// rejectCommand reports whether an answer looks like a command, and if so explains how to enter commands.
func (p *lineReader) rejectCommand(line string) bool {
	isCommand := strings.HasPrefix(line, ":") || strings.Contains(line, " ") && dialog.TypedSpec(line).Name != ""
	if isCommand {
		p.prompt.Message = p.look.t("notice.command-in-answer")
	}
	return isCommand
}
