package auth

// Info identifies the user who sent a request and the auth revision at which the token was checked. The zero value
// means that the request is unauthenticated.
type Info struct {
	User     string
	Revision uint64
}

// IsPutPermitted returns nil if the user may write key. It returns ErrUserEmpty if there is no user, ErrAuthOldRevision
// if users or roles have changed since info.Revision, and ErrPermissionDenied otherwise.
func (s *Store) IsPutPermitted(info Info, key []byte) error {
	return s.isOpPermitted(info, key, nil, Write)
}

// IsRangePermitted is like IsPutPermitted, for reading a key range. end is etcd's range_end.
func (s *Store) IsRangePermitted(info Info, key, end []byte) error {
	return s.isOpPermitted(info, key, end, Read)
}

// IsDeleteRangePermitted is like IsPutPermitted, for deleting a key range. end is etcd's range_end.
func (s *Store) IsDeleteRangePermitted(info Info, key, end []byte) error {
	return s.isOpPermitted(info, key, end, Write)
}

func (s *Store) isOpPermitted(info Info, key, end []byte, a Access) error {
	switch {
	case !s.enabled:
		return nil
	case info.Revision == 0:
		return ErrUserEmpty
	case info.Revision < s.revision:
		return ErrAuthOldRevision
	}
	u := s.users.get(info.User)
	if u != nil && (isRoot(u) || s.covered(info.User, key, end, a)) {
		return nil
	}
	return ErrPermissionDenied
}

// IsAdminPermitted returns nil if the user may change users, roles and members. It ignores info.Revision. Errors are
// ErrUserEmpty, ErrUserNotFound and ErrPermissionDenied.
func (s *Store) IsAdminPermitted(info Info) error {
	if !s.enabled {
		return nil
	}
	if info.User == "" {
		return ErrUserEmpty
	}
	switch u := s.users.get(info.User); {
	case u == nil:
		return ErrUserNotFound
	case !isRoot(u):
		return ErrPermissionDenied
	}
	return nil
}
