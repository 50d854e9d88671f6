package i18n

import (
	"testing"

	"etcdscope/cluster/control"
	"etcdscope/cluster/event"
	"etcdscope/cluster/fault"
	"etcdscope/raft"
)

func TestEventDescribesInjectedFault(t *testing.T) {
	e := event.Event{
		Kind: event.UserCommand, Payload: &control.Command{Text: "slow-disk n2 5ms"},
		Changes: []fault.Change{{Kind: fault.Injected, Type: fault.SlowDisk, Members: []raft.ID{2}, Arg: 5000}},
	}
	if got, want := Event(English, &e), "command: slow-disk n2 5ms; each fsync on n2 takes 5ms"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
