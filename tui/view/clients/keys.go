package clients

import (
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/apitext"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/tui/view"
)

// items returns the selectable items, from top to bottom.
func (v *View) items(in *view.Input) []view.Selection {
	var items []view.Selection
	for _, b := range v.chart.Bars {
		items = append(items, requestSelection(b.Op))
	}
	for i := range v.leases.list {
		items = append(items, leaseSelection(in, &v.leases.list[i]))
	}
	for _, c := range v.contenders {
		items = append(items, c.selection(in))
	}
	return items
}

// page is the number of items that pgup and pgdown move by.
const page = 10

// Key implements [view.View].
func (v *View) Key(key string, in *view.Input) view.Action {
	v.sync(in)
	items := v.items(in)
	if len(items) == 0 {
		v.zoomed = false
		return view.Action{}
	}
	at := slices.Index(items, in.Selection)
	choose := func(i int) view.Action {
		return view.Action{Handled: true, Select: &items[max(0, min(i, len(items)-1))]}
	}
	switch step := map[string]int{"up": -1, "k": -1, "down": 1, "j": 1, "pgup": -page, "pgdown": page}[key]; {
	case step != 0 && at < 0 && len(v.chart.Bars) > 0:
		return choose(v.focus(in))
	case step != 0:
		return choose(at + step)
	case key == "home":
		return choose(0)
	case key == "end":
		return choose(len(v.chart.Bars) - 1)
	case key == "o":
		return choose(v.nextPanel(at))
	case key == "Z":
		v.zoomed = !v.zoomed
		return view.Action{Handled: true}
	case key == "e":
		command := v.query(in)
		return view.Action{Handled: command != "", Command: command}
	case len(v.chart.Bars) > 0:
		return v.requestKey(key, in, v.chart.Bars[v.focus(in)].Op)
	}
	return view.Action{}
}

// nextPanel returns the index of the first selectable item in the next panel. at is the index of the current item.
func (v *View) nextPanel(at int) int {
	leases := len(v.chart.Bars)
	locks := leases + len(v.leases.list)
	switch {
	case at < leases && leases < locks:
		return leases
	case at < locks && len(v.contenders) > 0:
		return locks
	}
	return leases - 1
}

func (v *View) requestKey(key string, in *view.Input, o *api.Op) view.Action {
	a := view.Action{Handled: true, Select: new(requestSelection(o))}
	switch key {
	case "left", "right":
		v.path.follow(in, o)
		stops := []uint64{o.CallEvent}
		for _, s := range v.path.steps(in) {
			stops = append(stops, s.event)
		}
		for _, id := range stops {
			if key == "left" && id != 0 && id < in.Pos || key == "right" && id > in.Pos && a.Seek == 0 {
				a.Seek = id
			}
		}
	case "s":
		if slower := in.View.SlowerOp(o); slower != nil {
			a.Select = new(requestSelection(slower))
		}
	default:
		return view.Action{}
	}
	return a
}

// query returns the command that queries the selected lease or lock, or "".
func (v *View) query(in *view.Input) string {
	if i := v.leases.selected(in); i >= 0 {
		return "lease timetolive " + apitext.LeaseID(v.leases.list[i].ID) + " --keys --via " + api.MemberName(in.Member().ID)
	}
	if i := v.selectedContender(in); i >= 0 {
		if l := v.contenders[i].program; l != nil && l.Name == l.Key {
			return "get " + shellwords.ForceQuote(l.Key)
		}
		return "get " + shellwords.ForceQuote(v.contenders[i].LockName()+"/") + " --prefix --sort-by CREATE --order ASCEND"
	}
	return ""
}

// Hints implements [view.View].
func (v *View) Hints(in *view.Input) []view.Hint {
	v.sync(in)
	others := len(v.leases.list) + len(v.contenders)
	if len(v.chart.Bars)+others == 0 {
		return nil
	}
	hints := []view.Hint{{Key: "up", Label: "↑↓", Text: in.T("view.clients.key.select")}}
	if v.query(in) != "" {
		hints = append(hints, view.Hint{Key: "e", Text: in.T("view.clients.key.query")})
	} else if len(v.chart.Bars) > 0 {
		hints = append(hints, view.Hint{Key: "left", Label: "←→", Text: in.T("view.clients.key.step")})
		if in.View.SlowerOp(v.chart.Bars[v.focus(in)].Op) != nil {
			hints = append(hints, view.Hint{Key: "s", Text: in.T("view.clients.key.slowest")})
		}
	}
	if others > 0 {
		hints = append(hints, view.Hint{Key: "o", Text: in.T("view.clients.key.panel")})
	}
	if v.zoomed {
		return append(hints, view.Hint{Key: "Z", Text: in.T("view.clients.key.unzoom")})
	}
	return append(hints, view.Hint{Key: "Z", Text: in.T("view.clients.key.zoom")})
}
