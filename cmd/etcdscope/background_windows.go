package main

import "io"

// foregroundOnly returns in, because Windows has no job control.
func foregroundOnly(in io.Reader) io.Reader { return in }
