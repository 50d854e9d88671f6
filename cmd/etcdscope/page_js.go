package main

import (
	"encoding/json"
	"os"
	"syscall/js"
	"time"

	tea "charm.land/bubbletea/v2"

	"etcdscope/cluster/budget"
	"etcdscope/tui"
	"etcdscope/tui/copying"
	"etcdscope/tui/frame"
	"etcdscope/tui/record"
)

// In a browser the program draws to a web page instead of a terminal. The Web Worker that hosts it provides three
// functions: listen registers a callback for user input, tell sends output to the page, and rest yields to the
// browser's event loop.

// isTerminal always reports true: in a browser all output is interactive.
func isTerminal(any) bool { return true }

// clusterBytes is the memory that one simulated cluster may use. It is halved here, because the estimates do not
// include the copy of each bbolt file that stands in for its memory mapping.
const clusterBytes = budget.Cluster / 2

// memoryCheckInterval is the minimum time between memory checks. It is long because file operations are slow here.
const memoryCheckInterval = time.Second

// page is the tui.Frontend for a web page.
type page struct {
	cells    *record.CellEncoder
	m        *tui.App // nil in the naive replication demo
	lastText string   // last screen text sent
}

// Show implements tui.Frontend.
func (p *page) Show(f *frame.Frame) {
	if p.m != nil {
		if text := jsonOf(p.m.ScreenText()); text != p.lastText {
			p.lastText = text
			tell("says", text)
		}
	}
	if update := p.cells.Encode(f); update != nil {
		tell("picture", jsonOf(update))
	}
}

func jsonOf(v any) string {
	text, err := json.Marshal(v)
	if err != nil {
		panic(err) // v contains only strings and numbers
	}
	return string(text)
}

// Copy implements tui.Frontend.
func (*page) Copy(text string) { tell("copy", text) }

// Yield implements tui.Frontend.
func (*page) Yield() { rest() }

func tell(what string, value any) { js.Global().Call("tell", what, value) }

// listen registers the handler for user input. JavaScript calls the handler, so it must not block.
func listen(handle func(what string, values []js.Value)) {
	js.Global().Call("listen", js.FuncOf(func(_ js.Value, values []js.Value) any {
		handle(values[0].String(), values[1:])
		return nil
	}))
}

// rest yields the only thread to the browser until its pending tasks have run.
func rest() {
	done := make(chan struct{})
	reversed := js.FuncOf(func(js.Value, []js.Value) any {
		close(done)
		return nil
	})
	defer reversed.Release()
	js.Global().Call("rest", reversed)
	<-done
}

// newYielder returns a function that background work must call regularly so as not to monopolize the thread.
func newYielder() func() {
	began := time.Now()
	return func() {
		if time.Since(began) > 8*time.Millisecond {
			rest()
			began = time.Now()
		}
	}
}

// run runs the TUI until the user quits.
func (terminal) run(o tui.Options) error {
	o.SimpleWording, o.Buttons = true, true
	m, err := tui.New(o)
	if err != nil {
		return err
	}
	scheme := record.Dark
	if os.Getenv("ETCDSCOPE_LIGHT") != "" {
		m.SetBackground(false)
		scheme = record.Light
	}
	var saver autosaver
	listen(func(what string, v []js.Value) {
		switch what {
		case "key":
			o.Loop.Key(v[0].String())
		case "command":
			line := v[0].String()
			o.Loop.Do(func(m *tui.App) { m.Perform(line) })
		case "paste":
			o.Loop.Paste(v[0].String())
		case "size":
			o.Loop.Resize(v[0].Int(), v[1].Int())
		case "click":
			o.Loop.Click(v[0].Int(), v[1].Int())
		case "drag":
			o.Loop.Drag(v[0].Int())
		case "choose":
			o.Loop.Choose(v[0].Int(), v[1].String())
		case "words":
			o.Loop.SetExternalText(v[0].Bool())
		case "wheel":
			o.Loop.Wheel(v[0].Bool())
		}
		o.Loop.Do(saver.update)
	})
	return o.Loop.Run(m, &page{cells: record.NewCellEncoder(scheme), m: m})
}

// runCopies runs the naive replication demo.
func (terminal) runCopies(m *copying.Model) error {
	done, p := make(chan tea.Msg, 100), &page{cells: record.NewCellEncoder(record.Dark)}
	listen(func(what string, v []js.Value) {
		var msg tea.Msg
		switch what {
		case "key":
			msg = tea.KeyPressMsg{Text: v[0].String()}
		case "size":
			msg = tea.WindowSizeMsg{Width: v[0].Int(), Height: v[1].Int()}
		}
		select {
		case done <- msg:
		default: // drop input if the queue is full
		}
	})
	for msg := range done {
		if _, quit := m.Update(msg); quit != nil {
			break
		}
		p.Show(m.Frame())
	}
	return nil
}
