//go:build !(darwin || dragonfly || freebsd || linux || netbsd || openbsd)

package tempdir

import (
	"io/fs"
	"os"
)

// Directories cannot be locked on this platform, so Sweep cannot detect stale ones and leaves them to the system.

func hold(string) (*os.File, error) { return nil, nil }

func mine(fs.FileInfo) bool { return false }

// ownedByOther always returns false, because these platforms give each user a separate temporary directory.
func foreign(fs.FileInfo) bool { return false }

func room(info fs.FileInfo) int64 { return info.Size() }
