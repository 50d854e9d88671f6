package i18n

import (
	"strconv"
	"strings"
)

// Demo returns a demo as plain text for pasting into a forum or chat: the question, the numbered steps, the answer, and
// the command that plays it.
func Demo(l Lang, question string, story []string, answer, command string) string {
	var b strings.Builder
	b.WriteString(question + "\n\n")
	for i, line := range story {
		b.WriteString(strconv.Itoa(i+1) + ". " + line + "\n")
	}
	b.WriteString("\n" + answer + "\n\n" + Text("demo.see").In(l, "command", command) + "\n")
	return b.String()
}

// DemoList returns the footer of the list of demos.
func DemoList(l Lang) string { return Text("demo.list")[l] }
