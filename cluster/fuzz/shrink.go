package fuzz

import (
	"slices"
	"strconv"
	"strings"
)

// Shrink returns the shortest story found that still fails: fewer lines first (delta debugging), then simpler ones.
// fails must be a pure function of the run.
func (r *Run) Shrink(fails func(*Run) bool) Run {
	s := &shrinking{*r, fails}
	for before := -1; before != s.size(); {
		before = s.size()
		s.lines()
		s.words()
		s.members()
	}
	return s.Run
}

type shrinking struct {
	Run
	fails func(*Run) bool
}

// size is what gets smaller with every success.
func (s *shrinking) size() (n int) {
	for _, line := range s.Lines {
		n += 100 + len(line)
	}
	return n + s.Config.Nodes
}

// try takes a simpler run if it still fails.
func (s *shrinking) try(lines []string) bool {
	less := Run{s.Config, lines}
	if !s.fails(&less) {
		return false
	}
	s.Run = less
	return true
}

// lines leaves out as many lines at once as it can.
func (s *shrinking) lines() {
	for n := (len(s.Lines) + 1) / 2; n > 0; n /= 2 {
		for at := len(s.Lines) - n; at > -n; at -= n {
			from := max(at, 0)
			if to := min(at+n, len(s.Lines)); from < to {
				s.try(slices.Delete(slices.Clone(s.Lines), from, to))
			}
		}
	}
}

// words makes each line simpler: without a word or an option, with fewer members, with a round number.
func (s *shrinking) words() {
	for at := range s.Lines {
		for i := 0; i < len(simpler(s.Lines[at])); {
			lines := slices.Clone(s.Lines)
			lines[at] = simpler(lines[at])[i]
			if !s.try(lines) {
				i++
			}
		}
	}
}

// members leaves out members of the cluster.
func (s *shrinking) members() {
	for s.Config.Nodes > 1 {
		less := s.Run
		less.Config.Nodes--
		if !s.fails(&less) {
			return
		}
		s.Run = less
	}
}

// simpler lists lines that say less, the boldest first.
func simpler(line string) (out []string) {
	words := strings.Fields(line)
	for n := 2; n > 0; n-- {
		for at := len(words) - n; at > 0; at-- {
			if n == 1 || strings.HasPrefix(words[at], "--") {
				out = append(out, strings.Join(slices.Delete(slices.Clone(words), at, at+n), " "))
			}
		}
	}
	for at, w := range words {
		for i, part := range strings.Split(w, ",") {
			if rest := slices.Delete(strings.Split(w, ","), i, i+1); len(rest) > 0 && part != "" {
				next := slices.Clone(words)
				next[at] = strings.Join(rest, ",")
				out = append(out, strings.Join(next, " "))
			}
		}
	}
	if len(words) == 2 && words[0] == "run" {
		out = append(out, rounder(words[1])...)
	}
	return out
}

// rounder lists shorter and rounder ways to say a duration, the shortest first.
func rounder(text string) (out []string) {
	digits := strings.TrimRight(text, "ums")
	n, err := strconv.Atoi(digits)
	if err != nil {
		return nil
	}
	unit := text[len(digits):]
	for ten := 1; ten <= n; ten *= 10 {
		for _, m := range []int{ten, 2 * ten, 5 * ten} {
			if m < n || n > 2*ten && m < 2*n && len(strings.TrimRight(digits, "0")) > 1 {
				out = append(out, "run "+strconv.Itoa(m)+unit)
			}
		}
	}
	return out
}
