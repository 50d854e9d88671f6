// Package tui implements the interactive program, which draws a session and translates key presses into commands.
//
// An [App] routes input and assembles frames. It delegates to components, each in its own file: the display (current
// view and selection), the clock (maps wall time to virtual time), the executor (runs commands), the key map, the
// prompt, the notices and the explainer (the "why?" key).
//
// Mode-specific behavior is implemented by controllers; see controller.go. The session is owned by exactly one mode:
// free play, the home screen or a lesson. Additional controllers implement twin runs, the gRPC server, the web page and
// the [Driver] (used by presentations, recordings and the onboarding).
//
// The package holds no cluster state. Every action is executed as a command line, drawing uses only read-only session
// state, and animation positions are computed from virtual time.
//
// An App is not safe for concurrent use. An [EventLoop] runs it on one goroutine and passes the frames to a [Frontend].
// To add a view, implement view.View and list it in package views.
package tui
