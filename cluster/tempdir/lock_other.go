//go:build !(darwin || dragonfly || freebsd || linux || netbsd || openbsd)

package tempdir

import (
	"io/fs"
	"os"
)

// Directories cannot be locked on this platform, so Sweep cannot detect stale ones and leaves them to the system.

func lockDir(string) (*os.File, error) { return nil, nil }

func ownedByUser(fs.FileInfo) bool { return false }

// ownedByOther always returns false, because these platforms give each user a separate temporary directory.
func ownedByOther(fs.FileInfo) bool { return false }

func diskUsage(info fs.FileInfo) int64 { return info.Size() }
