package session

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"etcdscope/cluster/budget/budgettest"
	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/scopetest/effort"
)

// bombs returns the scripts that ask for gigabytes: the cheapest few, or all of them, or also random variants.
func bombs() []string {
	all := budgettest.Scripts()
	for i := range effort.Pick(0, 0, 8) {
		all = append(all, budgettest.Mutate(all[i], effort.Seed()+uint64(i)))
	}
	return all[:effort.Pick(2, 5, len(all))]
}

// recordedBombs returns saved sessions for the current engine that ask for gigabytes.
func recordedBombs() (files []string) {
	for _, script := range bombs() {
		var commands strings.Builder
		for line := range strings.Lines(script) {
			if !strings.HasPrefix(line, "run ") && !strings.HasPrefix(line, "goto ") {
				commands.WriteString(line)
			}
		}
		files = append(files, recorded(commands.String()))
	}
	many := strings.Repeat("0,", effort.Pick(1<<15, 1<<22, 1<<24))
	return append(files,
		recorded(valSizeBomb),
		recorded("scene logs n1="+strings.ReplaceAll(many, "0", "1")+"1"),
		recorded("call Range "+strings.ReplaceAll(many, "0,", "a ")),
		reseal(head+`{"command":{"sizes":[`+many+"0]}}\n{}"),
	)
}

// valSizeBomb is the command of a share code of 186 characters that once allocated 4 GB.
var valSizeBomb = "txn then " + strings.Repeat("put k v --val-size 10485760; ", 399) + "put k v --val-size 10485760"

// roomy allows enough events for the bombs to take effect.
var roomy = limits{commands: allowed.commands, events: 400_000}

// FuzzCodeMemory checks that no share code exceeds the memory budget. The input is the text inside the code, with the
// checksums repaired, because mutating a code itself almost never yields a valid one.
func FuzzCodeMemory(f *testing.F) {
	fuzzRecording(f, func(text string, o Options) (*Session, error) { return open(pack(text), o, roomy) })
}

// FuzzSessionMemory checks that no saved session exceeds the memory budget.
func FuzzSessionMemory(f *testing.F) {
	fuzzRecording(f, func(text string, o Options) (*Session, error) { return load("f", text, o, roomy) })
}

func fuzzRecording(f *testing.F, read func(string, Options) (*Session, error)) {
	for _, text := range recordedBombs() {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		budgettest.Within(t, func() {
			s, err := read(reseal(text), Options{Dir: t.TempDir()})
			if err == nil {
				err = s.Close()
			}
			if errors.Is(err, errdefs.InternalError) {
				t.Fatal(err)
			}
		})
	})
}

// FuzzScriptMemory checks that no script exceeds the memory budget, even if it goes on after errors.
func FuzzScriptMemory(f *testing.F) {
	for _, script := range bombs() {
		f.Add(script)
	}
	f.Fuzz(func(t *testing.T, script string) {
		budgettest.Within(t, func() {
			events := roomy.events
			s := begin(t, config.Config{Seed: 1, Nodes: 3}, Options{
				Files: NewFiles(t.TempDir(), t.TempDir()),
				CheckCancel: func() error {
					if events == 0 {
						return errors.New("enough events")
					}
					events--
					return nil
				},
			})
			for line := range strings.SplitSeq(script, "\n") {
				if _, err := s.Exec(line); errors.Is(err, errdefs.InternalError) {
					t.Fatal(err)
				}
			}
		})
	})
}

// TestBombsAreRefused checks that the codes are refused for their size, and not as outdated or malformed.
func TestBombsAreRefused(t *testing.T) {
	const put = "put k v --val-size 10485760"
	for commands, want := range map[string]errdefs.Reason{
		valSizeBomb:                   errdefs.TooLong,
		"txn then " + put:             errdefs.TooLong,
		strings.Repeat(put+"\n", 400): errdefs.OutOfMemory,
	} {
		code := pack(recorded(commands))
		if _, err := OpenShareCode(code, Options{Dir: t.TempDir()}); !errors.Is(err, want) {
			t.Errorf("%.40s: %v, want %s", commands, err, want)
		}
	}
}

