// Package suggest finds the closest match for a misspelled word.
//
// It provides the "did you mean" hints in errors about commands, lessons, flags and themes.
package suggest

import (
	"strings"
	"unicode/utf8"
)

// Word returns the candidate closest to word, ignoring case, or "" if none is close. A candidate is close if word is a
// prefix of it, or if their edit distance is small relative to the length of word.
func Word(word string, candidates []string) string {
	word = strings.ToLower(word)
	best, bestCost := "", allowedEdits(word)+1
	for _, c := range candidates {
		cost := distance(word, strings.ToLower(c))
		if len(word) >= 2 && strings.HasPrefix(strings.ToLower(c), word) {
			cost = min(cost, 1)
		}
		if cost < bestCost {
			best, bestCost = c, cost
		}
	}
	return best
}

func allowedEdits(word string) int {
	switch n := utf8.RuneCountInString(word); {
	case n > 40:
		return 0
	case n >= 8:
		return 3
	case n >= 5:
		return 2
	case n >= 2:
		return 1
	}
	return 0
}

// distance returns the edit distance between a and b, counting insertions, deletions, substitutions and transpositions.
// It returns 4 if their lengths differ by more than 3.
func distance(a, b string) int {
	x, y := []rune(a), []rune(b)
	if abs(len(x)-len(y)) > 3 {
		return 4
	}
	before, prev, row := make([]int, len(y)+1), make([]int, len(y)+1), make([]int, len(y)+1)
	for j := range prev {
		prev[j] = j
	}
	for i := 1; i <= len(x); i++ {
		row[0] = i
		for j := 1; j <= len(y); j++ {
			cost := 1
			if x[i-1] == y[j-1] {
				cost = 0
			}
			row[j] = min(prev[j]+1, row[j-1]+1, prev[j-1]+cost)
			if i > 1 && j > 1 && x[i-1] == y[j-2] && x[i-2] == y[j-1] {
				row[j] = min(row[j], before[j-2]+1)
			}
		}
		before, prev, row = prev, row, before
	}
	return prev[len(y)]
}

func abs(n int) int {
	if n < 0 {
		return -n
	}
	return n
}
