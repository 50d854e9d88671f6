package main

import (
	"encoding/json"
	"syscall/js"
	"time"

	tea "charm.land/bubbletea/v2"

	"etcdscope/tui"
	"etcdscope/tui/copying"
	"etcdscope/tui/frame"
	"etcdscope/tui/record"
)

// In a browser there is no terminal but a page. The worker around the program has three functions for it: listen takes
// one that hears what the user does, tell says what the page has to show, and rest lets the browser do its work.

// isTerminal says whether something is seen at once, as on a terminal: here everything is.
func isTerminal(any) bool { return true }

// lookEvery is how often bounded looks. Files are slow here, and writing them is, too.
const lookEvery = time.Second

// page is the front of the program.
type page struct {
	cells *record.CellEncoder
	m     *tui.App // nil: the program is a small one
	said  string   // what the page was told last
}

// Show implements tui.Front.
func (p *page) Show(f *frame.Frame) {
	if p.m != nil {
		if text := jsonOf(p.m.ScreenText()); text != p.said {
			p.said = text
			tell("says", text)
		}
	}
	if news := p.cells.Encode(f); news != nil {
		tell("picture", jsonOf(news))
	}
}

func jsonOf(v any) string {
	text, err := json.Marshal(v)
	if err != nil {
		panic(err) // strings and numbers only
	}
	return string(text)
}

// Copy implements tui.Front.
func (*page) Copy(text string) { tell("copy", text) }

// Yield implements tui.Front.
func (*page) Yield() { rest() }

func tell(what string, value any) { js.Global().Call("tell", what, value) }

// listen takes what is done when the user does something. JavaScript calls it, so it must not wait.
func listen(hear func(what string, values []js.Value)) {
	js.Global().Call("listen", js.FuncOf(func(_ js.Value, values []js.Value) any {
		hear(values[0].String(), values[1:])
		return nil
	}))
}

// rest waits until the browser has done what waited for the only thread.
func rest() {
	done := make(chan struct{})
	turned := js.FuncOf(func(js.Value, []js.Value) any {
		close(done)
		return nil
	})
	defer turned.Release()
	js.Global().Call("rest", turned)
	<-done
}

// aside returns what work beside the program asks again and again, so that it does not keep the thread.
func aside() func() {
	began := time.Now()
	return func() {
		if time.Since(began) > 8*time.Millisecond {
			rest()
			began = time.Now()
		}
	}
}

// run shows the program until its user quits.
func (terminal) run(o tui.Options) error {
	o.SimpleWording, o.Buttons = true, true
	m, err := tui.New(o)
	if err != nil {
		return err
	}
	var last last
	listen(func(what string, v []js.Value) {
		switch what {
		case "key":
			o.Loop.Key(v[0].String())
		case "paste":
			o.Loop.Paste(v[0].String())
		case "size":
			o.Loop.Resize(v[0].Int(), v[1].Int())
		case "click":
			o.Loop.Click(v[0].Int(), v[1].Int())
		case "choose":
			o.Loop.Choose(v[0].Int(), v[1].String())
		case "words":
			o.Loop.SetExternalText(v[0].Bool())
		case "wheel":
			o.Loop.Wheel(v[0].Bool())
		}
		o.Loop.Do(last.keep)
	})
	return o.Loop.Run(m, &page{cells: record.NewCellEncoder(record.Dark), m: m})
}

// runCopies shows the model that is not etcd.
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
		default: // nobody means so many keys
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
