// Package fault describes the faults that can be injected into a simulation.
//
// A [Type] describes a fault that lasts until it is repaired, and an [Active] is one instance of it, as listed by
// state.View.Faults. A [Change] records what one command did, whether it injected a fault, repaired one or reconfigured
// the cluster.
//
// # Adding a fault
//
// A fault that targets members or links and has one numeric argument takes four edits. For "slow-cpu n1 5ms":
//
//  1. In cluster/opcode/opcode.go, append the constant SlowCPU and its name "slow-cpu".
//  2. In types.go, declare SlowCPU = Generic(opcode.SlowCPU, OnMember, Duration, "5ms", "200ms") and add it to the
//     list in [Types].
//  3. Implement the effect in package cluster. c.faults.Arg(fault.SlowCPU, id, raft.None) returns the argument, or 0 if
//     the fault is not active. Members schedule their work through host.go and messages are routed in messages.go.
//  4. In lessons/i18n/catalog/commands.txt, add the help text command.slow-cpu and the description fault.slow-cpu,
//     and in lab.txt the menu entry offer.slow-cpu.
//
// The command's syntax, validation and completion, cloning, the state hash, the label in the UI, the narration, the
// fault menu, the kind of chaos, and the fuzzer's scenario and repair all follow from the Type.
// "go test ./cluster/fault" reports any step that is missing.
//
// Finally, regenerate the command reference and the recorded random runs, which now include the fault:
//
//	go test ./lessons/i18n ./cluster/command ./cluster/fuzz -rewrite
package fault
