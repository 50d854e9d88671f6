package auth

import (
	"cmp"
	"slices"

	"go.etcd.io/etcd/api/v3/authpb"
)

// Root is the name of the user that must exist before authentication is enabled, and of the role that has all
// permissions.
const Root = "root"

// Time is a point in the caller's virtual time.
type Time int64

// TokenTTL is the lifetime of an unused token, in seconds. It is etcd's default.
const TokenTTL = 300

// Config configures a Store.
type Config struct {
	Second Time // units of Time per second; defaults to 1,000,000
	Rules  Rules
}

const defaultSecond = 1_000_000

// Store holds the users and roles of one member. It is copy-on-write: clones and views share both tables.
type Store struct {
	config   Config
	enabled  bool
	revision uint64
	users    table[*authpb.User]
	roles    table[*authpb.Role]

	permCache []userPerms // sorted by user name
	tokens    []token     // sorted by text

	digest uint64 // see Digest
	view   *View  // cached result of View, or nil
}

// firstRevision is the auth revision of a store that has never been modified.
const firstRevision = 1

// New returns an empty store with authentication disabled.
func New(c Config) *Store {
	c.Second = cmp.Or(c.Second, defaultSecond)
	return &Store{config: c, revision: firstRevision}
}

// Clone returns an independent copy.
func (s *Store) Clone() *Store {
	c := *s
	c.tokens = slices.Clone(s.tokens)
	return &c
}

// SetRules replaces the rules for subsequent operations.
func (s *Store) SetRules(rules Rules) { s.config.Rules = rules }

// Enabled reports whether authentication is enabled.
func (s *Store) Enabled() bool { return s.enabled }

// Revision returns the auth revision, which increases with every change to users or roles.
func (s *Store) Revision() uint64 { return s.revision }

// Enable turns authentication on, after which unauthenticated requests are rejected. The root user must exist and have
// the root role, or the cluster could no longer be administered. Errors are ErrRootUserNotExist and
// ErrRootRoleNotExist.
func (s *Store) Enable() ([]Row, error) {
	if s.enabled {
		return nil, nil
	}
	root := s.users.get(Root)
	switch {
	case root == nil:
		return nil, ErrRootUserNotExist
	case !isRoot(root):
		return nil, ErrRootRoleNotExist
	}
	s.enabled = true
	s.refreshPermCache()
	s.changed()
	return []Row{enabledRow(true)}, nil
}

// Disable turns authentication off and invalidates all tokens.
func (s *Store) Disable() []Row {
	if !s.enabled {
		return nil
	}
	s.enabled, s.tokens = false, nil
	return s.commit(enabledRow(false))
}

// commit increments the auth revision, refreshes the permission cache, and appends the revision's row to rows.
func (s *Store) commit(rows ...Row) []Row {
	s.revision++
	s.refreshPermCache()
	s.changed()
	return append(rows, revisionRow(s.revision))
}

func (s *Store) changed() {
	s.digest, s.view = s.computeDigest(), nil
}

// isRoot reports whether u has the root role.
func isRoot(u *authpb.User) bool {
	_, ok := slices.BinarySearch(u.Roles, Root)
	return ok
}
