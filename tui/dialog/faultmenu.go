package dialog

import (
	"slices"
	"strings"

	"etcdscope/cluster/fault"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
)

// FaultTab is a page of the FaultMenu: a fault.Part, or one of the two constants.
type FaultTab int

// The menu has one tab for each fault.Part, such as the network or the disk, followed by these.
const (
	LoadTab   = FaultTab(fault.NumParts) + iota // workloads and chaos
	ActiveTab                                   // the active faults
	numFaultTabs
)

// FaultMenu lists every fault that applies to a member, link, disk, clock, client or message, each with the command
// that injects it. It also starts workloads and chaos, and removes active faults.
type FaultMenu struct {
	View    func() *state.View
	Run     func(lines ...string) // executes commands as one action
	Edit    func(line string)     // opens the prompt with a command
	TearWAL func(id raft.ID)      // cuts the power of a member in the middle of a WAL write

	Tab          FaultTab
	Member, Peer raft.ID
	Client       int
	Message      uint64 // ID of a message in flight; if there is none with this ID, the oldest is used

	selected, first int            // indexes of the selected and of the first visible entry
	pickingPeer     bool           // whether the next digit chooses Peer
	values          map[string]int // index of the chosen sample, by the entry's first line
	clicks          []func(*Stack) // actions of the regions drawn last
}

// faultEntry is one row of the menu.
type faultEntry struct {
	name  string
	lines []string // the alternative commands, which differ in one value; several commands are joined by "; "
	do    func()   // replaces running the command; may be nil
}

// picker is a row of alternatives for the subject of the faults.
type picker struct {
	label   string
	options []string
	current int
	choose  func(i int)
}

// Pauses implements Dialog.
func (m *FaultMenu) Pauses() bool { return true }

// message returns the chosen message, or nil if none is in flight.
func (m *FaultMenu) message() *transport.InFlight {
	all := m.View().InFlight
	if len(all) == 0 {
		return nil
	}
	return &all[max(0, slices.IndexFunc(all, func(f transport.InFlight) bool { return f.ID == m.Message }))]
}

// subject returns the chosen subject. It first replaces a choice that does not exist.
func (m *FaultMenu) subject() fault.Subject {
	n := raft.ID(len(m.View().Members))
	if m.Member == raft.None || m.Member > n {
		m.Member = 1
	}
	if m.Peer == raft.None || m.Peer > n || m.Peer == m.Member {
		m.Peer = m.Member%n + 1
	}
	clients := m.View().Clients
	if len(clients) > 0 && !slices.ContainsFunc(clients, func(c *state.ClientView) bool { return c.ID == m.Client }) {
		m.Client = clients[0].ID
	}
	s := fault.Subject{Member: i18n.Member(m.Member), Peer: i18n.Member(m.Peer), Client: "c" + i18n.Number(m.Client)}
	if f := m.message(); f != nil {
		s.Message = "#" + i18n.Number(f.ID)
	}
	return s
}

// emptyReason returns the catalog message that explains why the tab has no entries, or an empty one.
func (m *FaultMenu) emptyReason() i18n.String {
	switch v := m.View(); {
	case m.Tab == FaultTab(fault.Link) && len(v.Members) < 2:
		return i18n.Text("notice.one-member")
	case m.Tab == FaultTab(fault.Client) && len(v.Clients) == 0:
		return i18n.Text("fault-menu.no-client")
	case m.Tab == FaultTab(fault.Message) && len(v.InFlight) == 0:
		return i18n.Text("notice.no-message")
	case m.Tab == ActiveTab && len(v.Faults()) == 0:
		return i18n.Text("monitor.none")
	}
	return i18n.String{}
}

