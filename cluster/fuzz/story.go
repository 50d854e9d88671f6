package fuzz

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
)

// telling is a story that is played.
type telling struct {
	*harness
	refused  []string
	counting counting
}

// Play plays a story without some rules and says what came of it. Beside commands a story may say "times N [every
// DURATION] COMMAND", "until NAME [MEMBER]": until such an event, by that member, and "count NAME": from here on.
func (s *Story) Play(dir string, off ...string) (end *Ending, err error) {
	r := Run{Config: s.Config}
	r.Config.Off = slices.Concat(r.Config.Off, off)
	w := &telling{}
	if w.harness, err = r.begin(session.Options{Dir: dir, Window: -1}); err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, w.harness.end()) }()
	for _, line := range s.Lines {
		if err := w.tell(line); err != nil {
			return nil, fmt.Errorf("%s: %s: %w", s.Rule, line, err)
		}
	}
	return w.ending(), nil
}

func (w *telling) tell(line string) error {
	line = long.ReplaceAllStringFunc(line, spell)
	var times int
	if n, _ := fmt.Sscanf(line, "times %d ", &times); n == 1 {
		return w.again(times, strings.Join(strings.Fields(line)[2:], " "))
	}
	if words := strings.Fields(line); len(words) > 1 && words[0] == "until" {
		return w.until(words[1], append(words, "")[2])
	}
	if name, ok := strings.CutPrefix(line, "count "); ok {
		return w.count(name)
	}
	call, err := w.line(line)
	if err != nil && call != nil {
		w.refused = append(w.refused, line+": "+i18n.Error(i18n.English, err))
		return nil
	}
	return err
}

// again tells a line several times, with a pause behind each if it begins with "every DURATION".
func (w *telling) again(times int, line string) error {
	pause := ""
	if rest, ok := strings.CutPrefix(line, "every "); ok {
		pause, line, _ = strings.Cut(rest, " ")
	}
	for range times {
		if err := w.tell(line); err != nil {
			return err
		}
		if pause != "" {
			if err := w.tell("run " + pause); err != nil {
				return err
			}
		}
	}
	return nil
}

// long is a value that would fill pages, such as v*2000.
var long = regexp.MustCompile(`\b[a-z]\*[0-9]+\b`)

// spell writes such a value out.
func spell(word string) string {
	n, _ := strconv.Atoi(word[2:]) // TestRules plays them all
	return strings.Repeat(word[:1], n)
}

// until lets a minute pass at most.
func (w *telling) until(name, by string) error {
	for end := w.Now() + 60*clock.Second; w.Now() < end; {
		if _, err := w.RunTo(end, 1); err != nil {
			return err
		}
		e := w.Event(w.Pos())
		if slices.Contains(e.Names(nil), name) && (by == "" || member(int(e.Member)) == by) {
			return nil
		}
	}
	return errors.New("it does not happen in a minute")
}
