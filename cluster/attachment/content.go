package attachment

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
)

// Content is what is in a file that a command brings along.
type Content []byte

// Encoded is a Content as text. It is small, because a database is mostly zeros: unpack one only when its command is
// due, because a short text can hold a hundred files.
type Encoded string

// MaxSize is the largest file that a command may bring along.
const MaxSize = 64 << 20

// Encode makes text of the content.
func (c Content) Encode() Encoded {
	if c == nil {
		return ""
	}
	var packed bytes.Buffer
	w, err := flate.NewWriter(&packed, flate.BestCompression)
	if err == nil {
		_, err = w.Write(c)
		err = errors.Join(err, w.Close())
	}
	if err != nil {
		panic(fmt.Sprintf("a buffer takes everything: %v", err))
	}
	return Encoded(base64.StdEncoding.EncodeToString(packed.Bytes()))
}

// Decode gives the content back. What is too large is refused before it is in memory.
func (p Encoded) Decode() (Content, error) {
	if p == "" {
		return nil, nil
	}
	packed, err := base64.StdEncoding.DecodeString(string(p))
	if err != nil {
		return nil, fmt.Errorf("the content of a file: %w", err)
	}
	data, err := io.ReadAll(io.LimitReader(flate.NewReader(bytes.NewReader(packed)), MaxSize+1))
	switch {
	case err != nil:
		return nil, fmt.Errorf("the content of a file cannot be unpacked: %w", err)
	case len(data) > MaxSize:
		return nil, fmt.Errorf("a file holds more than %d bytes", MaxSize)
	}
	return data, nil
}
