package i18n

import (
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"etcdscope/cluster/locale"
)

func TestParse(t *testing.T) {
	c := &catalog{byKey: map[string]String{}}
	err := c.parse("a.txt", "# a comment\na.b  One\n     一\n\na.c \" two¶\"\na.d Three \n")
	if err != nil || !slices.Equal(c.keys, []string{"a.b", "a.c", "a.d"}) {
		t.Fatalf("keys = %q, error = %v", c.keys, err)
	}
	for key, want := range map[string][]string{
		"a.b": {"One", "一"}, "a.c": {" two\n", " two\n"}, "a.d": {"Three", "Three"},
	} {
		if got := c.byKey[key]; !slices.Equal(got[:2], want) {
			t.Errorf("%s = %q, want %q", key, got, want)
		}
	}
	if !slices.Contains(c.partial, "a.d") {
		t.Errorf("partial = %q, want it to contain the untranslated a.d", c.partial)
	}
}

func TestParseErrors(t *testing.T) {
	for text, want := range map[string]string{
		"a.e Two\na.b One": "b.txt:2: duplicate key a.b",
		"\n  二":            "b.txt:2: translation without a key",
		"a.f One" + strings.Repeat("\n  一", int(locale.NumLangs)): "more lines than languages",
	} {
		c := &catalog{byKey: map[string]String{"a.b": {}}}
		if err := c.parse("b.txt", text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("parse(%q) = %v, want %s", text, err, want)
		}
	}
}

func TestMustLoadPanicsOnSyntaxError(t *testing.T) {
	defer func() {
		if err, ok := recover().(error); !ok || !strings.HasPrefix(err.Error(), "x.txt:1: ") {
			t.Errorf("recovered %v, want an error at x.txt:1", err)
		}
	}()
	mustLoad(fstest.MapFS{"catalog/x.txt": {Data: []byte(" 一")}})
}

func TestLookupDoesNotAllocate(t *testing.T) {
	var text string
	if n := testing.AllocsPerRun(10, func() { text = Text("word.full-stop").In(Chinese) }); n != 0 || text != "。" {
		t.Errorf("lookup returned %q with %v allocations", text, n)
	}
}

// placeholder matches an argument of a message.
var placeholder = regexp.MustCompile(`\{[A-Za-z]+\}`)

// keyPrefix returns the part of a key before its first dot.
func keyPrefix(key string) string {
	prefix, _, _ := strings.Cut(key, ".")
	return prefix
}

// TestEveryMessageIsTranslated requires a line for every language, except in entries that contain no lower-case words
// and in entries that hold key names, commands, cross-references or the table headers of generated pages.
func TestEveryMessageIsTranslated(t *testing.T) {
	neutral := regexp.MustCompile(`^key\..*\.(sign|word)$|^glossary-.*\.see$|^page\.`)
	word := regexp.MustCompile(`\b[a-z]{2}`)
	for _, key := range messages.partial {
		if !neutral.MatchString(key) && word.MatchString(placeholder.ReplaceAllString(Text(key)[English], "")) {
			t.Errorf("%s lacks a translation; if the text is the same in every language, repeat it", key)
		}
	}
	for key, s := range messages.byKey {
		if slices.Contains(s[:], "") && !s.Empty() && !strings.HasPrefix(key, "glossary-") {
			t.Errorf("%s is empty in some languages only, where In would fall back to another", key)
		}
	}
}

// TestTranslationsUseKnownArguments checks that a translation uses only arguments that some English message with the
// same key prefix uses.
func TestTranslationsUseKnownArguments(t *testing.T) {
	known := map[string]bool{}
	for key, s := range messages.byKey {
		for _, name := range placeholder.FindAllString(s[English], -1) {
			known[keyPrefix(key)+strings.ToLower(name)] = true
		}
	}
	for key, s := range messages.byKey {
		for _, name := range placeholder.FindAllString(strings.Join(s[:], " "), -1) {
			if !known[keyPrefix(key)+strings.ToLower(name)] {
				t.Errorf("%s: %s appears only in a translation", key, name)
			}
		}
	}
}

// TestActionsExist checks that all translations name the same actions, that each action has a key, and that it has a
// command if plain mode tells the user to type it.
func TestActionsExist(t *testing.T) {
	actions := regexp.MustCompile(`\{do:([a-z-]+)\}`)
	for key, s := range messages.byKey {
		named := actions.FindAllStringSubmatch(s[English], -1)
		for l := range locale.NumLangs {
			if !reflect.DeepEqual(named, actions.FindAllStringSubmatch(s[l], -1)) {
				t.Errorf("%s names different actions in %v", key, l)
			}
		}
		for _, action := range named {
			if Text("key." + action[1] + ".sign").Empty() {
				t.Errorf("%s: action %s has no key", key, action[1])
			}
			if strings.Contains(strings.ToLower(s[English]), "{press}") && Text("key."+action[1]+".word").Empty() {
				t.Errorf("%s: action %s has no command", key, action[1])
			}
		}
	}
}

// BenchmarkLoad measures what every start of the program spends on the catalog.
func BenchmarkLoad(b *testing.B) {
	for b.Loop() {
		mustLoad(files)
	}
}
