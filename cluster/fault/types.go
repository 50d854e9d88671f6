package fault

import (
	"strconv"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/opcode"
)

// The types of faults, each with its name, the part that it affects, its unit, an example, and the command that removes
// the example. The built-in types have hand-written commands and keep their state in the server, disk, network or
// client that they affect. Declare new types with [Generic].
var (
	Crash            = builtin("crash", Process, NoArg, "crash n1", "restart n1")
	Stop             = builtin("stop", Process, NoArg, "stop n1", "restart n1")
	PowerOff         = builtin("poweroff", Process, NoArg, "poweroff n1", "restart n1")
	Pause            = builtin("pause", Process, NoArg, "pause n1", "resume n1")
	ClockRate        = builtin("clock", Clock, Rate, "clock n1 2", "repair clock n1", "10", "0.5", "0")
	SlowDisk         = builtin("slow-disk", Disk, Duration, "slow-disk n1 200ms", "repair slow-disk n1", "2s", "50ms")
	DiskFull         = builtin("disk-full", Disk, Bytes, "disk fill n1 100", "repair disk-full n1", "4096", "0")
	FsyncError       = builtin("fsync-error", Disk, NoArg, "disk fsync-error n1", "repair fsync-error n1")
	LostFsync        = builtin("lost-fsync", Disk, NoArg, "disk lose-fsync n1", "repair lost-fsync n1")
	TornWrite        = builtin("torn-write", Disk, NoArg, "disk tear n1", "repair torn-write n1")
	MisdirectedWrite = builtin(
		"misdirected-write", Disk, Bytes, "disk misdirect n1 wal 100", "repair misdirected-write n1", "512", "0",
	)
	Cut         = builtin("cut", Link, NoArg, "cut n1->n2", "repair cut n1->n2")
	Delay       = builtin("delay", Link, Duration, "delay n1->n2 50ms", "repair delay n1->n2", "400ms", "2s")
	Loss        = builtin("loss", Link, Percent, "drop n1->n2 50%", "repair loss n1->n2", "90%", "10%")
	Hold        = builtin("hold", Link, NoArg, "hold n1->n2", "repair hold n1->n2")
	ClientPause = builtin("client-pause", Client, NoArg, "client pause c1", "client resume c1")
)

// Types returns every type of fault.
func Types() []*Type {
	return []*Type{
		Crash, Stop, PowerOff, Pause, ClockRate, SlowDisk, DiskFull, FsyncError, LostFsync, TornWrite,
		MisdirectedWrite, Cut, Delay, Loss, Hold, ClientPause,
	}
}

// Type describes a kind of fault that lasts until it is repaired. Types are immutable and are compared by pointer.
type Type struct {
	Name    string // short label, such as "slow-disk"; also the suffix of the catalog key "fault.NAME"
	Target  Target
	Part    Part
	Unit    Unit
	Example string // a command line that injects the fault
	Repair  string // a command line that clears what Example injected; see also Group.Repair

	Opcode  opcode.Code // command of a generic fault; 0 for a built-in one
	Samples []string    // sensible arguments for menus and the fuzzer, beginning with that of Example
}

// Target is the kind of component that a fault affects.
type Target uint8

// The targets of faults.
const (
	OnMember Target = iota + 1
	OnLink          // one direction between two members
	OnClient
)

// Unit is the unit of a fault's argument.
type Unit uint8

// The units of arguments.
const (
	NoArg    Unit = iota
	Duration      // microseconds of virtual time
	Percent       // 0 to 100
	Bytes         // a size or an offset
	Count         // a plain number
	Rate          // thousandths of the nominal clock rate
)

// Format returns arg as it is written in a command, such as "200ms" or "50%". It returns "" for NoArg.
func (u Unit) Format(arg int64) string {
	switch u {
	case NoArg:
		return ""
	case Duration:
		return clock.Time(arg).Short()
	case Percent:
		return strconv.FormatInt(arg, 10) + "%"
	case Rate:
		return strconv.FormatFloat(float64(arg)/clock.NominalRate, 'f', -1, 64)
	}
	return strconv.FormatInt(arg, 10)
}

func builtin(name string, part Part, unit Unit, example, repair string, samples ...string) *Type {
	t := &Type{Name: name, Target: part.target(), Part: part, Unit: unit, Example: example, Repair: repair}
	if unit != NoArg {
		t.Samples = append([]string{example[strings.LastIndexByte(example, ' ')+1:]}, samples...)
	}
	return t
}

// Generic returns a type of fault whose command and state are managed by the simulator. The command is "NAME MEMBER...
// ARG" for OnMember and "NAME A->B ARG" for OnLink, where NAME is the name of op. An argument of 0 clears the fault.
//
// The unit must be Duration, Percent, Bytes or Count. The example and the further samples are arguments as a user would
// type them; the fuzzer chooses among them.
func Generic(op opcode.Code, target Target, unit Unit, example string, samples ...string) *Type {
	name, one, all, part := op.Name(), " n1 ", " all ", Process
	if target == OnLink {
		one, all, part = " n1->n2 ", " any->any ", Link
	}
	return &Type{
		Name: name, Target: target, Part: part, Unit: unit, Example: name + one + example,
		Repair: name + all + unit.Format(0), Opcode: op, Samples: append([]string{example}, samples...),
	}
}

// IsGeneric reports whether t was made by [Generic].
func (t *Type) IsGeneric() bool { return t.Opcode != 0 }
