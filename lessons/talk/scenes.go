package talk

import (
	"embed"
	"fmt"
	"strings"
)

//go:embed scenes/order scenes/*.txt
var scenesFS embed.FS

// Scenes returns the built-in talks in course order.
func Scenes() []*Talk {
	order, err := scenesFS.ReadFile("scenes/order")
	must(err)
	var out []*Talk
	for _, name := range strings.Fields(string(order)) {
		t, _ := Find(name)
		out = append(out, t)
	}
	return out
}

// Find returns the built-in talk with the given name, such as "split-vote".
func Find(name string) (*Talk, bool) {
	name = strings.TrimSuffix(strings.ToLower(name), ".txt") + ".txt"
	text, err := scenesFS.ReadFile("scenes/" + name)
	if err != nil {
		return nil, false
	}
	t, err := Read(name, string(text))
	must(err)
	return t, true
}

// must panics on an error in the embedded files, which the tests rule out.
func must(err error) {
	if err != nil {
		panic(fmt.Sprintf("talk: %v", err))
	}
}
