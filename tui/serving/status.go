package serving

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/command"
	"etcdscope/cluster/control"
	"etcdscope/cluster/session"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/theme"
)

// Draw draws the pending requests, or else how to connect, at the bottom of r. It returns the remaining space above.
func (d *Listeners) Draw(f *frame.Frame, r frame.Rect, th *theme.Theme, l i18n.Lang, running bool) frame.Rect {
	if d == nil {
		return r
	}
	rest, row := r.SplitBottom(1)
	row = row.Inset(2, 0)
	if d.config.Public {
		x := f.Text(row.X, row.Y, th.Banner, " "+i18n.Text("serve.public")[l]+" ") + 1
		_, row = row.SplitLeft(x - row.X)
	}
	text, st := d.status(l, running), th.Strong
	if text == "" {
		text, st = d.connectHint(l), th.Faint
	}
	f.TextIn(row, frame.Left, st, text)
	if text = d.lostLease(l); text != "" {
		rest, row = rest.SplitBottom(1)
		f.TextIn(row.Inset(2, 0), frame.Left, th.Warn, text)
	}
	return rest
}

// status describes the pending or recently stalled request, or returns "".
func (d *Listeners) status(l i18n.Lang, running bool) string {
	past := d.s.Pos() < d.s.End()
	hangs := d.stall.Event != 0 && d.waits(d.stall.RPC)
	switch {
	case len(d.waiting) > 0 && past:
		return d.describePending(l) + i18n.Text("serve.until-present")[l]
	case len(d.waiting) > 0 && !running:
		return d.describePending(l) + i18n.Text("serve.until-running")[l]
	case hangs:
		return d.describePending(l) + i18n.Text("serve.ask-why")[l]
	case d.stall.Event != 0 && !past:
		return d.stall.Describe(l) + i18n.Text("serve.ask-why")[l]
	case d.abandoned.ClientAction != nil:
		return describeCall("serve.gave-up", d.abandoned, l)
	case len(d.waiting) > 0 && !d.needsRealTime():
		return d.describePending(l) + i18n.Text("serve.slowly")[l]
	}
	return ""
}

func (d *Listeners) connectHint(l i18n.Lang) string {
	if !d.used {
		return i18n.Text("serve.try").With(l, "command", d.example())
	}
	return i18n.Text("serve.ports").With(l, "ports", d.portList(), "n", d.server.ConnectionCount())
}

// describePending describes the oldest pending request and counts the others.
func (d *Listeners) describePending(l i18n.Lang) string {
	text := describeCall("serve.waits", d.waiting[0], l)
	if more := len(d.waiting) - 1; more > 0 {
		text += i18n.Text("serve.more-wait").With(l, "n", more)
	}
	return text
}

// Describe reports which client waited at which member, and for how long.
func (h *Stall) Describe(l i18n.Lang) string { return describeCall("serve.waited", h.PendingCall, l) }

// Confirmation returns the question to ask before the command c rewrites history.
func Confirmation(l i18n.Lang, s *session.Session, c *command.Call, connected bool) (text string) {
	if e := s.LastUserCommand(); c.Action == command.Undo && c.Command == nil && e != nil {
		line := frame.Truncate(frame.Safe(e.CommandLine()), 3*keyCells, "...")
		text = i18n.Text("serve.undoes").With(l, "line", line) + "\n"
	}
	if connected {
		return text + i18n.Text("serve.change-past")[l]
	}
	return text + i18n.Text("serve.change-past-alone")[l]
}

// lostLease lists the keys that were recently deleted by lease expiry, or returns "" if no lease expired.
func (d *Listeners) lostLease(l i18n.Lang) string {
	var keys []string
	ago := clock.Time(-1)
	for _, x := range d.s.Expiries() {
		if since := d.s.Now() - x.At; since < clock.Time(stallRetention.Microseconds()) && d.isLoss(&x) {
			ago, keys = since, append(keys, x.Keys[:min(len(x.Keys), keyCells)]...)
		}
	}
	if ago < 0 {
		return ""
	}
	list := cmp.Or(frame.Safe(strings.Join(keys, " ")), i18n.Text("serve.no-keys")[l])
	return i18n.Text("serve.lease-ended").With(l, "n", int64(ago/clock.Second), "keys", list)
}