// entries returns the rows of the current tab.
func (m *FaultMenu) entries(l i18n.Lang) (all []faultEntry) {
	switch {
	case !m.emptyReason().Empty():
		return nil
	case m.Tab == LoadTab:
		return loadEntries(l, m.View())
	case m.Tab == ActiveTab:
		for _, g := range m.View().Faults().Groups() {
			all = append(all, faultEntry{name: g.Label(), lines: []string{g.Repair()}})
		}
		return all
	}
	s := m.subject()
	if m.Tab == FaultTab(fault.Disk) {
		all = append(all, faultEntry{
			name: i18n.Text("fault-menu.torn-tail")[l], do: func() { m.TearWAL(m.Member) },
			lines: []string{"disk tear " + s.Member + " wal 1; put …; poweroff " + s.Member},
		})
	}
	for _, o := range fault.Offers(fault.Part(m.Tab)) {
		e := faultEntry{name: i18n.Offer(l, o), lines: []string{o.Line(s, "")}}
		for _, arg := range o.Samples[min(1, len(o.Samples)):] {
			e.lines = append(e.lines, o.Line(s, arg))
		}
		all = append(all, e)
	}
	return all
}

// loadEntries returns the rows that start and stop workloads and chaos.
func loadEntries(l i18n.Lang, v *state.View) (all []faultEntry) {
	add := func(name i18n.String, line string, variants ...string) {
		e := faultEntry{name: name[l], lines: []string{line}}
		for _, more := range variants {
			e.lines = append(e.lines, line+" "+more)
		}
		all = append(all, e)
	}
	if v.Chaos != "" {
		add(i18n.Text("monitor.stop-chaos"), "chaos off")
	}
	if v.Workload != "" {
		add(i18n.Text("fault-menu.stop-workload"), "workload off")
	}
	election := v.Config.Timing.Ticks(v.Config.Timing.ElectionMin)
	every := []string{"--every " + (2 * election).Short(), "--every " + (20 * election).Short()}
	rates := []string{"--rate 200", "--rate 10"}
	add(i18n.Text("fault-menu.chaos-under-load"), "workload; chaos", every...)
	add(i18n.Text("fault-menu.chaos-processes"), "chaos crash poweroff pause", every...)
	add(i18n.Text("fault-menu.chaos-network"), "chaos partition cut delay loss", every...)
	add(i18n.Text("fault-menu.chaos-disks"), "chaos slow-disk disk-full poweroff", every...)
	add(i18n.Text("fault-menu.load-default"), "workload writes reads", rates...)
	add(i18n.Text("fault-menu.load-watches"), "workload transactions watches", rates...)
	add(i18n.Text("fault-menu.load-locks"), "workload leases locks", rates...)
	add(i18n.Text("fault-menu.load-kubernetes"), "workload kubernetes", rates...)
	return all
}

// pickers returns the choices of subject that the current tab has.
func (m *FaultMenu) pickers(l i18n.Lang) []picker {
	v := m.View()
	m.subject()
	members := func(label i18n.String, id *raft.ID) picker {
		p := picker{label: label[l], current: int(*id) - 1, choose: func(i int) { *id = raft.ID(i + 1) }}
		for _, member := range v.Members {
			p.options = append(p.options, i18n.Member(member.ID))
		}
		return p
	}
	switch {
	case m.Tab >= LoadTab || !m.emptyReason().Empty():
		return nil
	case m.Tab == FaultTab(fault.Link):
		return []picker{members(i18n.Text("fault-menu.from"), &m.Member), members(i18n.Text("fault-menu.to"), &m.Peer)}
	case m.Tab == FaultTab(fault.Client):
		p := picker{label: partNames[fault.Client.String()][l], choose: func(i int) { m.Client = v.Clients[i].ID }}
		for i, c := range v.Clients {
			if p.options = append(p.options, "c"+i18n.Number(c.ID)); c.ID == m.Client {
				p.current = i
			}
		}
		return []picker{p}
	case m.Tab == FaultTab(fault.Message):
		return []picker{m.messagePicker(l)}
	}
	return []picker{members(i18n.Text("fault-menu.member"), &m.Member)}
}

