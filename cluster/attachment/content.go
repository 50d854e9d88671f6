package attachment

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
)

// Content is the content of a file that is attached to a command.
type Content []byte

// Encoded is a Content that has been compressed and encoded in base64. Databases are mostly zeros and compress
// extremely well, so a short input can hold many large files: decode each only when its command is executed.
type Encoded string

// MaxSize is the maximum size of a Content, in bytes.
const MaxSize = 64 << 20

// Encode compresses and encodes c. It returns "" for nil.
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
		panic(fmt.Sprintf("attachment: writing to a buffer failed: %v", err))
	}
	return Encoded(base64.StdEncoding.EncodeToString(packed.Bytes()))
}

// Decode reverses Content.Encode. It stops with an error as soon as the output exceeds MaxSize.
func (p Encoded) Decode() (Content, error) {
	if p == "" {
		return nil, nil
	}
	packed, err := base64.StdEncoding.DecodeString(string(p))
	if err != nil {
		return nil, fmt.Errorf("decode attached file: %w", err)
	}
	data, err := io.ReadAll(io.LimitReader(flate.NewReader(bytes.NewReader(packed)), MaxSize+1))
	switch {
	case err != nil:
		return nil, fmt.Errorf("decompress attached file: %w", err)
	case len(data) > MaxSize:
		return nil, fmt.Errorf("attached file is larger than %d bytes", MaxSize)
	}
	return data, nil
}
