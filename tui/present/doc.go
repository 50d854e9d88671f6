// Package present drives the application through a scripted presentation. Each press of a presentation clicker plays
// the script up to the next mark and then holds the frame with its caption. Any other key switches to free play, and
// the next clicker key returns to the script.
//
// Runs are deterministic, so returning replays the script up to the current slide and discards whatever the speaker did
// in between.
package present
