// Package frame implements the cell grid that all etcdscope screens are drawn into.
//
// Callers draw text, lines and boxes into a [Frame], and then encode it for a terminal, a recording or a golden file
// with [Frame.AppendANSI], [Frame.AppendDiff], [Frame.Plain] or [Frame.Trimmed]. Frames are reusable, so drawing does
// not allocate in the steady state.
//
// Keys, values, names and lesson files are untrusted, and terminals execute control sequences. Every function that
// writes a cell therefore checks each rune (see visible.go) and draws a rune that is not plainly visible as an escape,
// such as \x1b or \u{202e}. The encoders add only their own style sequences and cursor moves.
//
// The package does not read the clock or query the terminal, and leaves the meaning of colours to package theme.
// Drawing never fails: anything outside the frame or the clip rectangle is discarded.
package frame
