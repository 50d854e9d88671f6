// Package attachment encodes the files that a command carries, such as a snapshot or a data directory, so that a saved
// session is self-contained. Encoded input is untrusted: decoding enforces size limits.
package attachment
