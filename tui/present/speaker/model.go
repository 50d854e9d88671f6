package speaker

import (
	"io"
	"time"

	tea "charm.land/bubbletea/v2"

	"etcdscope/cluster/tempdir"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/jobcontrol"
	"etcdscope/tui/terminal"
	"etcdscope/tui/theme"
)

// Model is the Bubble Tea model of the speaker's screen.
type Model struct {
	th   theme.Theme
	lang i18n.Lang // used while no presentation is running
	f    *frame.Frame
	now  time.Time
	from string // path of the displayed page; empty if no presentation is running
	page Page
	seen bool     // whether any presentation has been seen
	all  []string // paths of the pages of all running presentations
}

// New returns a Model whose clock starts at now. If th is nil, it chooses a theme from the environment.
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
	return jobcontrol.Run(m, tea.WithInput(in), tea.WithOutput(out), tea.WithEnvironment(environ))
}

// pollInterval is how often the page is reread. It is short because the speaker looks right after pressing a key.
const pollInterval = 200 * time.Millisecond

type pollMsg time.Time

func poll() tea.Cmd {
	return tea.Tick(pollInterval, func(at time.Time) tea.Msg { return pollMsg(at) })
}

// Init implements tea.Model.
func (m *Model) Init() tea.Cmd {
	m.read()
	return poll()
}

// Update implements tea.Model. It handles polling, keys and resizes.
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
	case pollMsg:
		m.now = time.Time(msg)
		m.read()
		return m, poll()
	}
	return m, nil
}

// read loads the current page. After an error it keeps the old page until the next poll.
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

// View implements tea.Model.
func (m *Model) View() tea.View {
	m.draw()
	if m.th.Glyph.ASCII {
		m.f.Replace(theme.ASCIIFallbacks())
	}
	v := tea.NewView(string(m.f.AppendANSI(nil)))
	v.AltScreen, v.WindowTitle = true, "etcdscope"
	return v
}
