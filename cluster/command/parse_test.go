package command

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/cockroachdb/datadriven"
	"pgregory.net/rapid"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/locale"
	"etcdscope/cluster/opcode"
	"etcdscope/lessons/i18n"
)

// TestParse prints the canonical text and the nonzero fields of each parsed line.
func TestParse(t *testing.T) {
	datadriven.Walk(t, "testdata/parse", func(t *testing.T, path string) {
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			nodes, leader := 5, 2
			d.MaybeScanArgs(t, "nodes", &nodes)
			d.MaybeScanArgs(t, "leader", &leader)
			tag := "en"
			d.MaybeScanArgs(t, "lang", &tag)
			lang, _ := locale.Parse(tag)
			var b strings.Builder
			for _, line := range strings.Split(d.Input, "\n") {
				call, err := Parse(line, nodes, uint64(leader))
				b.WriteString(describe(lang, call, err) + "\n")
			}
			return b.String()
		})
	})
}

func describe(l i18n.Lang, c *Call, err error) string {
	switch {
	case err != nil:
		return i18n.Error(l, err)
	case c == nil:
		return "(nothing)"
	case c.Command == nil:
		return fmt.Sprintf("%s  action=%d n=%d for=%d name=%q", c.Text, c.Action, c.N, c.Duration, c.Name)
	}
	w := c.Command
	head := []string{fmt.Sprintf("Kind=%v", w.Kind)}
	switch {
	case w.ClientAction != nil:
		if len(w.ClientAction.Endpoints) > 0 {
			head = append(head, fmt.Sprintf("Members=%v", w.ClientAction.Endpoints))
		}
		return c.Text + "  " + braced(head) + braced(requestFields(w.ClientAction))
	case c.Spec.Group == "clients": // client actions are printed in their own braces
		return c.Text + "  " + braced(head) + braced(list(reflect.ValueOf(w.Action).Elem()))
	}
	return c.Text + "  " + braced(append(head, list(reflect.ValueOf(w.Action).Elem())...))
}

func braced(fields []string) string { return "{" + strings.Join(fields, " ") + "}" }

// goldenFields lists request fields in the order used by the golden files. FIELD=LABEL prints a field under another
// name.
var goldenFields = strings.Fields(`Key End Value PatternLen=Piece Via Client Tag Rev Limit Serializable PrevKV
	Target=SortBy Order MinMod MaxCreate IgnoreValue LeaseName=Lease Name=Lease LockTag=Lock TTL Keys Once RequireLeader
	Physical AtCurrent=Now File User Password WriteOut`)

// requestFields lists the nonzero fields of a client request. For auth, membership and transaction requests the
// canonical text is sufficient, so only their key range is listed.
func requestFields(a *control.ClientAction) (out []string) {
	body, t := a.Body, api.TraitsOf(a.Body)
	if t.Kind == opcode.ClientAuth || t.Mode == api.ConfChange || t.KVOp.Txn != nil {
		body = &api.Watch{Key: t.Key, End: t.End}
	}
	all := append(list(reflect.ValueOf(body).Elem()), list(reflect.ValueOf(&a.Caller).Elem())...)
	for _, name := range goldenFields {
		name, old, _ := strings.Cut(name, "=")
		for _, f := range all {
			if value, ok := strings.CutPrefix(f, name+"="); ok {
				out = append(out, cmp.Or(old, name)+"="+value)
			}
		}
	}
	return out
}

// list formats the nonzero exported fields of a struct, including those of embedded structs.
func list(r reflect.Value) (out []string) {
	for i := range r.NumField() {
		f, name := r.Field(i), r.Type().Field(i).Name
		if !r.Type().Field(i).IsExported() {
			continue
		}
		if r.Type().Field(i).Anonymous || name == "Options" {
			out = append(out, list(f)...)
		} else if bytes, ok := f.Interface().([]byte); ok && bytes != nil {
			out = append(out, fmt.Sprintf("%s=%q", name, bytes))
		} else if f.Kind() != reflect.Pointer && !f.IsZero() { // pointers are covered by the canonical text
			out = append(out, fmt.Sprintf("%s=%v", name, f.Interface()))
		}
	}
	return out
}

// TestExamples parses the example of every command under its name and each alias.
func TestExamples(t *testing.T) {
	for _, s := range Specs() {
		call, err := Parse(s.Example, 5, 1)
		if err != nil {
			t.Errorf("%s: %v", s.Name, err)
			continue
		}
		if call.Spec != s {
			t.Errorf("the example of %s, %q, is a %s", s.Name, s.Example, call.Spec.Name)
		}
		roundTrip(t, s.Example, 5, 1)
		for _, alias := range s.Aliases {
			other, err := Parse(alias+strings.TrimPrefix(s.Example, s.Name), 5, 1)
			if err != nil || other.Text != call.Text {
				t.Errorf("%s: got %v, %v", alias, other, err)
			}
		}
		if !strings.HasPrefix(s.Usage, s.Name) || s.Group == "" {
			t.Errorf("%s: incomplete: %+v", s.Name, s)
		}
	}
}

type failer interface {
	Helper()
	Fatalf(format string, args ...any)
}

