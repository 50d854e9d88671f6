// Package config defines the configuration of a simulated cluster: its size, random seed, timing and etcd flags, and
// the rules that can be disabled. It only names the rules; each is implemented by the component that it affects.
//
// Start reading at config.go. rules.go merges the rule lists in this package with the rules that other packages declare
// in struct tags.
package config
