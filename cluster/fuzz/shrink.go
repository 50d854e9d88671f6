package fuzz

import (
	"slices"
	"strconv"
	"strings"
)

// Minimize returns the smallest failure with the same name as f that it can derive from the original run. It calls
// check for each candidate, and treats a candidate for which check returns an error as passing.
func (f *Failure) Minimize(original Run, check func(*Run) (*Result, error)) Failure {
	smallest := *f
	original.Lines = original.Lines[:f.LinesExecuted]
	original.Shrink(func(candidate *Run) bool {
		result, err := check(candidate)
		if err != nil {
			return false
		}
		i := slices.IndexFunc(result.Failures, func(other Failure) bool { return other.Name == f.Name })
		if i >= 0 {
			smallest = result.Failures[i]
		}
		return i >= 0
	})
	smallest.OriginalNodes = f.OriginalNodes
	return smallest
}

// Shrink returns the smallest run that it can find for which fails returns true. It removes lines by delta debugging,
// simplifies the rest and reduces the cluster size. The function fails must be deterministic.
func (r *Run) Shrink(fails func(*Run) bool) Run {
	s := &shrinker{*r, fails}
	for before := -1; before != s.size(); {
		before = s.size()
		s.removeLines()
		s.simplifyLines()
		s.removeMembers()
	}
	return s.Run
}

type shrinker struct {
	Run
	fails func(*Run) bool
}

// size returns a measure of the run's complexity. Shrinking ends when a round leaves it unchanged.
func (s *shrinker) size() (n int) {
	for _, line := range s.Lines {
		n += 100 + len(line)
	}
	return n + s.Config.Nodes
}

// try adopts lines if the run still fails with them, and reports whether it did.
func (s *shrinker) try(lines []string) bool {
	candidate := Run{s.Config, lines}
	if !s.fails(&candidate) {
		return false
	}
	s.Run = candidate
	return true
}

// removeLines tries removing chunks of lines, halving the chunk size in each pass.
func (s *shrinker) removeLines() {
	for n := (len(s.Lines) + 1) / 2; n > 0; n /= 2 {
		for at := len(s.Lines) - n; at > -n; at -= n {
			from := max(at, 0)
			if to := min(at+n, len(s.Lines)); from < to {
				s.try(slices.Delete(slices.Clone(s.Lines), from, to))
			}
		}
	}
}

// simplifyLines tries the simplifications of each line.
func (s *shrinker) simplifyLines() {
	for at := range s.Lines {
		for i := 0; i < len(simplifications(s.Lines[at])); {
			lines := slices.Clone(s.Lines)
			lines[at] = simplifications(lines[at])[i]
			if !s.try(lines) {
				i++
			}
		}
	}
}

// removeMembers reduces the cluster size for as long as the run still fails.
func (s *shrinker) removeMembers() {
	for s.Config.Nodes > 1 {
		candidate := s.Run
		candidate.Config.Nodes--
		if !s.fails(&candidate) {
			return
		}
		s.Run = candidate
	}
}

// simplifications returns variants of line that lack an option, an argument or a member, or have a rounder duration.
// The most aggressive come first.
func simplifications(line string) (out []string) {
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
		out = append(out, roundDurations(words[1])...)
	}
	return out
}

// roundDurations returns "run" commands with shorter or rounder durations than text, shortest first.
func roundDurations(text string) (out []string) {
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
