package session

import (
	"fmt"
	"hash/crc32"
	"strconv"
	"strings"

	"etcdscope/cluster/attachment"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
)

// A saved session is lines of JSON. The first says what the file is, and begins the run; each of the others has one
// field, which says what the line is. Nothing in them is a sentence of the program: a recording holds commands, and
// what came of them is told by hashes alone.

const (
	formatName    = "etcdscope session"
	formatVersion = 2
)

// EngineVersion names the behaviour of the simulation. A recording holds commands and not events, so it means
// the same only to an engine that behaves the same: raise it with every change that alters what a run does.
const EngineVersion = "8"

// header is the first line.
type header struct {
	Format  string        `json:"format"`
	Version int           `json:"version"`
	Engine  string        `json:"engine"`
	Config  config.Config `json:"config"`
}

// line is any other line. Commands and marks belong to the branch above them.
type line struct {
	Branch  *savedBranch  `json:"branch,omitempty"`
	Command *savedCommand `json:"command,omitempty"`
	Mark    *savedMark    `json:"mark,omitempty"`
	Present *savedPresent `json:"present,omitempty"`
	Note    *string       `json:"note,omitempty"` // for people: readers skip it
	Sum     *string       `json:"sum,omitempty"`  // CRC-32 of all lines above, the last line
}

type savedBranch struct {
	Name  string      `json:"name"`
	From  string      `json:"from,omitempty"`  // the branch that it grew from
	After uint64      `json:"after,omitempty"` // the last event that both share
	End   uint64      `json:"end"`             // its last event
	Hash  fingerprint `json:"hash,omitzero"`   // of history up to there
	Left  *uint64     `json:"left,omitempty"`  // where the user left it, if not at its end
}

// savedCommand is a line of the command language, and the event that it was.
type savedCommand struct {
	Event    uint64             `json:"event"`
	TimeUs   clock.Time         `json:"timeUs"`
	Text     string             `json:"text"`
	Snapshot attachment.Encoded `json:"snapshot,omitempty"` // what the file held that snapshot restore names
	Sizes    []int              `json:"sizes,omitempty"`    // of the parts of snapshot that are files of single members
	DataDir  attachment.Encoded `json:"dataDir,omitempty"`  // likewise the directory of restart
}

type savedMark struct {
	Event uint64 `json:"event"`
	Kind  string `json:"kind"`
	Name  string `json:"name"`
}

type savedPresent struct {
	Branch string      `json:"branch"`
	Event  uint64      `json:"event"`
	Hash   fingerprint `json:"hash"`
}

// fingerprint is an event hash, in hexadecimal: other programs take long numbers for fractions. 0: not known.
type fingerprint uint64

// MarshalText implements encoding.TextMarshaler.
func (f fingerprint) MarshalText() ([]byte, error) { return fmt.Appendf(nil, "%016x", uint64(f)), nil }

// UnmarshalText implements encoding.TextUnmarshaler.
func (f *fingerprint) UnmarshalText(text []byte) error {
	n, err := strconv.ParseUint(string(text), 16, 64)
	if err != nil {
		return fmt.Errorf("%.20q is no hash", text)
	}
	*f = fingerprint(n)
	return nil
}

func sumOf(text string) string { return fmt.Sprintf("%08x", crc32.ChecksumIEEE([]byte(text))) }

// IsSaved says whether a text is a saved session, of whatever version, rather than a scenario.
func IsSaved(text string) bool {
	return strings.HasPrefix(text, "{") || strings.HasPrefix(text, formatName)
}

// byteOrderMark is what some editors put before a text.
const byteOrderMark = "\ufeff"
