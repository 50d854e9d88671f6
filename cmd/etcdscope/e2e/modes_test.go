//go:build linux || darwin

package e2e_test

import (
	"regexp"
	"strconv"
	"strings"
)

// DECSET numbers of the terminal modes that a program must restore.
const (
	cursorShown    = "25"
	altScreen      = "1049"
	mouseMotion    = "1002"
	mouseSGR       = "1006"
	bracketedPaste = "2004"
)

var modeChange = regexp.MustCompile(`\x1b\[\?([\d;]+)([hl])`)

// mode reports whether a mode is set after the output raw, given the mode's initial value.
func mode(raw, number string, initial bool) bool {
	on := initial
	for _, change := range modeChange.FindAllStringSubmatch(raw, -1) {
		for n := range strings.SplitSeq(change[1], ";") {
			if n == number {
				on = change[2] == "h"
			}
		}
	}
	return on
}

// restored fails the test unless all terminal modes have been restored.
func (s *screen) restored() {
	s.t.Helper()
	raw := s.output()
	if !strings.Contains(raw, "\x1b[?"+altScreen+"h") {
		s.fail("the program never entered the alternate screen")
	}
	for _, number := range []string{altScreen, mouseMotion, mouseSGR, bracketedPaste} {
		if mode(raw, number, false) {
			s.fail("mode %s is still on", number)
		}
	}
	if !mode(raw, cursorShown, true) {
		s.fail("the cursor is still hidden")
	}
}

var sgr = regexp.MustCompile(`\x1b\[([\d;:]*)m`)

// firstColor returns the first SGR sequence that sets a color, or "".
func firstColor(raw string) string {
	for _, style := range sgr.FindAllStringSubmatch(raw, -1) {
		for part := range strings.FieldsFuncSeq(style[1], func(r rune) bool { return r == ';' || r == ':' }) {
			n, err := strconv.Atoi(part)
			if err != nil || n >= 30 && n <= 49 || n == 58 || n >= 90 && n <= 107 {
				return style[0]
			}
		}
	}
	return ""
}
