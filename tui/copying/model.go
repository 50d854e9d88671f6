// Package copying is the user interface for the naive replication models of package copies. These are not etcd, so they
// get a separate screen that cannot be mistaken for the views of a cluster.
package copying

import (
	"io"
	"strings"

	tea "charm.land/bubbletea/v2"

	"etcdscope/lessons/copies"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/jobcontrol"
	"etcdscope/tui/terminal"
	"etcdscope/tui/theme"
)

// Model is the Bubble Tea model of the replication screen.
type Model struct {
	lang i18n.Lang
	th   theme.Theme
	f    *frame.Frame

	sim    *copies.Model
	result copies.Event
	kind   copies.Kind
	n      int
	w, r   int
}

// New returns a Model with three replicas and asynchronous replication.
func New(l i18n.Lang, th *theme.Theme) *Model {
	m := &Model{lang: l, th: *th, f: frame.New(0, 0), kind: copies.Async, n: 3, w: 1, r: 1}
	m.f.Ellipsis = th.Glyph.Ellipsis
	m.reset()
	return m
}

// NewForTerminal is like New, but chooses a theme from the environment if th is nil, and uses only ASCII glyphs if
// ascii is set.
func NewForTerminal(l i18n.Lang, th *theme.Theme, ascii bool, env func(string) string) *Model {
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
	return jobcontrol.Run(m, tea.WithInput(in), tea.WithOutput(out), tea.WithEnvironment(environ))
}

// reset restarts the simulation with the same value on all replicas.
func (m *Model) reset() {
	m.w, m.r = min(m.w, m.n), min(m.r, m.n)
	m.sim, m.result = copies.New(m.kind, m.n, m.w, m.r), copies.Event{}
}

// Init implements tea.Model.
func (m *Model) Init() tea.Cmd { return nil }

// Update implements tea.Model. It handles key presses and resizes.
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

// Press handles a key press.
func (m *Model) Press(key string) {
	switch key {
	case "c":
		m.result = m.sim.Put()
	case "n", "space", "enter":
		m.result = m.sim.Step()
	case "r":
		m.result = m.sim.Read()
	case "L":
		m.lang = m.lang.Next()
	default:
		if n := strings.Index("1234567", key) + 1; len(key) == 1 && n > 0 && n <= len(m.sim.Replicas) {
			m.result = m.sim.Toggle(n)
			break
		}
		m.configure(key)
	}
}

// configure handles the keys that change the replication scheme, and restarts the simulation.
func (m *Model) configure(key string) {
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
	m.reset()
}

// Frame draws and returns the screen. The frame is valid until the next call.
func (m *Model) Frame() *frame.Frame {
	m.Draw(m.f)
	if m.th.Glyph.ASCII {
		m.f.Replace(theme.ASCIIFallbacks())
	}
	return m.f
}

// View implements tea.Model.
func (m *Model) View() tea.View {
	v := tea.NewView(string(m.Frame().AppendANSI(nil)))
	v.AltScreen, v.WindowTitle = true, "etcdscope"
	return v
}
