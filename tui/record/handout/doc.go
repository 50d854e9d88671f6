// Package handout generates printable worksheets from lessons. For each step, a sheet describes what happened, shows
// the state of the members and asks the question.
//
// [New] plays the lesson to capture the cluster at every step. The result can be rendered as Markdown, with tables, or
// as a self-contained HTML file, with SVG images of the views.
package handout
