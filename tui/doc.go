// Package tui implements the interactive program, which draws a session and translates key presses into commands.
//
// An [App] routes input and assembles frames. The work is done by components, each in its own file, which form layers:
//
//	ui         the window: appearance, notices, dialogs and the prompt
//	runs       the session, the mode that owns it, and its twin
//	display    the current view and the selection
//	playClock  the mapping from wall time to virtual time
//	composer   the input of the screen, built from the preceding layers
//	executor   command lines and their results
//	features   faults, messages, requests, history, the explainer and others; each implements some keys and commands
//
// A component holds the components that it uses; App.connect lists them all. A lower layer reaches a higher one only
// through the hooks of a controller or a callback that it was given.
// Only lessons and the menu refer to the App, because they replace its session.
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
