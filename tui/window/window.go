package window

import (
	"sync"

	tea "charm.land/bubbletea/v2"

	"etcdscope/tui"
	"etcdscope/tui/frame"
	"etcdscope/tui/terminal"
)

// window is the front of a terminal, as Bubble Tea runs it.
type window struct {
	owner   *tui.EventLoop
	opt     tui.Options
	probing bool // the terminal has been asked how wide it draws signs
	wipes   bool // the next picture needs an empty screen; the owner's

	news chan struct{} // there is something below; closed at the end

	lock  sync.Mutex
	next  *frame.Frame // the newest picture, until it is drawn; nil: it is
	cmds  []tea.Cmd    // for the terminal
	buf   []byte
	shown tea.View
}

func newWindow(owner *tui.EventLoop, o tui.Options, probing bool) *window {
	return &window{owner: owner, opt: o, probing: probing, news: make(chan struct{}, 1), next: frame.New(0, 0)}
}

// Show implements Front.
func (w *window) Show(f *frame.Frame) {
	w.tell(func() {
		w.next = f
		if w.wipes {
			w.cmds = append(w.cmds, tea.ClearScreen)
		}
	})
	w.wipes = false
}

// Copy implements Front.
func (w *window) Copy(text string) {
	w.tell(func() { w.cmds = append(w.cmds, tea.SetClipboard(text)) })
}

// Yield implements Front: there are threads for everybody.
func (*window) Yield() {}

// tell leaves news for the terminal, which may be slow.
func (w *window) tell(news func()) {
	w.lock.Lock()
	defer w.lock.Unlock()
	news()
	select {
	case w.news <- struct{}{}:
	default: // it will find these, too
	}
}

// newsMsg says that the owner has left something.
type newsMsg struct{}

// listen waits for news, or for the end.
func (w *window) listen() tea.Msg {
	if _, on := <-w.news; !on {
		return tea.Quit()
	}
	return newsMsg{}
}

// Init implements tea.Model. It asks the terminal what it is.
func (w *window) Init() tea.Cmd {
	if w.opt.Theme == nil && w.opt.Env("NO_COLOR") == "" {
		return tea.Batch(w.listen, tea.RequestBackgroundColor)
	}
	return w.listen
}

// Update implements tea.Model: it passes everything on.
func (w *window) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	switch msg := msg.(type) {
	case newsMsg:
		return w, tea.Batch(append(w.errands(), w.listen)...)
	case tea.WindowSizeMsg:
		w.owner.Resize(msg.Width, msg.Height)
	case tea.KeyPressMsg:
		if msg.String() == "ctrl+z" && terminal.Suspendable() {
			return w, tea.Suspend
		}
		w.owner.Key(msg.String())
	case tea.PasteMsg:
		w.owner.Paste(msg.Content)
	case tea.MouseClickMsg:
		w.owner.Click(msg.X, msg.Y)
	case tea.MouseMotionMsg:
		if msg.Button == tea.MouseLeft {
			w.owner.Drag(msg.X)
		}
	case tea.MouseWheelMsg:
		w.owner.Wheel(msg.Button == tea.MouseWheelUp)
	case tea.ColorProfileMsg:
		w.owner.Do(func(m *tui.App) { m.SetProfile(msg.Profile) })
	case tea.BackgroundColorMsg:
		w.owner.Do(func(m *tui.App) { m.SetBackground(msg.IsDark()) })
	case tea.CursorPositionMsg:
		w.probed(msg.X)
	}
	return w, nil
}

// errands are what the owner has left for the terminal.
func (w *window) errands() []tea.Cmd {
	w.lock.Lock()
	defer w.lock.Unlock()
	cmds := w.cmds
	w.cmds = nil
	return cmds
}

// View implements tea.Model. Nothing is drawn again while nothing has changed.
func (w *window) View() tea.View {
	w.lock.Lock()
	defer w.lock.Unlock()
	if w.next != nil {
		w.buf = w.next.AppendANSI(w.buf[:0])
		w.shown = tea.NewView(string(w.buf))
		w.shown.AltScreen = true
		w.shown.MouseMode = tea.MouseModeCellMotion
		w.shown.WindowTitle = "etcdscope"
		w.next = nil
	}
	return w.shown
}

// probed takes the answer to the question: where signs are too wide, ASCII stands for them.
func (w *window) probed(column int) {
	if w.probing && terminal.Wide(column) {
		w.owner.Do(func(m *tui.App) {
			w.wipes = true // what is on the screen is sheared
			m.UseASCII()
		})
	}
	w.probing = false
}
