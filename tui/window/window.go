package window

import (
	"sync"

	tea "charm.land/bubbletea/v2"

	"etcdscope/tui"
	"etcdscope/tui/frame"
	"etcdscope/tui/terminal"
)

// window implements both tui.Frontend and tea.Model.
type window struct {
	loop       *tui.EventLoop
	opt        tui.Options
	probing    bool // whether a reply to the width probe is expected
	needsClear bool // whether to clear the screen before the next frame; event loop only

	updated chan struct{} // signals that next or cmds has changed; closed when the event loop ends

	lock  sync.Mutex
	next  *frame.Frame // latest frame, or nil if it has been drawn
	cmds  []tea.Cmd    // pending terminal commands
	buf   []byte
	shown tea.View
}

func newWindow(loop *tui.EventLoop, o tui.Options, probing bool) *window {
	return &window{loop: loop, opt: o, probing: probing, updated: make(chan struct{}, 1), next: frame.New(0, 0)}
}

// Show implements tui.Frontend.
func (w *window) Show(f *frame.Frame) {
	w.publish(func() {
		w.next = f
		if w.needsClear {
			w.cmds = append(w.cmds, tea.ClearScreen)
		}
	})
	w.needsClear = false
}

// Copy implements tui.Frontend.
func (w *window) Copy(text string) {
	w.publish(func() { w.cmds = append(w.cmds, tea.SetClipboard(text)) })
}

// Yield implements tui.Frontend. It does nothing, because goroutines are scheduled preemptively here.
func (*window) Yield() {}

// publish runs update under the lock and wakes Bubble Tea. It does not wait for the terminal, which may be slow.
func (w *window) publish(update func()) {
	w.lock.Lock()
	defer w.lock.Unlock()
	update()
	select {
	case w.updated <- struct{}{}:
	default: // a wakeup is already pending
	}
}

// updateMsg signals that the event loop has published a frame or a command.
type updateMsg struct{}

// listen waits until the event loop publishes an update or ends.
func (w *window) listen() tea.Msg {
	if _, on := <-w.updated; !on {
		return tea.Quit()
	}
	return updateMsg{}
}

// Init implements tea.Model. It queries the background colour if that is needed to choose a theme.
func (w *window) Init() tea.Cmd {
	if w.opt.Theme == nil && w.opt.Env("NO_COLOR") == "" {
		return tea.Batch(w.listen, tea.RequestBackgroundColor)
	}
	return w.listen
}

// Update implements tea.Model. It forwards input to the event loop.
func (w *window) Update(msg tea.Msg) (tea.Model, tea.Cmd) {
	switch msg := msg.(type) {
	case updateMsg:
		return w, tea.Batch(append(w.takeCmds(), w.listen)...)
	case tea.WindowSizeMsg:
		w.loop.Resize(msg.Width, msg.Height)
	case tea.KeyPressMsg:
		w.loop.Key(msg.String())
	case tea.PasteMsg:
		w.loop.Paste(msg.Content)
	case tea.MouseClickMsg:
		w.loop.Click(msg.X, msg.Y)
	case tea.MouseMotionMsg:
		if msg.Button == tea.MouseLeft {
			w.loop.Drag(msg.X)
		}
	case tea.MouseWheelMsg:
		w.loop.Wheel(msg.Button == tea.MouseWheelUp)
	case tea.ColorProfileMsg:
		w.loop.Do(func(m *tui.App) { m.SetProfile(msg.Profile) })
	case tea.BackgroundColorMsg:
		w.loop.Do(func(m *tui.App) { m.SetBackground(msg.IsDark()) })
	case tea.CursorPositionMsg:
		w.handleProbe(msg.X)
	}
	return w, nil
}

// takeCmds removes and returns the pending terminal commands.
func (w *window) takeCmds() []tea.Cmd {
	w.lock.Lock()
	defer w.lock.Unlock()
	cmds := w.cmds
	w.cmds = nil
	return cmds
}

// View implements tea.Model. It encodes each frame only once.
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

// handleProbe handles the reply to the width probe, and switches to ASCII if the terminal draws the glyphs wide.
func (w *window) handleProbe(column int) {
	if w.probing && terminal.IsWide(column) {
		w.loop.Do(func(m *tui.App) {
			w.needsClear = true // the current contents are misaligned
			m.UseASCII()
		})
	}
	w.probing = false
}
