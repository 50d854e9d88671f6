// Package fault describes injected faults, their repair, and the other changes that commands make to a simulation.
package fault
