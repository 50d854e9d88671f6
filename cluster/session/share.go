package session

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"regexp"
	"strings"
	"unicode"

	"etcdscope/cluster/errdefs"
)

// sharePrefix starts every share code. It includes the engine version, so that a web page can choose an engine without
// decoding the rest. Changing the frame format also requires a new version.
const sharePrefix = "es" + EngineVersion + "-"

// shareWords is the preset DEFLATE dictionary of share codes. Changing it requires a new prefix.
const shareWords = `spread align campaign leader --via --tag --prefix --serializable watch delete get key value ` +
	`hold n1->n2 release drop delay partition n1,n2 / n3,n4,n5 isolate heal cut n1 n2 timer pause resume ` +
	`"off":["checkquorum","noop","prevote"],"profile":"etcd"` +
	`,"text":"restart n2"}},"text":"restart n3"}},"text":"restart n1"}},"text":"poweroff n1"}},"text":"crash n1"}}` +
	`{"format":"etcdscope session","version":2,"engine":"3","config":{"seed":1,"nodes":5,"profile":"paper"}}` + "\n" +
	`{"branch":{"name":"A","end":1` + "}}\n" + `{"command":{"event":1,"timeUs":100000,"text":"put x 1"}}` + "\n" +
	`{"present":{"branch":"A","event":1,"hash":"` + `"}}` + "\n" + `{"sum":"`

// A share code is the prefix followed by a base64url frame: the length of the rest (4 bytes), the CRC-32 of the
// deflated text (4 bytes) and the deflated text. The text is a saved session with one branch that ends at the shared
// position.

// maxCode is the maximum length of a share code. It is slightly below Linux's limit on one command-line argument.
const maxCode = 128_000

// ShareCode encodes the history up to the current position, including restored snapshots, as one line of printable
// ASCII. It returns an error if the code would be too long for OpenShareCode.
func (s *Session) ShareCode() (string, error) {
	if !s.cur.root().past.complete() {
		return "", s.savable()
	}
	text := s.flat()
	if code := pack(text); len(text) <= maxText && len(code) <= maxCode {
		return code, nil
	}
	return "", &errdefs.CommandError{Reason: errdefs.TooLongToShare, N: maxCode}
}

// pack compresses and encodes text as a share code.
func pack(text string) string {
	var deflated bytes.Buffer
	w, err := flate.NewWriterDict(&deflated, flate.BestCompression, []byte(shareWords))
	if err == nil {
		_, err = io.WriteString(w, text)
		err = errors.Join(err, w.Close())
	}
	if err != nil {
		panic(fmt.Sprintf("writing to a buffer: %v", err))
	}
	frame := binary.BigEndian.AppendUint32(nil, uint32(deflated.Len())+4)
	frame = binary.BigEndian.AppendUint32(frame, crc32.ChecksumIEEE(deflated.Bytes()))
	return sharePrefix + base64.RawURLEncoding.EncodeToString(append(frame, deflated.Bytes()...))
}

// IsShareCode reports whether text looks like a share code of any version, or a link that ends in one.
func IsShareCode(text string) bool { return shared.MatchString(address.ReplaceAllString(text, "")) }

var (
	shared  = regexp.MustCompile(`^\s*es[0-9]+-[\w\s-]*$`)
	address = regexp.MustCompile(`^\s*https?://[^#]*#`) // the part of a link before the code
)

// OpenShareCode creates a session from a share code or a link that ends in one. It returns an errdefs.CommandError if
// the code is corrupt or from an incompatible version.
func OpenShareCode(code string, o Options) (*Session, error) { return open(code, o, allowed) }

func open(code string, o Options, l limits) (*Session, error) {
	text, err := unpack(code)
	if err != nil {
		return nil, err
	}
	return load("share code", text, o, l)
}

// unpack validates a share code and returns the text it contains.
func unpack(code string) (string, error) {
	code = strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) { // email clients and terminals wrap long lines
			return -1
		}
		return r
	}, address.ReplaceAllString(code, ""))
	prefix, body, _ := strings.Cut(code, "-")
	ok := prefix+"-" == sharePrefix
	switch {
	case len(code) > maxCode:
		return "", &errdefs.CommandError{Reason: errdefs.CodeTooLong, N: maxCode}
	case !ok && strings.HasPrefix(code, "es") && strings.Contains(code, "-"):
		return "", &errdefs.CommandError{Reason: errdefs.CodeVersionMismatch, Text: sharePrefix}
	case !ok:
		return "", &errdefs.CommandError{Reason: errdefs.NotAShareCode, Text: sharePrefix}
	}
	frame, err := base64.RawURLEncoding.DecodeString(body)
	if err != nil {
		if _, err := base64.RawURLEncoding.DecodeString(body[:len(body)-len(body)%4]); err == nil {
			return "", errTruncated
		}
		return "", errCorrupt
	}
	return inflate(frame)
}

var (
	errTruncated = &errdefs.CommandError{Reason: errdefs.CodeTruncated}
	errCorrupt   = &errdefs.CommandError{Reason: errdefs.CodeCorrupt}
)

func inflate(frame []byte) (string, error) {
	if len(frame) < 8 {
		return "", errTruncated
	}
	want := uint64(binary.BigEndian.Uint32(frame))
	switch have := uint64(len(frame) - 4); {
	case have < want:
		return "", errTruncated
	case have > want:
		return "", &errdefs.CommandError{Reason: errdefs.CodeTrailingData}
	}
	deflated := frame[8:]
	if crc32.ChecksumIEEE(deflated) != binary.BigEndian.Uint32(frame[4:]) {
		return "", errCorrupt
	}
	r := flate.NewReaderDict(bytes.NewReader(deflated), []byte(shareWords))
	text, err := io.ReadAll(io.LimitReader(r, maxText+1))
	if err != nil {
		return "", errCorrupt
	}
	return string(text), nil
}
