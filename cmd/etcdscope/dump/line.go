package dump

import (
	"encoding/hex"
	"fmt"
	"strconv"
	"strings"

	"etcdscope/tui/frame"
)

// maxShownBytes is the length at which keys and values are truncated in text output.
const maxShownBytes = 64

// quote formats bytes as a shell argument, quoting and escaping them only if necessary.
func quote(b []byte) string {
	more := ""
	if len(b) > maxShownBytes {
		more = fmt.Sprintf("…(%d bytes)", len(b))
		b = b[:maxShownBytes]
	}
	if plain(b) {
		return string(b) + more
	}
	return strconv.Quote(string(b)) + more
}

func plain(b []byte) bool {
	for _, c := range b {
		if c <= ' ' || c > '~' || strings.IndexByte("\"'`\\|&;<>()$*?[]#{}=,", c) >= 0 {
			return false
		}
	}
	return len(b) > 0
}

// safe escapes untrusted text for a terminal.
func safe(text string) string { return frame.Safe(text) }

// hexLines returns an indented hex dump of b.
func hexLines(b []byte) string {
	var out strings.Builder
	for _, line := range strings.Split(strings.TrimSuffix(hex.Dump(b), "\n"), "\n") {
		out.WriteString("          | " + line + "\n")
	}
	return out.String()
}

// id formats a member or lease ID in hexadecimal, as etcd does.
func id[T ~uint64 | ~int64](n T) string { return strconv.FormatUint(uint64(n), 16) }

func ids[T ~uint64](all []T) string {
	out := make([]string, len(all))
	for i, n := range all {
		out[i] = id(n)
	}
	return strings.Join(out, " ")
}

// undecodable describes bytes that could not be decoded as the expected type.
func undecodable(what string, b []byte) string { return "not " + what + ": " + quote(b) }
