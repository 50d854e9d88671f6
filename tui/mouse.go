package tui

import (
	"regexp"

	"etcdscope/lessons/i18n"
	"etcdscope/tui/screen"
	"etcdscope/tui/screentext"
	"etcdscope/tui/view"
)

// MouseKey is the key that Driver.Key receives for mouse input.
const MouseKey = "mouse"

// Click handles a click on the cell (x, y).
func (a *App) Click(x, y int) {
	hit, _ := a.Frame().HitAt(x, y)
	a.display.dragging = false
	if key := screentext.RegionKey(hit.ID); key != "" {
		a.Key(key)
		return
	}
	if a.driver.interceptKey(MouseKey) || a.tooSmall() {
		return
	}
	a.dirty = true
	top := a.dialogs.Top()
	if top == nil && !a.prompt.Open && (a.lab.click(hit) || a.clickScreen(x, y, hit.ID)) ||
		a.glossary.click(x, y, hit.ID) {
		return
	}
	if top != nil {
		top.Click(&a.dialogs, hit.ID, hit.N)
	}
}

// predict answers the open question of a lesson with the named member, and reports whether it did. The question must
// ask for a member: at least two of its options are members, and exactly one is this member.
func (a *App) predict(member string) bool {
	v, ok := a.Lesson()
	if !ok || !v.Waiting || v.Question == nil {
		return false
	}
	var letters []string
	named := 0
	for _, o := range v.Question.Options {
		if m := namesOneMember.FindStringSubmatch(o.Text.In(i18n.English)); m != nil {
			if named++; m[1] == member {
				letters = append(letters, o.Letter)
			}
		}
	}
	if len(letters) != 1 || named < 2 {
		return false
	}
	a.Key(letters[0])
	return true
}

// namesOneMember matches an option such as "n4" or "n4, the old leader".
var namesOneMember = regexp.MustCompile(`^(n[1-9])(?:$|[,:] )`)

// clickScreen passes a click to the screen and reports whether it hit a tab, the timeline or a selectable item.
func (a *App) clickScreen(x, y int, region string) bool {
	d, p := &a.display, a.display.panelAt(x)
	before, shown := d.selection, p.Current()
	action := p.Click(a.frame, x, y, &p.in)
	if now := p.Current(); now != shown {
		p.Show(shown)
		d.show(now)
	}
	if !action.Handled || region == screen.RegionView && p.Current() == shown {
		return false
	}
	if s := action.Select; s != nil && s.Kind == view.Member && a.opt.Buttons && a.predict(memberName(s.Member)) {
		return true
	}
	a.notices.clear()
	d.dragging = region == screen.RegionTimeline
	a.perform(action)
	if action.Select != nil && action.Select.Kind == view.Member {
		if before == d.selection && a.opt.Buttons { // without a keyboard, a second click deselects
			p.Inspect(false)
			d.deselect()
		}
		a.faults.announceSelection()
	}
	return true
}

// Drag handles a mouse drag to column x. A drag that started on the timeline seeks to the corresponding time.
func (a *App) Drag(x int) {
	if d := &a.display; d.dragging && a.dialogs.Top() == nil {
		p := a.display.focusedPanel()
		a.perform(p.Drag(x, &p.in))
		a.dirty = true
	}
}

// wheelRows is the number of rows that one notch of the wheel scrolls.
const wheelRows = 3

// wheel scrolls the top dialog or the current view.
func (a *App) wheel(up bool) {
	if a.driver.interceptKey(MouseKey) || a.tooSmall() || a.prompt.Open {
		return
	}
	key := "down"
	if up {
		key = "up"
	}
	a.dirty = true
	if a.dialogs.Top() == nil {
		a.viewKey(key)
		return
	}
	for range wheelRows {
		if d := a.dialogs.Top(); d != nil {
			d.Key(&a.dialogs, key)
		}
	}
}
