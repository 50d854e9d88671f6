package i18n

import (
	"embed"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"strings"

	"etcdscope/cluster/locale"
)

//go:embed catalog/*.txt
var files embed.FS

// messages is the catalog that is embedded in the program.
var messages = mustLoad(files)

// catalog is a set of localized messages. catalog/README.md describes the file format.
type catalog struct {
	byKey   map[string]String
	keys    []string // in file order
	partial []string // keys of the entries that have fewer lines than there are languages
}

// mustLoad parses catalog/*.txt. It panics on a syntax error, which is a bug because the files are embedded.
func mustLoad(files fs.FS) *catalog {
	const capacity = 5000 // avoids rehashing at startup
	c := &catalog{byKey: make(map[string]String, capacity), keys: make([]string, 0, capacity)}
	names, err := fs.Glob(files, "catalog/*.txt")
	if err != nil {
		panic(err)
	}
	buffer := make([]byte, 8<<10)
	for _, name := range names {
		text, err := readFile(files, name, buffer)
		if err == nil {
			err = c.parse(path.Base(name), text)
		}
		if err != nil {
			panic(err)
		}
	}
	return c
}

// readFile returns a file as a string. It copies the data once, where fs.ReadFile and a conversion would copy it twice.
func readFile(files fs.FS, name string, buffer []byte) (string, error) {
	file, err := files.Open(name)
	if err != nil {
		return "", err
	}
	var text strings.Builder
	if info, err := file.Stat(); err == nil {
		text.Grow(int(info.Size()))
	}
	_, err = io.CopyBuffer(&text, file, buffer)
	return text.String(), errors.Join(err, file.Close())
}

// parse adds the entries of one file. An entry is an unindented line with the key and the English text, followed by one
// indented line for each other language. Languages without a line get the English text.
func (c *catalog) parse(name, text string) error {
	for n := 1; text != ""; n++ {
		var line string
		line, text, _ = strings.Cut(text, "\n")
		switch {
		case line == "" || line[0] == '#':
			continue
		case line[0] == ' ':
			return fmt.Errorf("%s:%d: translation without a key, or more lines than languages", name, n)
		}
		key, english, _ := strings.Cut(line, " ")
		if _, exists := c.byKey[key]; exists {
			return fmt.Errorf("%s:%d: duplicate key %s", name, n, key)
		}
		message, l := locale.Untranslated(unquote(english)), English+1
		for ; l < locale.NumLangs && strings.HasPrefix(text, " "); l++ {
			line, text, _ = strings.Cut(text, "\n")
			message[l], n = unquote(line), n+1
		}
		if l < locale.NumLangs {
			c.partial = append(c.partial, key)
		}
		c.byKey[key], c.keys = message, append(c.keys, key)
	}
	return nil
}

// unquote decodes a text of the catalog: quotes preserve leading and trailing spaces, and ¶ is a newline.
func unquote(s string) string {
	s = strings.Trim(s, " ")
	if len(s) > 1 && s[0] == '"' && s[len(s)-1] == '"' {
		s = s[1 : len(s)-1]
	}
	return strings.ReplaceAll(s, "¶", "\n")
}

// Text returns the message with the given key, or an empty String if there is none; a test checks that every key in the
// source exists. Actions in the message are shown as keys to press. Text allocates only if the message names an action.
func Text(key string) String { return expandActions(messages.byKey[key], ".sign", "do.press") }

// Typed is like Text, but shows actions as the commands to type in plain mode.
func Typed(key string) String { return expandActions(messages.byKey[key], ".word", "do.type") }

// expandActions turns "{Press} {do:heal}" into "Press 0" or "Type heal". The name of an action is the message
// "key.ACTION"+suffix, and verbKey is the key of the verb.
func expandActions(s String, suffix, verbKey string) String {
	if !strings.Contains(s[English], "{do:") {
		return s
	}
	verb := messages.byKey[verbKey]
	for l := range s {
		text := strings.ReplaceAll(s[l], "{Press}", verb[l])
		text = strings.ReplaceAll(text, "{press}", strings.ToLower(verb[l]))
		for {
			before, after, found := strings.Cut(text, "{do:")
			if !found {
				break
			}
			action, after, _ := strings.Cut(after, "}")
			text = before + messages.byKey["key."+action+suffix][l] + after
		}
		s[l] = text
	}
	return s
}

// Texts returns the messages whose keys match a pattern such as "rule.*", indexed by the part that the star matches.
func Texts(pattern string) map[string]String {
	found := map[string]String{}
	for _, name := range Keys(pattern) {
		found[name] = Text(strings.Replace(pattern, "*", name, 1))
	}
	return found
}

// Keys returns the part that the star matches for every key that matches pattern, in file order.
func Keys(pattern string) (names []string) {
	prefix, suffix, _ := strings.Cut(pattern, "*")
	for _, key := range messages.keys {
		if name, ok := strings.CutPrefix(key, prefix); ok {
			if name, ok = strings.CutSuffix(name, suffix); ok {
				names = append(names, name)
			}
		}
	}
	return names
}

// enum is an enumeration whose String method returns part of a catalog key.
type enum interface {
	~uint8
	fmt.Stringer
}

// EnumTexts returns one message for each value of an enumeration, from 0 to count-1. The key of a message is pattern
// with the star replaced by the value's name. Values without a message get an empty String.
func EnumTexts[K enum](pattern string, count K) []String {
	prefix, suffix, _ := strings.Cut(pattern, "*")
	found := make([]String, count)
	for value := range count {
		found[value] = Text(prefix + value.String() + suffix)
	}
	return found
}
