package session

import (
	"bytes"
	"errors"
	"fmt"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"etcdscope/cluster/api"
	"etcdscope/cluster/attachment"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/cluster/control"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/opcode"
	"etcdscope/mvcc"
)

// forked returns a session with three branches, marks, and a command whose text does not parse.
func forked(t testing.TB) *Session {
	t.Helper()
	s := begin(t, config.Config{
		Seed: 9, Nodes: 3, Off: []string{"prevote"}, Timing: config.Timing{Fsync: 7 * clock.Millisecond},
	}, Options{})
	run := func(line string) {
		t.Helper()
		if _, err := s.Exec(line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	run("run 500ms")
	run("put x 1")
	run("run 100ms")
	run("mark before")
	odd := control.Command{Kind: opcode.ClientPut, Text: "typed by nobody"}
	odd.ClientAction = &control.ClientAction{Body: &api.Put{PutOp: mvcc.PutOp{Key: []byte("\x00\xff\n"), Value: []byte{}}}}
	if err := s.Do(odd); err != nil {
		t.Fatal(err)
	}
	run("crash n2")
	run("run 300ms")
	run("goto before")
	run("delay n1->n3 4")
	run("run 200ms")
	run("fork what-if")
	run("poweroff n1")
	run("step 20")
	run("restart n1")
	run("run 600ms")
	run("back 40")
	return s
}

func codeOf(t testing.TB, s *Session) string {
	t.Helper()
	code, err := s.ShareCode()
	if err != nil {
		t.Fatal(err)
	}
	return code
}

func saved(t testing.TB, s *Session) string {
	t.Helper()
	var b bytes.Buffer
	if err := s.Save(&b); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// TestSaveAndLoad compares all branches, marks and hashes with the original.
func TestSaveAndLoad(t *testing.T) {
	s := forked(t)
	if !s.Unsaved() {
		t.Error("commands were given, but nothing is unsaved")
	}
	text := saved(t, s)
	if s.Unsaved() {
		t.Error("still unsaved after Save")
	}
	l, err := Load("test.session", strings.NewReader(text), Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	closing(t, l)
	if now(l) != now(s) || l.Pos() != s.Pos() {
		t.Errorf("loaded at event %d %x, saved at event %d %x", l.Pos(), now(l), s.Pos(), now(s))
	}
	if got := saved(t, l); got != text {
		t.Errorf("saved again:\n%s\nwant\n%s", got, text)
	}
	for _, b := range s.Branches() {
		for _, x := range []*Session{s, l} {
			if err := x.Switch(b.Name); err != nil {
				t.Fatal(err)
			}
			seek(t, x, x.End())
		}
		if now(l) != now(s) {
			t.Errorf("branch %s ends with %x, want %x", b.Name, now(l), now(s))
		}
		if a, b := fmt.Sprint(s.Marks()), fmt.Sprint(l.Marks()); a != b {
			t.Errorf("marks %s, want %s", b, a)
		}
	}
	if a, b := fmt.Sprint(s.Branches()), fmt.Sprint(l.Branches()); a != b {
		t.Errorf("branches %s, want %s", b, a)
	}
}

// TestSavedBeforeMemberJoins checks that saved commands that refer to "all" or the other members keep their original
// meaning.
func TestSavedBeforeMemberJoins(t *testing.T) {
	s := begin(t, config.Config{Nodes: 3}, Options{})
	for _, line := range []string{
		"run 1s", "partition n1", "run 100ms", "heal", "slow-disk all 20ms", "endpoint status", "align", "member add",
		"run 1s", "partition n4,n1 / n2", "defrag all", "run 100ms", "heal", "restart all",
	} {
		if _, err := s.Exec(line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	l, err := Load("f", strings.NewReader(saved(t, s)), Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	closing(t, l)
	if now(l) != now(s) {
		t.Errorf("loaded %x, saved %x", now(l), now(s))
	}
}

// TestShareCode opens codes for positions on several branches, including one with line breaks.
func TestShareCode(t *testing.T) {
	s := forked(t)
	for _, b := range s.Branches() {
		if err := s.Switch(b.Name); err != nil {
			t.Fatal(err)
		}
		code := codeOf(t, s)
		if strings.ContainsAny(code, "\n ") || len(code) > 600 {
			t.Errorf("a code of %d characters: %s", len(code), code)
		}
		o, err := OpenShareCode(" "+code[:20]+"\n  "+code[20:]+"\n", Options{Dir: t.TempDir()})
		if err != nil {
			t.Fatal(err)
		}
		closing(t, o)
		if now(o) != now(s) || o.Pos() != s.Pos() || len(o.Branches()) != 1 {
			t.Errorf("branch %s: opened at event %d %x, want event %d %x", b.Name, o.Pos(), now(o), s.Pos(), now(s))
		}
	}
}

// TestBadCodes checks the error message for each kind of corruption.
func TestBadCodes(t *testing.T) {
	code := codeOf(t, forked(t))
	for _, c := range []struct{ name, code, want string }{
		{"empty", "", `want one that starts with "` + sharePrefix},
		{"older", "es1-" + code[len(sharePrefix):], "is from another version"},
		{"foreign", "hello", `want one that starts with "` + sharePrefix},
		{"newer", "es999-" + code[len(sharePrefix):], "is from another version"},
		{"cut off", code[:len(code)-9], "the share code is truncated"},
		{"cut off in a group", code[:len(code)-(len(code)-len(sharePrefix))%4-3], "the share code is truncated"},
		{"only the prefix", sharePrefix, "the share code is truncated"},
		{"a link that is cut off", "https://example.org/#" + code[:len(code)-9], "the share code is truncated"},
		{"two codes", code + "AAAA", "followed by extra text"},
		{"one character", code[:40] + swap(code[40]) + code[41:], "the share code is corrupted"},
		{"a star", code[:40] + "*" + code[41:], "the share code is corrupted"},
	} {
		s, err := OpenShareCode(c.code, Options{Dir: t.TempDir()})
		if err == nil {
			t.Errorf("%s: opened", c.name)
			closing(t, s)
		} else if !strings.Contains(errorText(err), c.want) {
			t.Errorf("%s: %v, want something like %q", c.name, err, c.want)
		}
	}
}

// TestACodeIsNoFile checks that IsShareCode distinguishes share codes from file names.
func TestACodeIsNoFile(t *testing.T) {
	for text, want := range map[string]bool{
		"es2-AAAA_b-9": true, "es1-AAAA": true, " es2-AAAA\r\nBBBB\n": true,
		"https://example.org/a/#es8-AAAA": true, "https://example.org/#demo=x": false,

		"": false, "es2-ana.es": false, "es2-/ana": false, "homework.es": false, "escape": false, "put x 1\nes2-A": false,
	} {
		if IsShareCode(text) != want {
			t.Errorf("IsShareCode(%q) is not %t", text, want)
		}
	}
}

func swap(b byte) string {
	if b == 'A' {
		return "B"
	}
	return "A"
}

// reseal updates the checksum of a modified text.
func reseal(text string) string {
	body := strings.TrimSuffix(text, "\n")
	body = body[:strings.LastIndexByte(body, '\n')+1]
	return body + fmt.Sprintf("{\"sum\":%q}\n", sumOf(body))
}

// TestBadFiles checks that errors give the file name, the line and what was expected.
func TestBadFiles(t *testing.T) {
	good := saved(t, forked(t))
	for _, c := range []struct{ old, new, want string }{
		{`"version":2`, `"version":3`, "f:1: saved by another version"},
		{`{"format":"etcdscope session"`, `{"format":"hello"`, "f:1: not a saved session"},
		{`{"format"`, "etcdscope session 1\n{\"format\"", "f:1: saved by another version"},
		{`"engine":"` + EngineVersion, `"engine":"0`, "f:1: saved by another version"},
		{`"config"`, `"colour":"red","config"`, `f:1: there is no field "colour"`},
		{`"nodes":3`, `"nodes":77`, "f:1: config: a cluster cannot have 77 members: want 1 to 9"},
		{`"nodes":3`, `"nodes":"3"`, "the file is inconsistent: config.nodes: want a whole number that fits, not string"},
		{`"prevote"`, `"prevot"`, `f:1: config: there is no rule "prevot": did you mean "prevote"?`},
		{`"fsync":7000`, `"fsync":9000000000000000000`, "f:1: the file is inconsistent: config: want times"},
		{`"fsync":7000`, `"fsync":-1`, `f:1: config: fsync: invalid number "-1": want a number of at least 1`},
		{`"nodes":3`, `"node":3`, `f:1: there is no field "node": did you mean "nodes"?`},
		{"put x 1", "putt x 1", `f:3: there is no command "putt" at column 1: did you mean "put"?`},
		{"put x 1", "run 5s", "is not a cluster command"},
		{"put x 1", "put x 2", "f:2: event"},
		{`"text":"put x 1"`, `"text":"put x 1","colour":"red"`, `f:3: there is no field "colour"`},
		{`"text":"put x 1"}}`, `"text":"put x 1"}} {}`, "f:3: the file is inconsistent: unexpected data after"},
		{`"timeUs":`, `"timeUs":9`, "f:3: "},
		{`"from":"A"`, `"from":"Z"`, `there is no branch "Z"`},
		{`"branch":"what-if"`, `"branch":"whatif"`, `there is no branch "whatif": did you mean "what-if"?`},
		{`"kind":"user"`, `"kind":"uses"`, `there is no value "uses": did you mean "user"?`},
		{`"name":"before"`, `"name":"\u001b[2J"`, "want a letter"},
		{`{"branch"`, `["branch"`, "want one object of JSON"},
		{`{"present"`, `{"future"`, `there is no field "future"`},
		{`"name":"B"`, `"name":"A"`, "there is one already"},
		{`{"event":`, `{"event":9`, "want an event"},
		{`{"event":`, `{"event":-`, "event: want a whole number that fits"},
		{`"hash":"`, `"hash":"x`, "is not a hash"},
	} {
		text := strings.Replace(good, c.old, c.new, 1)
		s, err := Load("f", strings.NewReader(reseal(text)), Options{Dir: t.TempDir()})
		if err == nil {
			closing(t, s)
			t.Errorf("%q instead of %q: loaded", c.new, c.old)
		} else if text := errorText(err); !strings.Contains(text, c.want) || !strings.HasPrefix(text, "f:") {
			t.Errorf("%q instead of %q: %v; want something like %q", c.new, c.old, text, c.want)
		}
	}
	changed := strings.Replace(good, "put x 1", "put x 2", 1)
	for _, text := range []string{"", good[:len(good)/2], good[:len(good)-2], changed} {
		if _, err := parseSave("f", text, allowed); err == nil || !strings.HasPrefix(err.Error(), "f:") {
			t.Errorf("a damaged file of %d bytes: %v", len(text), err)
		}
	}
}

// TestManyMistakes checks that a file with a million errors yields a short message.
func TestManyMistakes(t *testing.T) {
	var names strings.Builder
	for i := range 200_000 {
		fmt.Fprintf(&names, `"r%d",`, i)
	}
	long := strings.Repeat("x", 1_000_000)
	for _, config := range []string{`"off":[` + names.String() + `"noop"]`, `"off":["` + long + `"]`, `"` + long + `":1`} {
		text := strings.Replace(head, `"seed":1`, config, 1)
		_, err := parseSave("f", reseal(text+"{}"), allowed)
		if err == nil || len(err.Error()) > 5000 {
			t.Errorf("an error of %d bytes", len(fmt.Sprint(err)))
		}
	}
}

// TestForeignEditor loads a file with different line endings.
func TestForeignEditor(t *testing.T) {
	good := saved(t, forked(t))
	s, err := Load(
		"f",
		strings.NewReader(byteOrderMark+strings.ReplaceAll(good, "\n", "\r\n")),
		Options{Dir: t.TempDir()},
	)
	if err != nil {
		t.Fatal(err)
	}
	closing(t, s)
	if got := saved(t, s); got != good {
		t.Errorf("saved again:\n%s\nwant\n%s", got, good)
	}
}

// head is the header line of a saved session with a small configuration.
const head = `{"format":"etcdscope session","version":2,"engine":"` + EngineVersion + `","config":{"seed":1}}` + "\n"

// TestLimits checks that oversized recordings are rejected before anything runs.
func TestLimits(t *testing.T) {
	var many strings.Builder
	for i := range 20 {
		fmt.Fprintf(&many, `{"command":{"event":%d,"timeUs":0,"text":"heal"}}`+"\n", i+1)
	}
	const root = `{"branch":{"name":"A","end":900}}` + "\n"
	present := `{"present":{"branch":"A","event":0,"hash":"0"}}` + "\n"
	for _, x := range [][2]string{
		{`{"branch":{"name":"A","end":1001}}` + "\n" + present, "is inconsistent: 1001 events to play: want at most 1000"},
		{`{"branch":{"name":"A","end":18446744073709551615}}` + "\n" + present, "is inconsistent: 1001 events to play"},
		{root + `{"branch":{"name":"B","from":"A","end":900}}` + "\n" + present, "is inconsistent: 1800 events"},
		{root + many.String() + present, "f:13: the file is inconsistent: more than 10 commands"},
		{root + strings.Repeat(`{"note":"long"}`+"\n", maxText/16) + present, "f:1: f is larger than"},
		{root, "want a line with the current position"},
		{present, "f:2: the file is inconsistent: want a branch first"},
		{root + "{}\n", "f:3: the file is inconsistent: want a branch, command"},
		{root + present + root, "f:4: the file is inconsistent: want only the checksum after the current position"},
	} {
		text, want := reseal(head+x[0]+"{}"), x[1]
		if _, err := parseSave("f", text, limits{commands: 10, events: 1000}); err == nil ||
			!strings.Contains(errorText(err), want) {
			t.Errorf("%v; want something like %q", err, want)
		}
	}
}

// TestDecompressionBomb opens a code of a few kB that contains 90 files of 64 MiB. Files must be decompressed lazily,
// so it fails on the first, which is not a database.
func TestDecompressionBomb(t *testing.T) {
	const files = 90
	var text strings.Builder
	fmt.Fprintf(&text, "%s"+`{"branch":{"name":"A","end":%d}}`+"\n", head, files)
	zeros := attachment.Content(make([]byte, attachment.MaxSize)).Encode()
	for i := range files {
		const line = `{"command":{"event":%d,"timeUs":0,"text":"snapshot restore a.db","snapshot":%q}}` + "\n"
		fmt.Fprintf(&text, line, i+1, zeros)
	}
	text.WriteString(`{"present":{"branch":"A","event":0,"hash":"0"}}` + "\n{}")
	code := pack(reseal(text.String()))
	if len(code) > maxCode {
		t.Fatalf("the code has %d characters, and is rejected as too long", len(code))
	}
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	_, err := OpenShareCode(code, Options{Dir: t.TempDir()})
	if err == nil || !strings.Contains(err.Error(), "share code:3: ") {
		t.Errorf("%v; want the line of the first file", err)
	}
	runtime.ReadMemStats(&after)
	if took := after.TotalAlloc - before.TotalAlloc; took > 16*attachment.MaxSize {
		t.Errorf("%d MiB were taken before the code was rejected", took>>20)
	}
}

// TestFiles tests the save and load commands.
func TestFiles(t *testing.T) {
	s := forked(t)
	want := now(s)
	name := filepath.Join(t.TempDir(), "my session")
	for _, line := range []string{"save '" + name + "'", "seed 3", "load '" + name + "'"} {
		if _, err := s.Exec(line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	if now(s) != want {
		t.Errorf("%x after saving and loading, want %x", now(s), want)
	}
	if _, err := s.Exec("load " + filepath.Join(t.TempDir(), "missing")); err == nil {
		t.Error("a file that is not there was loaded")
	}
	if now(s) != want {
		t.Error("a load that failed changed the session")
	}
}

// small keeps fuzzing fast.
var small = limits{commands: 100, events: 2000}

// FuzzLoad loads arbitrary files, and well-formed files with arbitrary commands. The seeds in testdata omit the header,
// so that they survive a change of EngineVersion.
func FuzzLoad(f *testing.F) {
	f.Add(saved(f, forked(f)))
	dir := f.TempDir()
	f.Fuzz(func(t *testing.T, text string) {
		for _, x := range []string{text, reseal(text), reseal(head + text), recorded(text)} {
			s, err := load("f", x, Options{Dir: dir}, small)
			if err == nil {
				err = s.Close()
			}
			if err != nil &&
				(!strings.HasPrefix(err.Error(), "f:") || errors.Is(err, errdefs.InternalError)) {
				t.Fatal(err)
			}
		}
	})
}

// recorded returns a file with the given commands, 100 events apart.
func recorded(commands string) string {
	text, at := "", 0
	for line := range strings.Lines(commands) {
		at += 100
		text += fmt.Sprintf(`{"command":{"event":%d,"timeUs":0,"text":%q}}`+"\n", at, strings.TrimRight(line, "\n"))
	}
	at += 100
	return reseal(head + fmt.Sprintf(`{"branch":{"name":"A","end":%d}}`+"\n", at) + text +
		fmt.Sprintf(`{"present":{"branch":"A","event":%d,"hash":"0"}}`+"\n{}", at))
}

func FuzzOpen(f *testing.F) {
	f.Add(codeOf(f, forked(f)))
	f.Add(sharePrefix + "AAAA")
	f.Add(forked(f).flat())
	dir := f.TempDir()
	f.Fuzz(func(t *testing.T, text string) {
		for _, code := range []string{text, pack(text)} {
			if s, err := open(code, Options{Dir: dir}, small); err == nil {
				if err := s.Close(); err != nil {
					t.Fatal(err)
				}
			}
		}
	})
}
