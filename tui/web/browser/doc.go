// Package browser plays recordings, and the program itself, in a real browser. It is a module of its own: go test ./...
// needs nothing but Go, and these tests need Chromium, which .ci/run installs where it can.
//
// It holds nothing but tests; nothing imports it.
package browser