// roundTrip checks that the canonical text of line parses to the same call regardless of cluster size and leader. If
// line does not parse, it checks that the error has a position and a hint.
func roundTrip(t failer, line string, nodes int, leader uint64) {
	t.Helper()
	first, err := Parse(line, nodes, leader)
	if err != nil {
		checkError(t, line, err)
		return
	}
	if first == nil {
		return
	}
	second, err := Parse(first.Text, config.MaxNodes, 0)
	if err != nil {
		t.Fatalf("%q became %q, which fails: %v", line, first.Text, err)
	}
	if a, b := inspect(first), inspect(second); a != b {
		t.Fatalf("%q became %q, which means something else:\n%s\n%s", line, first.Text, a, b)
	}
	if first.Command != nil && Text(first.Command) != first.Text {
		t.Fatalf("Text gives %q for %q", Text(first.Command), first.Text)
	}
}

func checkError(t failer, line string, err error) {
	t.Helper()
	var e *errdefs.CommandError
	if !errors.As(err, &e) {
		t.Fatalf("%q: not a CommandError: %v", line, err)
	}
	if e.Column < 1 || len(line) <= shellwords.MaxLineLen && e.Column > utf8.RuneCountInString(line)+1 {
		t.Fatalf("%q: column out of range in %v", line, e)
	}
	for _, l := range []i18n.Lang{i18n.English, i18n.Chinese} {
		if text := i18n.Error(l, err); strings.HasSuffix(text, ": ") || !strings.ContainsAny(text, ":：") {
			t.Fatalf("%q: %q has no hint", line, text)
		}
	}
}

// inspect formats a call, following pointers.
func inspect(c *Call) string {
	copied := *c
	copied.Spec, copied.Until = nil, nil
	out, err := json.Marshal(&copied)
	if err != nil {
		panic(err)
	}
	end := "none"
	if c.Command != nil && c.Command.ClientAction != nil && api.TraitsOf(c.Command.ClientAction.Body).End != nil {
		end = fmt.Sprintf("%q", api.TraitsOf(c.Command.ClientAction.Body).End)
	}
	until := ""
	if c.Until != nil {
		until = c.Until.Source
	}
	return fmt.Sprintf("%s %s end %s until %q", c.Spec.Name, out, end, until)
}

// fragments are tokens from which random lines are built. They are chosen so that many lines are valid.
var fragments = []string{
	"n1", "n2", "n5", "n9", "leader", "all", "any", "n1->n2", "any->n3", "->", "n1,n2", "/", "|", ",", "#7", "@12",
	"1", "0", "40", "40ticks", "200ms", "1.5s", "2min", "25%", "append", "heartbeat", "MsgApp", "until", "max",
	"size(leaders()) == 1", "term(n1) > 2", "up(all)", "x", "y", "job/", `"a b"`, "'-'", `\x00`, `"\xff\xfe"`,
	`""`, `"via"`,
	"via", "by", "tag", "c2", "w", "--via", "--by=c3", "--tag", "--prefix", "--from-key", "--rev", "--rev=3",
	"--limit=2",
	"--keys-only", "--count-only", "--consistency", "s", "l", "--serializable", "--prev-kv", "--prev-kv=false",
	"--", "-5", "名字", "# c",
}

func TestRoundTrip(t *testing.T) {
	commands := names(specs)
	rapid.Check(t, func(t *rapid.T) {
		words := []string{rapid.SampledFrom(commands).Draw(t, "command")}
		words = append(words, rapid.SliceOfN(rapid.SampledFrom(fragments), 0, 6).Draw(t, "words")...)
		nodes := rapid.IntRange(1, config.MaxNodes).Draw(t, "nodes")
		roundTrip(t, strings.Join(words, " "), nodes, uint64(rapid.IntRange(0, nodes).Draw(t, "leader")))
	})
}

// TestRoundTripOfBytes checks that keys and values with arbitrary bytes survive quoting.
func TestRoundTripOfBytes(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		key := rapid.SliceOfN(rapid.Byte(), 1, 40).Draw(t, "key")
		value := rapid.OneOf(rapid.SliceOfN(rapid.Byte(), 0, 40), rapid.Map(rapid.String(),
			func(s string) []byte { return []byte(s) })).Draw(t, "value")
		var line strings.Builder
		line.WriteString("put ")
		for _, c := range key {
			fmt.Fprintf(&line, `\x%02x`, c)
		}
		line.WriteString(" " + shellwords.Quote(string(value)))
		call, err := Parse(line.String(), 3, 0)
		if err != nil {
			t.Fatalf("%s: %v", line.String(), err)
		}
		if put := call.Command.ClientAction.Body.(*api.Put); string(put.Key) != string(key) ||
			string(put.Value) != string(value) {
			t.Fatalf("%s: got %q %q", line.String(), put.Key, put.Value)
		}
		roundTrip(t, line.String(), 3, 0)
		roundTrip(t, "get "+shellwords.Quote(string(key))+" "+shellwords.Quote(string(value)), 3, 0)
		roundTrip(t, "get --prefix "+shellwords.Quote(string(value)), 3, 0)
	})
}

// FuzzParse checks that the parser never panics, that errors have a position and a hint, and that calls round-trip
// through their canonical text.
func FuzzParse(f *testing.F) {
	for _, s := range specs {
		f.Add(s.Example, 5, uint64(1))
	}
	for _, line := range []string{
		"", "#", `put "`, `put \`, `put \x4`, "run 99999999999999s", "drop #",
		"run until", "cut ->",
		"partition //", "get --rev=-1 x", "run until \x80", "timer all 99999999999999999999",
		"run until max(1,2) == 2 max 2s",
	} {
		f.Add(line, 3, uint64(0))
	}
	f.Fuzz(func(t *testing.T, line string, nodes int, leader uint64) {
		nodes = 1 + (nodes%config.MaxNodes+config.MaxNodes)%config.MaxNodes
		roundTrip(t, line, nodes, leader%uint64(nodes+1))
	})
}
