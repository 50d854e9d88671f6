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
)

// player is a story that is played.
type player struct {
	*harness
	rejected []Rejection
	metric   metric
}

// Play plays a story without some rules and says what came of it. Beside commands a story may say "times N [every
// DURATION] COMMAND", "until NAME [MEMBER]": until such an event, by that member, and "count NAME": from here on.
func (s *RuleScenario) Play(dir string, off ...string) (end *Outcome, err error) {
	r := Run{Config: s.Config}
	r.Config.Off = slices.Concat(r.Config.Off, off)
	p := &player{}
	if p.harness, err = r.newHarness(session.Options{Dir: dir, Window: -1}); err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, p.harness.cleanup()) }()
	for _, line := range s.Lines {
		if err := p.exec(line); err != nil {
			return nil, fmt.Errorf("%s: %s: %w", s.Rule, line, err)
		}
	}
	return p.outcome(), nil
}

func (p *player) exec(line string) error {
	line = repeatedValue.ReplaceAllStringFunc(line, expandValue)
	var times int
	if n, _ := fmt.Sscanf(line, "times %d ", &times); n == 1 {
		return p.repeat(times, strings.Join(strings.Fields(line)[2:], " "))
	}
	if words := strings.Fields(line); len(words) > 1 && words[0] == "until" {
		return p.until(words[1], append(words, "")[2])
	}
	if name, ok := strings.CutPrefix(line, "count "); ok {
		return p.startMetric(name)
	}
	call, err := p.runLine(line)
	if err != nil && call != nil {
		p.rejected = append(p.rejected, Rejection{line, err})
		return nil
	}
	return err
}

// repeat tells a line several times, with a pause behind each if it begins with "every DURATION".
func (p *player) repeat(times int, line string) error {
	pause := ""
	if rest, ok := strings.CutPrefix(line, "every "); ok {
		pause, line, _ = strings.Cut(rest, " ")
	}
	for range times {
		if err := p.exec(line); err != nil {
			return err
		}
		if pause != "" {
			if err := p.exec("run " + pause); err != nil {
				return err
			}
		}
	}
	return nil
}

// repeatedValue is a value that would fill pages, such as v*2000.
var repeatedValue = regexp.MustCompile(`\b[a-z]\*[0-9]+\b`)

// expandValue writes such a value out.
func expandValue(word string) string {
	n, _ := strconv.Atoi(word[2:]) // TestRules plays them all
	return strings.Repeat(word[:1], n)
}

// until lets a minute pass at most.
func (p *player) until(name, by string) error {
	for end := p.Now() + 60*clock.Second; p.Now() < end; {
		if _, err := p.RunTo(end, 1); err != nil {
			return err
		}
		e := p.Event(p.Pos())
		if slices.Contains(e.Names(nil), name) && (by == "" || memberName(int(e.Member)) == by) {
			return nil
		}
	}
	return errors.New("it does not happen in a minute")
}
