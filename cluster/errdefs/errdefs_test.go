package errdefs

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

func TestError(t *testing.T) {
	for want, err := range map[string]*CommandError{
		`member n2 is down`: {Reason: MemberDown, Member: 2},
		`column 1: unknown command "crsh" (did you mean "crash"?)`: AtColumn(1,
			UnknownName(Command, "crsh", []string{"crash"})),
		`line 3, column 7: invalid argument "\x1b{n}"`: {
			Reason: InvalidArgument, Text: "\x1b{n}", Line: 3, Column: 7,
		},
		`cannot listen on ":2379": "address in use"`: {
			Reason: PortInUse, Text: ":2379", Detail: "address in use",
		},
	} {
		if got := err.Error(); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestEveryReasonHasAMessage(t *testing.T) {
	source, err := os.ReadFile("reasons.go")
	if err != nil {
		t.Fatal(err)
	}
	declared := regexp.MustCompile(`(\w+) +Reason = "(.+)"`).FindAllStringSubmatch(string(source), -1)
	if len(declared) != len(messages) {
		t.Errorf("found %d reasons and %d messages", len(declared), len(messages))
	}
	for _, match := range declared {
		e := &CommandError{Reason: Reason(match[2])}
		if messages[e.Reason] == "" || strings.Contains(e.Error(), "{") {
			t.Errorf("%s has no message in messages.go, or an unknown placeholder: %v", match[1], e)
		}
	}
}
