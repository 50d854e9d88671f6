package cluster

import (
	"slices"
	"strings"

	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/fault"
	"etcdscope/raft"
	"etcdscope/tui/frame"
)

// problem is a fault or alarm that is not visible from a member's role.
type problem struct {
	member raft.ID // raft.None for a fault of links or of the whole cluster
	text   string
}

func (f problem) String() string {
	if f.member == raft.None {
		return f.text
	}
	return name(f.member) + " " + f.text
}

// faults returns the active faults, starting with those that are not visible elsewhere in the view.
func (p *painter) faults() (list []problem) {
	v := p.in.View
	for _, rule := range v.Config.DisabledEtcdRules() {
		if !slices.Contains(p.in.QuietRules, rule) {
			list = append(list, problem{text: p.in.T("view.cluster.fault.rule", "rule", rule)})
		}
	}
	if sides := p.partition.sides; len(sides) > 1 {
		parts := make([]string, len(sides))
		for i, ids := range sides {
			parts[i] = names(ids)
		}
		list = append(list, problem{text: p.in.T("view.cluster.partition") + " " + strings.Join(parts, " / ")})
	}
	for _, m := range v.Members {
		for _, a := range m.Alarms {
			f := problem{text: p.in.T("view.cluster.fault.alarm", "alarm", a.Kind.String())}
			if v.Member(uint64(a.Member)) != nil {
				f.member = raft.ID(a.Member)
			}
			if !slices.Contains(list, f) {
				list = append(list, f)
			}
		}
	}
	for _, m := range v.Members {
		if m.Up && v.IsForeign(m) {
			list = append(list, problem{m.ID, p.in.T("view.cluster.fault.foreign")})
		}
	}
	for _, a := range v.Faults() {
		if f := (problem{a.Member, p.faultText(&a)}); f.text != "" && !slices.Contains(list, f) {
			list = append(list, f)
		}
	}
	return append(list, p.groupLinkFaults(p.linkFaults())...)
}

// faultText returns the label of an injected fault, or "" if the fault is already shown on a card, link or client.
func (p *painter) faultText(a *fault.Active) string {
	switch a.Type {
	case fault.Crash, fault.PowerOff, fault.Pause, fault.Cut, fault.Delay, fault.Loss, fault.Hold, fault.ClientPause:
		return ""
	case fault.ClockRate:
		return p.in.T("view.cluster.fault.clock", "factor", a.ArgText())
	case fault.SlowDisk:
		return p.in.T("view.cluster.fault.slow-disk")
	case fault.DiskFull:
		return p.in.T("view.cluster.fault.full-disk")
	case fault.FsyncError:
		return p.in.T("view.cluster.fault.fsync-error")
	case fault.LostFsync:
		return p.in.T("view.cluster.fault.fsync-lost")
	case fault.TornWrite:
		return p.in.T("view.cluster.fault.torn-write")
	}
	text := frame.Safe(a.Label())
	switch {
	case a.Peer != raft.None:
		text += " → " + name(a.Peer)
	case a.Client != 0:
		text = p.in.ClientName(a.Client) + " " + text
	}
	return text
}

// groupLinkFaults groups links that have the same fault into one item, such as "+50 ms n1–n2 n1→n3".
func (p *painter) groupLinkFaults(links []linkFault) (list []problem) {
	n := len(p.in.View.Members)
	differs := func(l linkFault) bool { return l.oneWay || l.text != links[0].text }
	if n > 2 && len(links) == n*(n-1)/2 && !slices.ContainsFunc(links, differs) {
		return []problem{{text: p.in.T("view.cluster.link.all", "fault", links[0].text)}}
	}
	var kinds []string
	for _, l := range links {
		i := slices.Index(kinds, l.text)
		if i < 0 {
			i, kinds, list = len(kinds), append(kinds, l.text), append(list, problem{text: l.text})
		}
		list[i].text += " " + l.ends()
	}
	return list
}

// drawFaultLine lists as many faults as fit in r, followed by the number of omitted faults.
func (p *painter) drawFaultLine(r frame.Rect, faults []problem) {
	if len(faults) == 0 || r.Empty() {
		return
	}
	const prefix, countWidth = " △ ", len(" +99 ")
	shown := []string{frame.Truncate(faults[0].String(), r.W-frame.Width(prefix)-countWidth, "…")}
	for _, f := range faults[1:] {
		if frame.Width(prefix+strings.Join(shown, " · ")+" · "+f.String())+countWidth > r.W {
			break
		}
		shown = append(shown, f.String())
	}
	text := prefix + strings.Join(shown, " · ") + " "
	if rest := len(faults) - len(shown); rest > 0 {
		text += "+" + number(rest) + " "
	}
	r.W = p.line(r, span{text, p.c.Candidate.Text}) - r.X
	p.in.AddArea(r, cue.PartFaults, raft.None)
}
