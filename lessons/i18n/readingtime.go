package i18n

import (
	"time"
	"unicode"
)

// Assumed reading speeds, in English words and Chinese characters per second, and the minimum time to read any text.
const (
	wordsPerSecond = 3.0
	hanPerSecond   = 6.0
	minReadingTime = 1800 * time.Millisecond
)

// ReadingTime estimates how long it takes to read text.
func ReadingTime(text string) time.Duration {
	words, han, inside := 0, 0, false
	for _, r := range text {
		switch {
		case unicode.Is(unicode.Han, r):
			han++
			inside = false
		case r == ' ':
			inside = false
		case !inside:
			words++
			inside = true
		}
	}
	seconds := float64(words)/wordsPerSecond + float64(han)/hanPerSecond
	return max(minReadingTime, time.Duration(seconds*float64(time.Second)))
}