// messagePicker offers the chosen message and its neighbors.
func (m *FaultMenu) messagePicker(l i18n.Lang) picker {
	const shown = 7
	all, chosen := m.View().InFlight, m.message().ID
	at := slices.IndexFunc(all, func(f transport.InFlight) bool { return f.ID == chosen })
	first := max(0, min(at-shown/2, len(all)-shown))
	all = all[first:min(first+shown, len(all))]
	p := picker{label: partNames[fault.Message.String()][l], current: at - first}
	p.choose = func(i int) { m.Message = all[i].ID }
	for _, f := range all {
		p.options = append(p.options, "#"+i18n.Number(f.ID))
	}
	return p
}

var partNames = i18n.Texts("fault-part.*")

func (m *FaultMenu) tabName(l i18n.Lang, t FaultTab) string {
	switch t {
	case LoadTab:
		return i18n.Text("fault-menu.load")[l]
	case ActiveTab:
		return i18n.Text("fault-menu.active").With(l, "n", len(m.View().Faults().Groups()))
	}
	return partNames[fault.Part(t).String()][l]
}

func (m *FaultMenu) showTab(t FaultTab) {
	m.Tab, m.selected, m.first, m.pickingPeer = (t+numFaultTabs)%numFaultTabs, 0, 0, false
}

// line returns the command of e with its chosen value.
func (m *FaultMenu) line(e *faultEntry) string { return e.lines[m.values[e.lines[0]]] }

// cycle chooses another value for e.
func (m *FaultMenu) cycle(e *faultEntry, step int) {
	if m.values == nil {
		m.values = map[string]int{}
	}
	m.values[e.lines[0]] = (m.values[e.lines[0]] + step + len(e.lines)) % len(e.lines)
}

// choose closes the menu and runs line, which is one of e's.
func (m *FaultMenu) choose(st *Stack, e *faultEntry, line string) {
	if m.Tab != ActiveTab || len(m.View().Faults().Groups()) < 2 { // stay open while there are more to remove
		st.Close()
	}
	if m.selected = max(0, m.selected-1); e.do != nil {
		e.do()
		return
	}
	m.Run(strings.Split(line, "; ")...)
}

// Key implements Dialog.
func (m *FaultMenu) Key(st *Stack, key string) bool {
	switch key {
	case "esc":
		st.Close()
	case "left", "shift+tab", "h":
		m.showTab(m.Tab - 1)
	case "right", "tab", "l":
		m.showTab(m.Tab + 1)
	case "1", "2", "3", "4", "5", "6", "7", "8", "9":
		m.pick(int(key[0] - '0'))
	default:
		return m.entryKey(st, key)
	}
	return true
}

// pick chooses the member or client with the number n, or the nth message. On a link it alternates between the ends.
func (m *FaultMenu) pick(n int) {
	all := m.pickers(i18n.English)
	if len(all) == 0 {
		return
	}
	p, i := all[0], n-1
	if m.pickingPeer {
		p = all[1]
	}
	if m.Tab == FaultTab(fault.Client) {
		i = slices.Index(p.options, "c"+i18n.Number(n))
	}
	if i >= 0 && i < len(p.options) {
		p.choose(i)
		m.pickingPeer = len(all) > 1 && !m.pickingPeer
	}
}

// entryKey handles the keys that act on the entries.
func (m *FaultMenu) entryKey(st *Stack, key string) bool {
	all := m.entries(i18n.English)
	if len(all) == 0 {
		return false
	}
	m.selected = min(m.selected, len(all)-1)
	switch e := &all[m.selected]; key {
	case "up", "k":
		m.selected = (m.selected + len(all) - 1) % len(all)
	case "down", "j":
		m.selected = (m.selected + 1) % len(all)
	case "+", "=", "space":
		m.cycle(e, 1)
	case "-":
		m.cycle(e, -1)
	case "enter":
		m.choose(st, e, m.line(e))
	case "e":
		st.Close()
		commands := strings.Split(m.line(e), "; ") // the prompt takes one command
		if e.do != nil {
			commands = commands[:1]
		}
		m.Run(commands[:len(commands)-1]...)
		m.Edit(commands[len(commands)-1])
	default:
		return false
	}
	return true
}

// Click implements Dialog.
func (m *FaultMenu) Click(st *Stack, region string, n int) {
	if region == regionChoice && n < len(m.clicks) {
		m.clicks[n](st)
	}
}
