package dialog

import (
	"slices"
	"strings"

	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/screentext"
)

// Partition is a dialog for editing a network partition. The user assigns each member to one of three groups, or more
// if the network already has more.
type Partition struct {
	group  []int // group of the member with ID i+1
	groups int   // number of groups
	at     int
	voters []raft.ID
	quorum int // quorum size
	do     func(line string)
}

const (
	partitionGroups = 3  // minimum number of groups
	partitionWidth  = 56 // width of the dialog, excluding the member columns
)

// NewPartition returns an editor for the current partition of v, with the member at index at selected. do executes the
// resulting command.
func NewPartition(v *state.View, at int, do func(line string)) *Partition {
	p := &Partition{group: make([]int, len(v.Members)), at: at, voters: v.Voters(), do: do}
	p.quorum = v.Config.Majority(len(p.voters))
	islands := 0
	for i := range v.Members {
		if with := firstInReach(v, i); with < i {
			p.group[i] = p.group[with]
			continue
		}
		p.group[i] = islands
		islands++
	}
	p.groups = max(islands, partitionGroups)
	return p
}

// IsolateCommand returns the command that partitions the given members from all others.
func IsolateCommand(v *state.View, some []raft.ID) string {
	p := &Partition{group: make([]int, len(v.Members)), groups: 2}
	for i := range p.group {
		if !slices.Contains(some, raft.ID(i+1)) {
			p.group[i] = 1
		}
	}
	return p.Command()
}

// firstInReach returns the lowest index among the members connected to member i, including i, by links that work in
// both directions.
func firstInReach(v *state.View, i int) int {
	members, links := v.Members, v.Links
	seen, first := make([]bool, len(members)), i
	seen[i] = true
	for queue := []int{i}; len(queue) > 0; queue = queue[1:] {
		a := queue[0]
		first = min(first, a)
		for b := range members {
			if seen[b] || links.At(members[a].ID, members[b].ID).Cut || links.At(members[b].ID, members[a].ID).Cut {
				continue
			}
			seen[b] = true
			queue = append(queue, b)
		}
	}
	return first
}

// Pauses implements Dialog.
func (p *Partition) Pauses() bool { return true }

// Key implements Dialog. It selects a member, moves it to the next group or applies the partition.
func (p *Partition) Key(st *Stack, key string) bool {
	switch key {
	case "left", "h":
		p.at = (p.at + len(p.group) - 1) % len(p.group)
	case "right", "l", "tab":
		p.at = (p.at + 1) % len(p.group)
	case "space", "up", "down", "j", "k":
		p.group[p.at] = (p.group[p.at] + 1) % p.groups
	case "esc", "q":
		st.Close()
	case "0":
		st.Close()
		p.do("heal")
	case "enter", "P":
		st.Close()
		p.do(p.Command())
	default:
		if len(key) == 1 && key[0] >= '1' && int(key[0]-'1') < len(p.group) {
			p.at = int(key[0] - '1')
			p.group[p.at] = (p.group[p.at] + 1) % p.groups
		}
	}
	return key != "g"
}

// Click implements Dialog. It moves the clicked member to the next group.
func (p *Partition) Click(st *Stack, region string, n int) {
	if region == regionGroup && n < len(p.group) {
		p.at = n
		p.group[n] = (p.group[n] + 1) % p.groups
	}
}

// Command returns the partition command for the groups, or "heal" if there is only one.
func (p *Partition) Command() string {
	groups := make([][]string, p.groups)
	for i, g := range p.group {
		groups[g] = append(groups[g], i18n.Member(raft.ID(i+1)))
	}
	var parts []string
	for _, g := range groups {
		if len(g) > 0 {
			parts = append(parts, strings.Join(g, ","))
		}
	}
	if len(parts) < 2 {
		return "heal"
	}
	return "partition " + strings.Join(parts, " / ")
}

// Draw implements Dialog.
func (p *Partition) Draw(s *Screen, r frame.Rect) {
	in := s.Box(r, partitionWidth+4*len(p.group), p.groups+8, s.text("dialog.cut-network")).Inset(1, 0)
	s.TextIn(in.Row(0), frame.Left, s.Theme.Faint, s.text("dialog.cut-how"))
	for g := range p.groups {
		p.drawGroup(s, in.Row(2+g), g)
	}
	s.TextIn(in.Row(3+p.groups), frame.Left, s.Theme.Hint, ":"+p.Command())
	screentext.DrawKeys(s.Frame, in.Row(in.H-1), s.Theme.Key, s.text("dialog.cut-keys"))
}

// ScreenText implements Dialog. Each choice moves one member.
func (p *Partition) ScreenText(st *Stack, s *Screen) screentext.Page {
	page := screentext.Page{Title: s.text("dialog.cut-network")}
	for g := range p.groups {
		var members []string
		for i, of := range p.group {
			if of == g {
				members = append(members, i18n.Member(raft.ID(i+1)))
			}
		}
		if len(members) > 0 {
			verdict, _ := p.verdict(s, g)
			page.Lines = append(page.Lines, screentext.Line{Mark: strings.Join(members, " "), Text: verdict})
		}
	}
	for i := range p.group {
		page.Choices = append(page.Choices, screentext.Choice{
			Text: s.text("dialog.cut-move", "n", raft.ID(i+1)), Do: func() { p.Click(st, regionGroup, i) },
		})
	}
	page.Choices = append(page.Choices, screentext.ParseKeys(s.text("dialog.cut-keys"))...)
	return page
}

// drawGroup draws the members of group g and whether they have a quorum.
func (p *Partition) drawGroup(s *Screen, row frame.Rect, g int) {
	x := s.Text(row.X, row.Y, s.Theme.Faint, s.text("dialog.group", "g", g+1))
	for i, of := range p.group {
		cell := frame.Rect{X: x, Y: row.Y, W: 4, H: 1}
		if of == g {
			s.Text(x, row.Y, s.Theme.Strong, i18n.Member(raft.ID(i+1)))
			if i == p.at {
				s.Tint(frame.Rect{X: x, Y: row.Y, W: 2, H: 1}, s.Theme.Selected)
			}
			s.RegionN(regionGroup, i, cell)
		}
		x += 4
	}
	if slices.Contains(p.group, g) {
		verdict, st := p.verdict(s, g)
		s.TextIn(frame.Rect{X: x, Y: row.Y, W: row.Right() - x, H: 1}, frame.Left, st, verdict)
	}
}

// verdict describes whether group g has a quorum. That takes a majority of all voters, running or not; learners do not
// count.
func (p *Partition) verdict(s *Screen, g int) (string, frame.Style) {
	votes := 0
	for i, of := range p.group {
		if of == g && slices.Contains(p.voters, raft.ID(i+1)) {
			votes++
		}
	}
	st, verdict := s.Theme.Warn, s.text("dialog.group-cannot")
	if votes >= p.quorum {
		st, verdict = s.Theme.Ok, s.text("dialog.group-can")
	}
	return s.text("dialog.group-size", "size", votes, "n", len(p.voters), "need", p.quorum, "verdict", verdict), st
}
