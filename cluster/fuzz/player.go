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

// player executes a RuleScenario.
type player struct {
	*harness
	rejected []Rejection
	metric   metric
}

// Play executes the scenario with the given rules disabled. Besides ordinary commands, a scenario may contain:
//
//	times N [every DURATION] COMMAND   repeat a command
//	until NAME [MEMBER]                run until an event with that name, optionally by that member
//	count NAME                         start measuring a metric
func (s *RuleScenario) Play(dir string, off ...string) (end *Outcome, err error) {
	r := Run{Config: s.Config}
	r.Config.Off = slices.Concat(r.Config.Off, off)
	p := &player{}
	if p.harness, err = r.newHarness(session.Options{Dir: dir, Window: -1}); err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, p.harness.cleanup()) }()
	if err := p.execAll(s); err != nil {
		return nil, err
	}
	return p.outcome(), nil
}

func (p *player) execAll(s *RuleScenario) error {
	for _, line := range s.Lines {
		if err := p.exec(line); err != nil {
			return fmt.Errorf("%s: %s: %w", s.Rule, line, err)
		}
	}
	return nil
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

// repeat executes a line several times. If it starts with "every DURATION", that time passes after each repetition.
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

// repeatedValue matches the shorthand for a long value, such as v*2000.
var repeatedValue = regexp.MustCompile(`\b[a-z]\*[0-9]+\b`)

// expandValue expands a match of repeatedValue.
func expandValue(word string) string {
	n, _ := strconv.Atoi(word[2:]) // a malformed scenario would fail TestRules
	return strings.Repeat(word[:1], n)
}

// until runs until the named event occurs, for at most a minute of virtual time.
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
	return errors.New("the event did not occur within a minute")
}
