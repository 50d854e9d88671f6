// Package apitext formats client operations as short English summaries and tables, using etcdctl's wording. Package
// etcdctl, in contrast, reproduces etcdctl's output formats exactly.
package apitext
