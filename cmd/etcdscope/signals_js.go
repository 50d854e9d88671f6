package main

// cleanUpOnSignal does nothing in a browser, which has no signals and keeps all files in memory.
func (*workspace) cleanUpOnSignal() {}
