// Package tui is the interactive program: it draws a session and turns keys into commands.
//
// An [App] routes input and assembles frames. The work is done by its components, each in a file of its own: the
// display (which view is shown and what is selected), the clock (how virtual time follows wall time), the executor
// (the command language), the key map, the prompt, the notices and the explainer ("why?").
//
// Behavior that depends on the mode is in controllers; see controller.go. Exactly one of free play, the home screen
// and a lesson owns the session. A twin run, the gRPC server, a [Driver] (presentations, recordings, the onboarding)
// and the web page are controllers that add to it.
//
// The package holds no cluster state. Every action becomes a line of the command language, everything drawn is a
// read-only value of the session, and the position of anything that moves is computed from virtual time.
//
// An App is not safe for concurrent use. An [EventLoop] runs it on one goroutine and hands the frames to a [Frontend].
// To add a view, implement view.View and list it in package views.
package tui
