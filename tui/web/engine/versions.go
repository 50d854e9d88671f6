package engine

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// A share code is valid only for the engine version that created it. Every published version is therefore kept in a
// self-contained directory such as play-8, and page/alone.js redirects codes to it.

func versionDir(dir, version string) string { return filepath.Join(dir, newest+"-"+version) }

// Keep copies the output of Build to the directory for version. It does not affect other versions.
func Keep(dir, version string) error {
	if err := os.RemoveAll(versionDir(dir, version)); err != nil {
		return err
	}
	return os.CopyFS(versionDir(dir, version), os.DirFS(filepath.Join(dir, newest)))
}

// Prune removes the oldest engines until dir is at most maxBytes in size, and returns the removed directories. If
// removing all engines other than version would not suffice, it removes none and returns an error.
func Prune(dir, version string, maxBytes int64) (removed []string, err error) {
	size, err := sizeOf(dir)
	for _, old := range otherVersions(dir, version) {
		if size <= maxBytes {
			break
		}
		oldSize, readErr := sizeOf(old)
		size, removed, err = size-oldSize, append(removed, old), errors.Join(err, readErr)
	}
	switch {
	case err != nil:
		return nil, err
	case size > maxBytes:
		return nil, fmt.Errorf("%s needs %d MB even without older engines, but -max-size is %d",
			dir, size/1e6+1, maxBytes/1e6)
	}
	for _, old := range removed {
		err = errors.Join(err, os.RemoveAll(old))
	}
	return removed, err
}

// otherVersions returns the directories of all engines except version, oldest first.
func otherVersions(dir, version string) (dirs []string) {
	entries, _ := os.ReadDir(dir) // sizeOf reports the same error
	var versions []int
	for _, e := range entries {
		name, ok := strings.CutPrefix(e.Name(), newest+"-")
		if n, err := strconv.Atoi(name); ok && err == nil && name != version {
			versions = append(versions, n)
		}
	}
	slices.Sort(versions)
	for _, n := range versions {
		dirs = append(dirs, versionDir(dir, strconv.Itoa(n)))
	}
	return dirs
}

func sizeOf(dir string) (size int64, err error) {
	err = filepath.WalkDir(dir, func(_ string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		info, err := e.Info()
		if err == nil {
			size += info.Size()
		}
		return err
	})
	return size, err
}
