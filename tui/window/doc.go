// Package window is the terminal frontend, built on Bubble Tea.
//
// It forwards input to the event loop of package tui and draws the latest frame, without interpreting either. The
// browser has a separate frontend.
package window
