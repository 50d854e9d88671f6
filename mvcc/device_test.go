package mvcc

import (
	"errors"
	"strings"
	"syscall"
	"testing"
)

// badDevice is a Device with configurable faults.
type badDevice struct {
	free    int64 // free space in bytes; negative means unlimited
	at      int64 // offset that writes are misdirected to; negative means none
	syncErr error
	durable bool
}

func (d *badDevice) HasWriteFault(string) bool { return true }

func (d *badDevice) Reserve(_ string, n int64) (int64, error) {
	if d.free < 0 || n <= d.free {
		return n, nil
	}
	return d.free, syscall.ENOSPC
}

func (d *badDevice) WriteOffset(_ string, off, last int64) int64 {
	if d.at < 0 {
		return off
	}
	return min(d.at, last)
}

func (d *badDevice) Sync(string) (bool, error) { return d.durable, d.syncErr }

// onBadDevice returns a store on d with one committed key and one uncommitted key.
func onBadDevice(t *testing.T, d *badDevice) *Store {
	s := newStore(t, t.TempDir())
	put(s, "kept", "1")
	commit(t, s)
	s.Backend().SetDevice(d)
	put(s, "new", strings.Repeat("v", 5000))
	return s
}

// reopened returns the store as it would be after a restart.
func reopened(t *testing.T, s *Store) *Store {
	t.Helper()
	s.Backend().SetDevice(nil)
	again, err := Open(s.Backend())
	if err != nil {
		t.Fatal(err)
	}
	return again
}

func TestCommitFails(t *testing.T) {
	for name, c := range map[string]struct {
		device badDevice
		want   error
	}{
		"no space":                  {badDevice{at: -1}, syscall.ENOSPC},
		"space for one page":        {badDevice{at: -1, free: 5000}, syscall.ENOSPC},
		"fsync error, pages lost":   {badDevice{at: -1, free: -1, syncErr: syscall.EIO}, syscall.EIO},
		"fsync error, pages stored": {badDevice{at: -1, free: -1, syncErr: syscall.EIO, durable: true}, syscall.EIO},
	} {
		t.Run(name, func(t *testing.T) {
			s := onBadDevice(t, &c.device)
			size := s.Backend().Size()
			if err := s.Commit(); !errors.Is(err, c.want) {
				t.Fatalf("error %v, want %v", err, c.want)
			}
			again := reopened(t, s)
			if get(t, again, "kept") != "1" || get(t, again, "new") != "" || again.Backend().Size() != size {
				t.Error("the file does not match the previous commit")
			}
			put(again, "new", "2")
			commit(t, again)
		})
	}
}

func TestLostCommits(t *testing.T) {
	d := &badDevice{at: -1, free: -1}
	s := onBadDevice(t, d)
	commit(t, s)
	put(s, "newer", "2")
	commit(t, s)
	if get(t, s, "newer") != "2" || !s.Backend().HasLostCommits() {
		t.Error("a running member should see its lost commits")
	}
	if again := reopened(t, s); get(t, again, "newer") != "2" {
		t.Error("kill -9 should not lose the page cache")
	}
	twin := clone(t, s)
	if err := twin.Backend().Poweroff(); err != nil {
		t.Fatal(err)
	}
	again := reopened(t, twin)
	if get(t, again, "kept") != "1" || again.Revision() != 2 || again.Backend().HasLostCommits() {
		t.Errorf("revision %d after a power loss, want 2", again.Revision())
	}
	d.durable = true
	s.Backend().SetDevice(d)
	put(s, "newest", "3")
	commit(t, s)
	if err := s.Backend().Poweroff(); err != nil {
		t.Fatal(err)
	}
	if again := reopened(t, s); get(t, again, "newest") != "3" || get(t, again, "newer") != "2" {
		t.Error("a successful fsync should persist all earlier commits")
	}
}

func TestMisdirectedCommit(t *testing.T) {
	s := onBadDevice(t, &badDevice{at: 3 * imagePage, free: -1, durable: true})
	commit(t, s)
	s.Backend().SetDevice(nil)
	if _, err := Open(s.Backend()); !errors.Is(err, ErrDamaged) {
		t.Errorf("%v, want %v", err, ErrDamaged)
	}
}

func TestTornCommit(t *testing.T) {
	for n := range 4 {
		s := onBadDevice(t, &badDevice{at: -1, free: -1, durable: true})
		if err := s.CommitTorn(func(i, _ int) bool { return i < n }); err != nil {
			t.Fatal(err)
		}
		if again := reopened(t, s); get(t, again, "kept") != "1" || get(t, again, "new") != "" {
			t.Errorf("%d pages were written: the file does not match the previous commit", n)
		}
	}
}

// A defragmentation that runs out of space is abandoned, and the member keeps using the old file.
func TestDefragOnFullDevice(t *testing.T) {
	d := &badDevice{at: -1, free: -1, durable: true}
	s := onBadDevice(t, d)
	commit(t, s)
	d.free = 0
	if _, err := s.DefragStep(0); !errors.Is(err, syscall.ENOSPC) || s.Backend().Defragmenting() {
		t.Fatalf("%v, defragmenting %v", err, s.Backend().Defragmenting())
	}
	d.free, d.durable = -1, false
	put(s, "later", "1")
	commit(t, s)
	for done, err := false, error(nil); !done; {
		if done, err = s.DefragStep(0); err != nil {
			t.Fatal(err)
		}
	}
	if get(t, s, "later") != "1" || !s.Backend().HasLostCommits() {
		t.Error("the copy should have replaced the file, without being durable")
	}
	if err := s.Backend().Poweroff(); err != nil {
		t.Fatal(err)
	}
	if again := reopened(t, s); get(t, again, "kept") != "1" || get(t, again, "later") != "" {
		t.Error("a power loss should restore the old file")
	}
}
