package locale

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// Format substitutes args, which are alternating names and values, into a template:
//
//   - {name} is the value of name. A placeholder without an argument is left as it is.
//   - {Client} is the value of client with its first letter in upper case.
//   - {n|copy|copies} is "copy" if the value of n is 1, and "copies" otherwise.
//
// Values in Chinese text may end with a space that separates them from the next word. Format drops that space at the
// end of the template and before full-width punctuation.
func Format(template string, args ...string) string { return substitute(template, true, args) }

// FormatExact is like Format, but never drops a space from a value. Use it for user input.
func FormatExact(template string, args ...string) string { return substitute(template, false, args) }

func substitute(template string, trim bool, args []string) string {
	template = selectPlurals(template, args)
	var b strings.Builder
	size := len(template)
	for _, text := range args {
		size += len(text)
	}
	b.Grow(size) // views format messages on every frame
	for {
		before, placeholder, ok := strings.Cut(template, "{")
		b.WriteString(before)
		if !ok {
			return b.String()
		}
		name, after, _ := strings.Cut(placeholder, "}")
		text := lookup(name, args)
		if trim && (after == "" || strings.ContainsAny(after[:min(len(after), len("，"))], "，：；（")) {
			text = strings.TrimSuffix(text, " ")
		}
		b.WriteString(text)
		template = after
	}
}

// lookup returns the value of the named argument.
func lookup(name string, args []string) string {
	for i := 0; i+1 < len(args); i += 2 {
		switch {
		case args[i] == name:
			return args[i+1]
		case name == "Client" && args[i] == "client":
			first, size := utf8.DecodeRuneInString(args[i+1])
			return string(unicode.ToUpper(first)) + args[i+1][size:]
		}
	}
	return "{" + name + "}"
}

// selectPlurals resolves every {n|singular|plural} in template.
func selectPlurals(template string, args []string) string {
	before, after, found := strings.Cut(template, "|")
	if !found {
		return template
	}
	open := strings.LastIndexByte(before, '{')
	if open < 0 || strings.Contains(before[open:], "}") { // this "|" is not inside a placeholder
		return before + "|" + selectPlurals(after, args)
	}
	singular, after, _ := strings.Cut(after, "|")
	form, after, _ := strings.Cut(after, "}")
	if lookup(before[open+1:], args) == "1" {
		form = singular
	}
	return before[:open] + form + selectPlurals(after, args)
}
