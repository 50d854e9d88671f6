// Package speaker shows the speaker's notes for a presentation in a second terminal: notes, question, next slide and
// elapsed time.
//
// The presentation writes a [Page] to a file in its private directory, and a [Model] polls that file. No port is
// opened, only the same user can read the notes, and either process may start first. Package tempdir cleans up the
// directory if the presentation is killed.
package speaker