// isLoss reports whether an expired lease had keys, or a program still counted on it.
func (d *Listeners) isLoss(x *session.Expiry) bool {
	return len(x.Keys) > 0 || slices.ContainsFunc(d.s.View().Clients, func(c *state.ClientView) bool {
		return c.Program != nil &&
			slices.ContainsFunc(c.Program.Leases, func(l state.ProgramLease) bool { return l.ID == x.ID })
	})
}

// keyCells is the maximum displayed width of a key.
const keyCells = 16

func describeCall(key string, w control.PendingCall, l i18n.Lang) string {
	what := i18n.Text("serve.connecting")[l]
	if w.Body != nil {
		name := frame.Truncate(frame.Safe(string(api.TraitsOf(w.Body).Key)), keyCells, "...")
		what = strings.TrimSpace(api.RequestName(w.Body) + " " + name)
	}
	who := cmp.Or(frame.Safe(w.Name), capital(i18n.Client(l, w.Client)))
	return i18n.Text(key).With(l, "who", who, "member", i18n.Member(w.Via), "what", what,
		"seconds", fmt.Sprintf("%.1f", float64(w.Waited)/float64(clock.Second)))
}

func capital(text string) string {
	first, size := utf8.DecodeRuneInString(text)
	return string(unicode.ToUpper(first)) + text[size:]
}

func (d *Listeners) portList() string {
	var parts []string
	for i, endpoint := range d.server.Endpoints() {
		if u, err := url.Parse(endpoint); err == nil && endpoint != "" {
			parts = append(parts, i18n.Member(raft.ID(i+1))+":"+u.Port())
		}
	}
	return strings.Join(parts, " ")
}

// example returns a sample etcdctl command. It names only one endpoint, to stay short.
func (d *Listeners) example() string {
	all := known(d.server.Endpoints())
	return ExampleCommand(all[:min(1, len(all))], d.config.Flags)
}

func known(endpoints []string) []string {
	return slices.DeleteFunc(slices.Clone(endpoints), func(e string) bool { return e == "" })
}

// defaultEndpoint is the endpoint that etcdctl uses by default.
const defaultEndpoint = "http://127.0.0.1:2379"

// ExampleCommand returns a sample etcdctl command for the given endpoints and flags.
func ExampleCommand(endpoints []string, flags string) string {
	words := []string{"etcdctl"}
	if list := strings.Join(known(endpoints), ","); list != defaultEndpoint {
		words = append(words, "--endpoints", strings.ReplaceAll(list, "http://", ""))
	}
	if flags != "" {
		words = append(words, flags)
	}
	return strings.Join(append(words, "put seat ana"), " ")
}

// Welcome returns a message that lists the members' endpoints and a sample command.
func Welcome(l i18n.Lang, endpoints []string, o *Config) string {
	var b strings.Builder
	b.WriteString(i18n.Text("serve.listening")[l] + "\n")
	for i, endpoint := range endpoints {
		fmt.Fprintf(&b, "  %s  %s\n", i18n.Member(raft.ID(i+1)), cmp.Or(endpoint, i18n.Text("serve.no-port-yet")[l]))
	}
	fmt.Fprintf(&b, "%s\n  %s", i18n.Text("serve.type")[l], ExampleCommand(endpoints, o.Flags))
	if o.Public {
		b.WriteString("\n" + i18n.Text("serve.public-warning")[l])
	}
	return b.String()
}

// Welcome is like the function [Welcome], for the endpoints of d.
func (d *Listeners) Welcome(l i18n.Lang) string { return Welcome(l, d.server.Endpoints(), d.config) }
