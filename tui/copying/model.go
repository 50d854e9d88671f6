// Package copying shows package copies, a model that is not etcd, as a picture of its own: viewers must not take it for
// the stage, on which everything is true of etcd.
package copying

import (
	"errors"
	"io"
	"strings"

	tea "charm.land/bubbletea/v2"

	"etcdscope/lessons/copies"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/terminal"
	"etcdscope/tui/theme"
)

// Model is the program for a terminal.
type Model struct {
	lang i18n.Lang
	th   theme.Theme
	f    *frame.Frame

	world *copies.Model
	news  copies.Event
	kind  copies.Kind
	n     int
	w, r  int
}

// New begins with three copies of which the first answers at once.
func New(l i18n.Lang, th *theme.Theme) *Model {
	m := &Model{lang: l, th: *th, f: frame.New(0, 0), kind: copies.Async, n: 3, w: 1, r: 1}
	m.f.Ellipsis = th.Glyph.Ellipsis
	m.again()
	return m
}

// Choose is New with the theme that was asked for, or with the one that suits the terminal.
func Choose(l i18n.Lang, th *theme.Theme, ascii bool, env func(string) string) *Model {
	if th == nil {
		suits := theme.Choose(env, terminal.Profile(env), true)
		th = &suits
	}
	if ascii {
		plain := th.WithASCII()
		th = &plain
	}
	return New(l, th)
}

// Run shows the model on a terminal until the user quits.
func Run(m *Model, in io.Reader, out io.Writer, environ []string) error {
	_, err := tea.NewProgram(m, tea.WithInput(in), tea.WithOutput(out), tea.WithEnvironment(environ)).Run()
	if errors.Is(err, tea.ErrInterrupted) {
		return nil
	}
	return err
}

// again begins with the same value everywhere.
func (m *Model) again() {
	m.w, m.r = min(m.w, m.n), min(m.r, m.n)
	m.world, m.news = copies.New(m.kind, m.n, m.w, m.r), copies.Event{}
}

// Init is part of tea.Model.
func (m *Model) Init() tea.Cmd { return nil }

// Update takes a key or the size of the screen.
func (m *Model) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	switch msg := msg.(type) {
	case tea.WindowSizeMsg:
		m.f.Reset(msg.Width, msg.Height)
	case tea.KeyPressMsg:
		key := msg.String()
		if key == "q" || key == "esc" || key == "ctrl+c" {
			return m, tea.Quit
		}
		m.Press(key)
	}
	return m, nil
}

// Press does what a key says.
func (m *Model) Press(key string) {
	switch key {
	case "c":
		m.news = m.world.Put()
	case "n", "space", "enter":
		m.news = m.world.Step()
	case "r":
		m.news = m.world.Read()
	case "L":
		m.lang = m.lang.Next()
	default:
		if n := strings.Index("1234567", key) + 1; len(key) == 1 && n > 0 && n <= len(m.world.Copies) {
			m.news = m.world.Toggle(n)
			break
		}
		m.choose(key)
	}
}

// choose begins again with another rule.
func (m *Model) choose(key string) {
	switch key {
	case "m":
		m.kind = (m.kind + 1) % copies.NumKinds
	case "W":
		m.w = m.w%m.n + 1
	case "R":
		m.r = m.r%m.n + 1
	case "+":
		m.n = min(m.n+1, copies.MaxReplicas)
	case "-":
		m.n = max(m.n-1, 2)
	case "0":
	default:
		return
	}
	m.again()
}

// Frame is the picture. It changes with the next call.
func (m *Model) Frame() *frame.Frame {
	m.Draw(m.f)
	if m.th.Glyph.ASCII {
		m.f.Replace(theme.Twins())
	}
	return m.f
}

// View is part of tea.Model.
func (m *Model) View() tea.View {
	v := tea.NewView(string(m.Frame().AppendANSI(nil)))
	v.AltScreen, v.WindowTitle = true, "etcdscope"
	return v
}
