package frame

import "strings"

// WrapOutput fits lines of output into width cells. A box-drawn table that is too wide is split by columns into several
// tables, each of which repeats the first column. Other lines are wrapped.
func WrapOutput(lines []string, width int) []string {
	if len(lines) == 0 || width < 2 || !strings.HasPrefix(lines[0], "┌") {
		return Wrap(strings.Join(lines, "\n"), width)
	}
	var ends []int // rune index of each column's right border
	for i, r := range []rune(lines[0]) {
		if r == '┬' || r == '┐' {
			ends = append(ends, i)
		}
	}
	var out []string
	for from := 1; from < len(ends) || from == 1; {
		to := from
		for to < len(ends) && (to == from || ends[0]+ends[to]-ends[from-1] < width) {
			to++
		}
		for _, line := range lines {
			r := []rune(line)
			if len(r) <= ends[len(ends)-1] { // text after the table
				out = append(out, Wrap(line, width)...)
				continue
			}
			part := string(r[:ends[0]]) + string(r[ends[min(from, len(ends))-1]:ends[min(to, len(ends))-1]])
			out = append(out, part+string(r[ends[len(ends)-1]:]))
		}
		from = to
	}
	return out
}
