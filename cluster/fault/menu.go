package fault

import (
	"slices"
	"strings"
)

// Part is the part of the system that a fault affects. Menus group faults by it.
type Part uint8

// The parts.
const (
	Process Part = iota
	Link
	Disk
	Clock
	Client
	Message
	NumParts
)

// String returns the name of the part, such as "disk".
func (p Part) String() string {
	return [...]string{"process", "link", "disk", "clock", "client", "message"}[p]
}

func (p Part) target() Target {
	switch p {
	case Link:
		return OnLink
	case Client:
		return OnClient
	}
	return OnMember
}

// Offer is a fault that a menu can offer: a [Type], or an interference that has no lasting state of its own.
type Offer struct {
	Name    string // suffix of the catalog key "offer.NAME"
	Part    Part
	Example string   // a command line for the member n1, its peer n2, the client c1 or the message #1
	Samples []string // sensible values for the last word of Example, beginning with its own; nil if it takes none
}

// otherOffers lists the faults that are not a Type.
var otherOffers = []Offer{
	{"campaign", Process, "campaign n1", nil},
	{"cut-both", Link, "cut n1 n2", nil},
	{"isolate", Link, "isolate n1", nil},
	{"flip", Disk, "disk flip n1 wal 40", []string{"40", "100", "200"}},
	{"wipe", Disk, "wipe n1", nil},
	{"clock-jump", Clock, "clock n1 +1h", []string{"+1h", "-30s"}},
	{"drop", Message, "drop #1", nil},
	{"duplicate", Message, "dup #1", nil},
	{"hold-message", Message, "hold #1", nil},
}

// Offers returns every fault that applies to a part.
func Offers(part Part) []Offer {
	var all []Offer
	for _, t := range Types() {
		all = append(all, t.Offer())
	}
	return slices.DeleteFunc(append(all, otherOffers...), func(o Offer) bool { return o.Part != part })
}

// Offer returns the offer that injects a fault of type t.
func (t *Type) Offer() Offer { return Offer{t.Name, t.Part, t.Example, t.Samples} }

// Subject names what a fault is injected into, in the words of the command language. Each part uses only some fields.
type Subject struct{ Member, Peer, Client, Message string }

// substitute replaces the placeholders of an example with s.
func (s Subject) substitute(example string) string {
	return strings.NewReplacer("n1", s.Member, "n2", s.Peer, "c1", s.Client, "#1", s.Message).Replace(example)
}

// Line returns the command line that injects o into s. If arg is empty, the example's argument is used.
func (o Offer) Line(s Subject, arg string) string {
	line := s.substitute(o.Example)
	if arg == "" || o.Samples == nil {
		return line
	}
	return strings.TrimSuffix(line, o.Samples[0]) + arg
}
