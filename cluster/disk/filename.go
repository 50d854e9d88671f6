package disk

import "strings"

// ShortName strips the leading zeros from the name of a WAL segment or snapshot file, as in 1-5.wal. Other names are
// returned unchanged.
func ShortName(name string) string {
	const digits = 16
	if len(name) <= 2*digits+1 || name[digits] != '-' {
		return name
	}
	return trimZeros(name[:digits]) + "-" + trimZeros(name[digits+1:2*digits+1]) + name[2*digits+1:]
}

// trimZeros removes leading zeros, keeping at least one digit.
func trimZeros(n string) string {
	if n = strings.TrimLeft(n, "0"); n == "" {
		return "0"
	}
	return n
}
