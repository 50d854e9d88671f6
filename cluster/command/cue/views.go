// Package cue lists the names by which scripts, lessons and flags refer to the views.
package cue

import (
	"cmp"
	"maps"
	"slices"
)

// The names of the views, as commands, flags and lessons write them.
const (
	Cluster   = "cluster"
	Member    = "member"
	Sequence  = "sequence"
	Revisions = "revisions"
	Clients   = "clients"

	// Logs is the cluster view with enlarged Raft logs.
	Logs = "logs"
	// Auth is the member view with the member's users, roles and permissions.
	Auth = "auth"
)

// aliases maps the other accepted names to the view that shows the same information.
var aliases = map[string]string{
	Logs: Cluster, "stage": Cluster, "lanes": Cluster, "timeline": Cluster,
	Auth: Member, "inspect": Member, "disk": Member,
	"events": Sequence,
	"keys":   Revisions,
	"leases": Clients, "locks": Clients, "follow": Clients, "requests": Clients,
}

// Views returns the names of the views in the order of their tabs.
func Views() []string { return []string{Cluster, Member, Sequence, Revisions, Clients} }

// Screens returns the names that are offered for the show command: the views, Logs and Auth.
func Screens() []string { return append(Views(), Logs, Auth) }

// AllScreens returns every name that the show command accepts, including aliases.
func AllScreens() []string { return append(Views(), slices.Sorted(maps.Keys(aliases))...) }

// IsScreen reports whether name is a view or an alias of one.
func IsScreen(name string) bool { return slices.Contains(AllScreens(), name) }

// ViewOf resolves an alias. It returns Cluster for the empty name, and any other name unchanged.
func ViewOf(name string) string { return cmp.Or(aliases[name], name, Cluster) }