// TestHistoryGivenUp writes more than the history may hold, on several branches.
func TestHistoryGivenUp(t *testing.T) {
	const limit = 4 << 20
	s := begin(t, config.Localhost(3, 1), Options{HistoryBytes: limit})
	give(t, s, "run 3s", "put first 1", "mark early", "run 1ms", "fork other")
	for i := range 30 {
		give(t, s, fmt.Sprintf("put k%d v --val-size 40000", i), "run 1ms")
		if kept := s.retainedBytes(); kept > limit {
			t.Fatalf("%d bytes are retained after put %d", kept, i)
		}
	}
	end := now(s)
	if err := errors.Join(s.Seek(s.Oldest()), s.Seek(s.End())); err != nil || now(s) != end || s.Oldest() == 0 {
		t.Errorf("the way from event %d through the retained history: %v", s.Oldest(), err)
	}
	if _, err := s.Exec("goto early"); !errors.Is(err, errdefs.MarkTrimmed) {
		t.Errorf("goto early: %v", err)
	}
	l, err := Load("saved", strings.NewReader(saved(t, s)), Options{Dir: t.TempDir(), HistoryBytes: limit})
	if err != nil {
		t.Fatal(err)
	}
	if closing(t, l); now(l) != end {
		t.Error("the saved run ends differently")
	}
	for range 10 { // more than a file can hold
		give(t, s, "put k v --val-size 10000000", "run 1ms")
	}
	_, shareErr := s.ShareCode()
	for _, err := range []error{s.Save(new(strings.Builder)), shareErr} {
		if !errors.Is(err, errdefs.HistoryGivenUp) {
			t.Errorf("saving or sharing: %v", err)
		}
	}
	if err := s.Undo(); !errors.Is(err, errdefs.HistoryTrimmed) {
		t.Errorf("undo: %v", err)
	}
}

// TestLoadTrimsBranches loads a file whose first branch alone fills the history.
func TestLoadTrimsBranches(t *testing.T) {
	s := begin(t, config.Localhost(1, 1), Options{})
	give(t, s, "run 3s", "mark early", "fork side", "put a 1", "run 1ms", "switch A")
	for range 10 {
		give(t, s, "put k v --val-size 100000", "run 1ms")
	}
	l, err := Load("saved", strings.NewReader(saved(t, s)), Options{Dir: t.TempDir(), HistoryBytes: 1 << 20})
	if err != nil {
		t.Fatal(err)
	}
	closing(t, l)
	for _, line := range []string{"switch side", "goto early"} {
		if _, err := l.Exec(line); !errors.Is(err, errdefs.MarkTrimmed) || now(l) != now(s) {
			t.Errorf("%s: %v", line, err)
		}
	}
}

// TestLargeWritesSurviveFaults makes members snapshot and purge by size while one lags, and then cuts the power.
func TestLargeWritesSurviveFaults(t *testing.T) {
	for _, fault := range effort.Sample([][2]string{{"crash n3", "restart n3"}, {"pause n3", "resume n3"}}, 2) {
		s := begin(t, config.Config{Seed: 1, Nodes: 3, Profile: config.ProfileEtcd}, Options{})
		give(t, s, "run 3s", fault[0], "run 3s")
		puts := effort.Pick(20, 40, 50)
		for i := range puts {
			give(t, s, fmt.Sprintf("put k %d --val-size 1000000 --via n1", i), "run 20ms")
		}
		for _, m := range s.View().Members[:2] {
			written := int64(0)
			for _, f := range m.Disk.Files {
				written += f.Written
			}
			if entries := m.Raft.Last - m.Raft.First; written > 17<<20 || entries > 18 {
				t.Errorf("%s: n%d keeps %d bytes of WAL and %d entries", fault[0], m.ID, written, entries)
			}
		}
		give(t, s, fault[1], "run 3s", "poweroff all", "restart all", "run 5s")
		for _, m := range s.View().Members {
			if !m.Up || m.Store.Revision != int64(1+puts) {
				t.Errorf("%s: n%d has not recovered all writes: %s", fault[0], m.ID, m.DownReason)
			}
		}
		if found := s.Violations(); len(found) > 0 {
			t.Errorf("%s: %+v", fault[0], found)
		}
	}
}
