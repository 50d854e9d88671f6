// Package i18n turns the simulator's events, errors and explanations into text in the user's language.
//
// The text is in the message catalog, in the directory catalog, whose README describes the format and how to add a
// language. [Text] looks up a message by key; the other functions choose the message for a value of another package and
// fill in its arguments. Classifying what is happening is left to package explain.
//
// Keys and values that clients wrote are shortened, and cannot end a line or pass for the name of a key to press.
// Escaping terminal control characters is left to the code that draws the text.
package i18n
