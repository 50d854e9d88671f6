package interop

import (
	"cmp"
	"context"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"testing"
)

var rewrite = flag.Bool("rewrite", false, "write into testdata/transcripts what etcdctl prints against real etcd")

const noDowngrade = "there are no cluster versions: of a downgrade only validate exists"

// notAsEtcd lists the commands whose output is expected to differ.
var notAsEtcd = map[string]string{
	"etcdctl downgrade cancel":       noDowngrade,
	"etcdctl downgrade enable 3.6.0": noDowngrade,
}

// TestTranscripts runs each transcript with the real etcdctl against both etcd and the simulator. Both must produce the
// recorded output, except for IDs, sizes and times (mask_test.go).
func TestTranscripts(t *testing.T) {
	if signal.Ignored(os.Interrupt) { // as in a background job; etcdctl would inherit this
		signal.Notify(make(chan os.Signal, 1), os.Interrupt)
	}
	for name, size := range map[string]int{"one": 1, "three": 3, "users": 1} {
		path := filepath.Join("testdata", "transcripts", name+".txt")
		t.Run(name+"/etcd", func(t *testing.T) {
			if *rewrite {
				writeTranscript(t, path, play(t, readTranscript(t, path), startReal, size))
			}
			checkTranscript(t, readTranscript(t, path), startReal, size, nil)
		})
		t.Run(name+"/ours", func(t *testing.T) { checkTranscript(t, readTranscript(t, path), startOurs, size, notAsEtcd) })
	}
}

// typed is a command of a transcript, with its preceding comments and its output.
type typed struct{ comments, line, output string }

func readTranscript(t *testing.T, path string) (all []typed) {
	data, err := os.ReadFile(path)
	check(t, err)
	comments := ""
	for line := range strings.Lines(string(data)) {
		switch {
		case strings.HasPrefix(line, "# "):
			comments += line
		case strings.HasPrefix(line, "$ "):
			all, comments = append(all, typed{comments: comments, line: strings.TrimSpace(line[2:])}), ""
		default:
			all[len(all)-1].output += line
		}
	}
	return all
}

func writeTranscript(t *testing.T, path string, all []typed) {
	var text strings.Builder
	for _, c := range all {
		fmt.Fprintf(&text, "%s$ %s\n%s", c.comments, c.line, c.output)
	}
	check(t, os.WriteFile(path, []byte(text.String()), 0o600))
}

// checkTranscript makes up to three attempts, because a busy machine causes timeouts and extra elections.
func checkTranscript(t *testing.T, want []typed, start starter, size int, exceptions map[string]string) {
	for try := 1; ; try++ {
		var wrong []string
		for i, got := range play(t, want, start, size) {
			switch excepted := exceptions[got.line] != ""; {
			case excepted && got == want[i]:
				wrong = append(wrong, fmt.Sprintf("$ %s\nprints what etcd does: take it out of the exceptions\n", got.line))
			case !excepted && got != want[i]:
				wrong = append(wrong, fmt.Sprintf("$ %s\n%s--- and not\n%s", got.line, got.output, want[i].output))
			}
		}
		if len(wrong) == 0 {
			return
		}
		report := fmt.Sprintf("try %d: %d commands differ\n", try, len(wrong)) + strings.Join(wrong[:min(len(wrong), 20)], "")
		if try == 3 {
			t.Fatal(report)
		}
		t.Log(report)
	}
}

// play runs the commands against a new cluster. It stops early if a wait times out.
func play(t *testing.T, commands []typed, start starter, size int) (played []typed) {
	sh := newShell(t, start, size)
	defer sh.close()
	ctx, cancel := context.WithTimeout(t.Context(), 3*lineTimeout)
	defer cancel()
	err := sh.awaitMembers()
	for _, c := range commands {
		if err == nil {
			c.output, err = sh.do(c.line)
		}
		if err = cmp.Or(err, ctx.Err()); err != nil {
			c.output += fmt.Sprintf("[%v]\n", err)
		}
		if played = append(played, c); err != nil {
			break
		}
	}
	for i := range played { // all IDs are known now
		played[i].output = sh.mask(played[i].output)
	}
	return played
}
