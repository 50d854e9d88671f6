package tui

import (
	"time"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/screen"
	"etcdscope/tui/screentext"
)

// Driver customizes an App for a presentation, a recording or the onboarding. All fields are optional and may be
// changed between calls to the App.
type Driver struct {
	Caption     string                             // replaces the banner's sentence
	DrawSidebar func(f *frame.Frame, r frame.Rect) // draws the side column
	Decorate    func(in *screen.Input)             // modifies the screen's input
	Blank       bool                               // whether the screen is black

	// KeyBar draws in the last row and returns the area that remains for the App's key bar.
	KeyBar func(f *frame.Frame, r frame.Rect) frame.Rect

	Choices func() []screentext.Choice // replaces the choices of ScreenText
	Key     func(key string) bool      // receives every key first; reports whether it handled the key
	Escape  func()                     // called on esc instead of opening the menu

	Advance func(wall time.Duration) // called with the elapsed wall time
	Busy    bool                     // whether Advance must be called even though the session is paused
	Speed   float64                  // speed factor for playbacks; 0 means 1
}

// SetDriver puts the App under the control of d. A nil d returns control to the user.
func (a *App) SetDriver(d *Driver) { a.driver.Driver, a.dirty = d, true }

// driverController applies the Driver, if there is one.
type driverController struct {
	noHooks
	*Driver
}

func (c *driverController) active() bool    { return c.Driver != nil }
func (c *driverController) blank() bool     { return c.active() && c.Blank }
func (c *driverController) busy() bool      { return c.active() && c.Busy }
func (c *driverController) captioned() bool { return c.caption() != "" }

func (c *driverController) caption() string {
	if !c.active() {
		return ""
	}
	return c.Caption
}

func (c *driverController) interceptKey(key string) bool {
	return c.active() && c.Key != nil && c.Key(key)
}

// escape calls Driver.Escape, if it is set, and reports whether it was called.
func (c *driverController) escape() bool {
	if !c.active() || c.Escape == nil {
		return false
	}
	c.Escape()
	return true
}

func (c *driverController) advance(wall time.Duration) {
	if c.active() && c.Advance != nil {
		c.Advance(wall)
	}
}

// scale multiplies a wall-time interval by the driver's playback speed.
func (c *driverController) scale(wall time.Duration) time.Duration {
	if !c.active() || c.Speed == 0 {
		return wall
	}
	return time.Duration(float64(wall) * c.Speed)
}

func (c *driverController) decorate(in *screen.Input) {
	if !c.active() {
		return
	}
	in.SingleView = true
	if c.Caption != "" {
		in.Cue = &screen.Cue{Narration: i18n.Narration{Text: c.Caption}}
	}
	if c.DrawSidebar != nil {
		in.Side, in.NoHints = c.DrawSidebar, true
	}
	if c.Decorate != nil {
		c.Decorate(in)
	}
}

// drawKeyBar lets the driver draw in the last row by calling Driver.KeyBar. It returns the area left for the App's own
// key bar and reports whether to draw that key bar. If the driver uses the whole row, the App's key bar is drawn only
// if modal is set, which means that the prompt or a dialog is open.
func (c *driverController) drawKeyBar(f *frame.Frame, row frame.Rect, modal bool) (rest frame.Rect, shown bool) {
	if !c.active() || c.KeyBar == nil {
		return row, true
	}
	if rest = c.KeyBar(f, row); rest.Empty() {
		return row, modal
	}
	return rest, true
}
