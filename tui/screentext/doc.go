// Package screentext represents the screen as text and available actions. The web frontend renders a [Page] as HTML
// text and buttons, which screen readers can use. The terminal's key bars are drawn from the same data, so that their
// keys can be clicked.
//
// The package contains no user-visible text of its own.
package screentext
