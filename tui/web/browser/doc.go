// Package browser tests the recordings, the website and the WebAssembly build in a real browser. It contains only
// tests.
//
// It is a separate module so that go test ./... needs nothing but Go. These tests need Chromium, which .ci/run installs
// if it can.
package browser
