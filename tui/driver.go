package tui

import (
	"time"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/frame"
	"etcdscope/tui/screen"
	"etcdscope/tui/screentext"
)

// Driver customizes an App for a presentation, a recording or the onboarding. All fields are optional, and their owner
// may change them at any time.
type Driver struct {
	Caption  string                             // replaces the banner's sentence
	Side     func(f *frame.Frame, r frame.Rect) // draws the side column
	Decorate func(in *screen.Input)             // adjusts the input of the screen
	Blank    bool                               // whether the screen is black

	// KeyBar draws into the last row and returns the space that it leaves for the App's own key bar.
	KeyBar func(f *frame.Frame, r frame.Rect) frame.Rect

	Choices func() []screentext.Choice // replaces the choices of ScreenText
	Key     func(key string) bool      // sees every key first and reports whether it has handled it
	Escape  func()                     // is called for esc in place of opening the menu

	Advance func(wall time.Duration) // is called as wall time passes
	Busy    bool                     // whether Advance must be called even though the session is paused
	Speed   float64                  // speed factor for playbacks; 0 means 1
}

// SetDriver puts the App under the control of d. A nil d returns it to the user.
func (a *App) SetDriver(d *Driver) { a.driver.Driver, a.dirty = d, true }

// driverController applies the Driver, if there is one.
type driverController struct {
	noHooks
	*Driver
	app *App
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

// escape reports whether the driver has handled esc.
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

// scale applies the driver's speed to an interval of a playback.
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
	in.Single = true
	if c.Caption != "" {
		in.Cue = &screen.Cue{Words: i18n.Narration{Text: c.Caption}}
	}
	if c.Side != nil {
		in.Side, in.NoHints = c.Side, true
	}
	if c.Decorate != nil {
		c.Decorate(in)
	}
}

// drawKeyBar lets the driver draw into the last row. It returns the space for the App's own keys and reports whether
// they are shown. The prompt and dialogs get the whole row if the driver leaves none of it.
func (c *driverController) drawKeyBar(row frame.Rect) (rest frame.Rect, shown bool) {
	if !c.active() || c.KeyBar == nil {
		return row, true
	}
	if rest = c.KeyBar(c.app.frame, row); rest.Empty() {
		return row, c.app.prompt.Open || c.app.dialogs.Top() != nil
	}
	return rest, true
}
