package i18n

import (
	"fmt"
	"strconv"
	"strings"

	"etcdscope/cluster/locale"
)

// FormatAll substitutes args, which are alternating names and values, into every translation of s. A value that is a
// String, an error or a []string is localized; any other is formatted with fmt.Sprint.
func FormatAll(s String, args ...any) String {
	return locale.Build(func(l Lang) string {
		texts := make([]string, len(args))
		for i, arg := range args {
			switch arg := arg.(type) {
			case String:
				texts[i] = arg.In(l)
			case error:
				texts[i] = Error(l, arg)
			case []string:
				texts[i] = List(l, arg)
			default:
				texts[i] = fmt.Sprint(arg)
			}
		}
		return locale.Format(s[l], texts...)
	})
}

// Literal returns a String that shows an identifier, such as a keyword, untranslated in every language. It is meant to
// be inserted after a word of a message.
func Literal(name string) String {
	return locale.Build(func(l Lang) string { return l.Pad() + name })
}

// ASCII replaces the Chinese name of the Chinese language with its English name, for terminals that show only ASCII.
func ASCII(text string) string {
	name := Text("language.chinese")
	return strings.ReplaceAll(text, name[Chinese], name[English])
}

// Number formats n in decimal, for use as an argument of a message.
func Number[N ~int | ~int64 | ~uint32 | ~uint64](n N) string { return strconv.FormatInt(int64(n), 10) }

// List joins texts with the list separator of l: "x=1, x=2".
func List(l Lang, texts []string) string { return strings.Join(texts, Text("word.list-comma")[l]) }
