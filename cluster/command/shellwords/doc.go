// Package shellwords splits a line into words using shell-like quoting rules, and quotes text so that it parses as a
// single word.
//
// Package command interprets the words. words.go contains the tokenizer and the quoting functions; split.go splits a
// line into semicolon-separated commands.
package shellwords
