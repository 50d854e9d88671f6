// Package control defines the input of a simulation. A [Command] is either a [ClusterAction], such as a crash or a
// restore, or a [ClientAction], which makes a client send a request.
//
// Commands are immutable plain data. Package command parses them and package cluster executes them.
package control
