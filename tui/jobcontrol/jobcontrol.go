// Package jobcontrol runs Bubble Tea programs so that they can be suspended, by ctrl+z or by a SIGTSTP from another
// process, and resumed with fg. The shell gets the terminal back in its original state.
package jobcontrol

import (
	"errors"
	"io"

	tea "charm.land/bubbletea/v2"
)

// Run runs a program until it quits or is interrupted. If there is no shell that could resume the process, the model
// receives ctrl+z like any other key.
func Run(model tea.Model, options ...tea.ProgramOption) error {
	canSuspend := suspendable()
	if canSuspend {
		options = append(options, tea.WithFilter(suspendOnRequest))
	}
	p := tea.NewProgram(model, options...)
	if canSuspend {
		defer onStopSignal(func() { p.Send(tea.Suspend()) })()
	}
	if _, err := p.Run(); !errors.Is(err, tea.ErrInterrupted) {
		return err
	}
	return nil
}

// suspendOnRequest replaces Bubble Tea's own suspension, which raises SIGTSTP. That signal no longer stops a Go process
// that has once subscribed to it.
func suspendOnRequest(_ tea.Model, msg tea.Msg) tea.Msg {
	key, isKey := msg.(tea.KeyPressMsg)
	if _, asked := msg.(tea.SuspendMsg); asked || isKey && key.String() == "ctrl+z" {
		return tea.Exec(suspension{}, nil)()
	}
	return msg
}

// suspension is a tea.ExecCommand, for the duration of which Bubble Tea releases the terminal.
type suspension struct{}

func (suspension) Run() error          { return stopUntilContinued() }
func (suspension) SetStdin(io.Reader)  {}
func (suspension) SetStdout(io.Writer) {}
func (suspension) SetStderr(io.Writer) {}
