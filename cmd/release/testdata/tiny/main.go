// Command tiny is built by TestRelease. It has no imports, so that it compiles quickly with an empty build cache.
package main

var published string

func main() { println(published) }
