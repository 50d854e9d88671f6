package window

import (
	"errors"
	"io"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"

	"etcdscope/tui"
	"etcdscope/tui/jobcontrol"
	"etcdscope/tui/terminal"
)

// Run runs the application on a terminal until the user quits. in and out must be a terminal.
func Run(o tui.Options, in io.Reader, out io.Writer, environ []string) error {
	if o.Env == nil {
		o.Env = terminal.GetenvFunc(environ)
	}
	m, err := tui.New(o)
	if err != nil {
		return err
	}
	probing := false
	if !m.ASCII() {
		out, probing = terminal.Probe(out)
	}
	options := []tea.ProgramOption{tea.WithInput(in), tea.WithOutput(out), tea.WithEnvironment(environ), tea.WithFPS(30)}
	if o.Env("NO_COLOR") != "" || m.Monochrome() {
		options = append(options, tea.WithColorProfile(colorprofile.ASCII))
	}
	loop := o.Loop
	if loop == nil {
		loop = &tui.EventLoop{}
	}
	w, ended := newWindow(loop, o, probing), make(chan error)
	go func() {
		err := loop.Run(m, w)
		close(w.updated)
		ended <- err
	}()
	err = jobcontrol.Run(w, options...)
	loop.Quit()
	return errors.Join(err, <-ended)
}
