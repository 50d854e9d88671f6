package speaker

import (
	"errors"
	"io"
	"time"

	tea "charm.land/bubbletea/v2"

	"etcdscope/cluster/tempdir"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/terminal"
	"etcdscope/tui/theme"
)

// Model is the speaker's screen. It is a tea.Model.
type Model struct {
	th   theme.Theme
	lang i18n.Lang // before any talk says which
	f    *frame.Frame
	now  time.Time
	from string // the file that is read; "": no talk runs
	page Page
	seen bool     // a talk has run
	all  []string // the files of all talks that run
}

// New returns the screen at a time. Without a theme it has the one that suits the terminal.
func New(th *theme.Theme, lang i18n.Lang, ascii bool, env func(string) string, now time.Time) *Model {
	if th == nil {
		suits := theme.Choose(env, terminal.Profile(env), true)
		th = &suits
	}
	m := &Model{th: *th, lang: lang, f: frame.New(0, 0), now: now}
	if ascii {
		m.th = th.WithASCII()
	}
	m.f.Ellipsis = m.th.Glyph.Ellipsis
	return m
}

// Run shows the screen on a terminal until the user quits.
func Run(m *Model, in io.Reader, out io.Writer, environ []string) error {
	p := tea.NewProgram(m, tea.WithInput(in), tea.WithOutput(out), tea.WithEnvironment(environ))
	if _, err := p.Run(); !errors.Is(err, tea.ErrInterrupted) {
		return err
	}
	return nil
}

// lookEvery is how often the page is read: the speaker looks up a moment after pressing a key.
const lookEvery = 200 * time.Millisecond

type lookMsg time.Time

func look() tea.Cmd {
	return tea.Tick(lookEvery, func(at time.Time) tea.Msg { return lookMsg(at) })
}

// Init is part of tea.Model.
func (m *Model) Init() tea.Cmd {
	m.read()
	return look()
}

// Update reads the page again, or takes a key or the size of the screen.
func (m *Model) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	switch msg := msg.(type) {
	case tea.WindowSizeMsg:
		m.f.Reset(msg.Width, msg.Height)
	case tea.KeyPressMsg:
		switch msg.String() {
		case "q", "ctrl+c":
			return m, tea.Quit
		case "tab":
			m.from = after(m.all, m.from)
			m.read()
		}
	case lookMsg:
		m.now = time.Time(msg)
		m.read()
		return m, look()
	}
	return m, nil
}

// read takes what the talk has written. What cannot be read is read again a moment later.
func (m *Model) read() {
	m.all = tempdir.Find(fileName)
	if m.from = choose(m.all, m.from); m.from == "" {
		return
	}
	m.seen = true
	if page, err := read(m.from); err == nil {
		m.page = page
	}
}

// View is part of tea.Model.
func (m *Model) View() tea.View {
	m.draw()
	if m.th.Glyph.ASCII {
		m.f.Replace(theme.Twins())
	}
	v := tea.NewView(string(m.f.AppendANSI(nil)))
	v.AltScreen, v.WindowTitle = true, "etcdscope"
	return v
}
