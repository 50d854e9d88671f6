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

// A saved session is in JSON Lines format. The first line is a header; every other line has a single field that
// identifies its type. The file holds commands, and hashes to verify their effects. It holds no events and no localized
// text.

const (
	formatName    = "etcdscope session"
	formatVersion = 2
)

// EngineVersion identifies the behavior of the simulation. A recording holds commands rather than events, so it only
// replays on an engine that behaves identically. Increment it with every change that alters a run.
const EngineVersion = "9"

// header is the first line.
type header struct {
	Format  string        `json:"format"`
	Version int           `json:"version"`
	Engine  string        `json:"engine"`
	Config  config.Config `json:"config"`
}

// line is any line after the header. Commands and marks belong to the preceding branch.
type line struct {
	Branch   *savedBranch   `json:"branch,omitempty"`
	Command  *savedCommand  `json:"command,omitempty"`
	Mark     *savedMark     `json:"mark,omitempty"`
	Position *savedPosition `json:"present,omitempty"`
	Note     *string        `json:"note,omitempty"` // free-form comment, ignored when loading
	Sum      *string        `json:"sum,omitempty"`  // last line: CRC-32 of all preceding lines
}

type savedBranch struct {
	Name     string  `json:"name"`
	From     string  `json:"from,omitempty"`  // parent branch
	After    uint64  `json:"after,omitempty"` // last event shared with the parent
	End      uint64  `json:"end"`             // last event
	Hash     hexHash `json:"hash,omitzero"`   // event hash at End
	Position *uint64 `json:"left,omitempty"`  // saved position, if before End
}

// savedCommand is a line of the command language with the ID and time of its event.
type savedCommand struct {
	Event    uint64             `json:"event"`
	TimeUs   clock.Time         `json:"timeUs"`
	Text     string             `json:"text"`
	Snapshot attachment.Encoded `json:"snapshot,omitempty"` // contents of the files read by snapshot restore
	Sizes    []int              `json:"sizes,omitempty"`    // sizes of the per-member files within Snapshot
	DataDir  attachment.Encoded `json:"dataDir,omitempty"`  // contents of the data directory read by restart
}

type savedMark struct {
	Event uint64 `json:"event"`
	Kind  string `json:"kind"`
	Name  string `json:"name"`
}

type savedPosition struct {
	Branch string  `json:"branch"`
	Event  uint64  `json:"event"`
	Hash   hexHash `json:"hash"`
}

// hexHash is an event hash, or 0 if unknown. It is encoded as a hexadecimal string because many JSON parsers treat
// large numbers as floats.
type hexHash uint64

// MarshalText implements encoding.TextMarshaler.
func (f hexHash) MarshalText() ([]byte, error) { return fmt.Appendf(nil, "%016x", uint64(f)), nil }

// UnmarshalText implements encoding.TextUnmarshaler.
func (f *hexHash) UnmarshalText(text []byte) error {
	n, err := strconv.ParseUint(string(text), 16, 64)
	if err != nil {
		return fmt.Errorf("%.20q is not a hash", text)
	}
	*f = hexHash(n)
	return nil
}

func sumOf(text string) string { return fmt.Sprintf("%08x", crc32.ChecksumIEEE([]byte(text))) }

// IsSavedSession reports whether text looks like a saved session of any version, as opposed to a script.
func IsSavedSession(text string) bool {
	return strings.HasPrefix(text, "{") || strings.HasPrefix(text, formatName)
}

// byteOrderMark is the UTF-8 BOM, which some editors prepend to files.
const byteOrderMark = "\ufeff"
