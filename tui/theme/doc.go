// Package theme provides colors and glyphs by meaning: a view asks for the hue of a leader or of the WAL, never for
// yellow or violet.
//
// [Colors] is the palette of the views, and [Styles], which is derived from it, styles everything around them. Views
// draw Unicode, and [ASCIIFallbacks] maps it to ASCII for ASCII-only terminals.
//
// The tests check that text has a contrast of at least 4.5:1, that red means only faults, and that the mono theme
// needs no color. The package never draws and never queries the terminal.
package theme
