package fault

import (
	"strconv"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/opcode"
)

// The types of faults, each with its name, target, unit, example and repair command. The built-in types have
// hand-written commands and keep their state in the server, disk, network or client that they affect. Declare new types
// with [Generic].
var (
	Crash            = builtin("crash", OnMember, NoArg, "crash n1", "restart all")
	Stop             = builtin("stop", OnMember, NoArg, "stop n1", "restart all")
	PowerOff         = builtin("poweroff", OnMember, NoArg, "poweroff n1", "restart all")
	Pause            = builtin("pause", OnMember, NoArg, "pause n1", "resume all")
	ClockRate        = builtin("clock", OnMember, Rate, "clock n1 2", "clock all 1")
	SlowDisk         = builtin("slow-disk", OnMember, Duration, "slow-disk n1 200ms", "slow-disk all 0")
	DiskFull         = builtin("disk-full", OnMember, Bytes, "disk fill n1 100", "disk repair all")
	FsyncError       = builtin("fsync-error", OnMember, NoArg, "disk fsync-error n1", "disk repair all")
	LostFsync        = builtin("lost-fsync", OnMember, NoArg, "disk lose-fsync n1", "disk repair all")
	TornWrite        = builtin("torn-write", OnMember, NoArg, "disk tear n1", "disk repair all")
	MisdirectedWrite = builtin("misdirected-write", OnMember, Bytes, "disk misdirect n1 wal 100", "disk repair all")
	Cut              = builtin("cut", OnLink, NoArg, "cut n1->n2", "heal")
	Delay            = builtin("delay", OnLink, Duration, "delay n1->n2 50ms", "heal")
	Loss             = builtin("loss", OnLink, Percent, "drop n1->n2 50%", "heal")
	Hold             = builtin("hold", OnLink, NoArg, "hold n1->n2", "heal")
	ClientPause      = builtin("client-pause", OnClient, NoArg, "client pause c1", "client resume c1")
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
	Unit    Unit
	Example string // a command line that injects the fault
	Repair  string // a command line that clears what Example injected

	Opcode  opcode.Code // command of a generic fault; 0 for a built-in one
	Samples []string    // arguments with which the fuzzer injects a generic fault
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

func builtin(name string, target Target, unit Unit, example, repair string) *Type {
	return &Type{Name: name, Target: target, Unit: unit, Example: example, Repair: repair}
}

// Generic returns a type of fault whose command and state are managed by the simulator. The command is "NAME MEMBER...
// ARG" for OnMember and "NAME A->B ARG" for OnLink, where NAME is the name of op. An argument of 0 clears the fault.
//
// The unit must be Duration, Percent, Bytes or Count. The example and the further samples are arguments as a user would
// type them; the fuzzer chooses among them.
func Generic(op opcode.Code, target Target, unit Unit, example string, samples ...string) *Type {
	name, one, all := op.Name(), " n1 ", " all "
	if target == OnLink {
		one, all = " n1->n2 ", " any->any "
	}
	return &Type{
		Name: name, Target: target, Unit: unit, Example: name + one + example, Repair: name + all + unit.Format(0),
		Opcode: op, Samples: append([]string{example}, samples...),
	}
}

// IsGeneric reports whether t was made by [Generic].
func (t *Type) IsGeneric() bool { return t.Opcode != 0 }
