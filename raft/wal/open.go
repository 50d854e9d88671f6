package wal

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"etcdscope/raft"
)

// contents is the result of reading a WAL.
type contents struct {
	history
	chain
	tail   segment
	end    int64     // offset after the last record of the tail segment
	size   int64     // file size of the tail segment
	damage *Damage   // torn write at end, or nil
	lost   []segment // segments after the damage; only with TruncateAtDamage
}

// scan reads all segments. Damage that cannot be repaired is returned as the error.
func scan(d Disk, rules Rules) (*contents, error) {
	segs := segments(d)
	if len(segs) == 0 {
		return &contents{}, fmt.Errorf("open WAL: no segments: %w", fs.ErrNotExist)
	}
	c := &contents{chain: chain{rules: rules}}
	for i, s := range segs {
		if want := segs[0].seq + uint64(i); s.seq != want {
			return c, &Damage{File: s.name, Reason: fmt.Sprintf("segment %d of the chain is missing", want)}
		}
		m, err := load(d, s.name, i == len(segs)-1)
		if err != nil {
			return c, fmt.Errorf("open WAL: %w", err)
		}
		c.steps = slices.Grow(c.steps, m.frames())
		end, damage := c.decode(&m, c.add)
		if damage != nil && !damage.Torn {
			return c, c.truncateAt(damage, s, end, m.size, segs[i:])
		}
		c.tail, c.end, c.size, c.damage = s, end, m.size, damage
	}
	return c, nil
}

// truncateAt implements Rules.TruncateAtDamage: it treats any damage as a torn write and discards all that follows.
func (c *contents) truncateAt(damage *Damage, s segment, end, size int64, rest []segment) error {
	if !c.rules.TruncateAtDamage || end == 0 {
		return damage
	}
	c.tail, c.end, c.size, c.damage, c.lost = s, end, size, damage, rest[1:]
	return nil
}

// Open reads the WAL from its latest committed snapshot record and prepares it for appending. It truncates a torn tail,
// keeping a copy of the segment as NAME.broken. For any other damage it returns a *Damage and changes nothing. If there
// is no WAL, the error wraps fs.ErrNotExist.
//
// Open syncs the WAL before it returns, because the member acts on the recovered state, which must therefore survive a
// power loss.
func Open(d Disk, o Options) (*WAL, Recovered, error) {
	return openFrom(d, o, (*history).latest)
}

// OpenAt is like Open, but starts from the record of snap, normally the latest snapshot whose file is readable.
func OpenAt(d Disk, snap raft.SnapshotMeta, o Options) (*WAL, Recovered, error) {
	return openFrom(d, o, func(h *history) (int, error) { return h.find(snap) })
}

func openFrom(d Disk, o Options, start func(*history) (int, error)) (*WAL, Recovered, error) {
	c, err := scan(d, o.Rules)
	if err != nil {
		return nil, Recovered{}, err
	}
	snap, entries, err := c.recover(start)
	if err != nil {
		return nil, Recovered{}, err
	}
	if snap.Index > 0 && len(snap.Conf.Voters) == 0 {
		return nil, Recovered{}, ErrMissingConf
	}
	w := &WAL{d: d, o: o, meta: c.meta, name: c.tail.name, file: c.tail.name, seq: c.tail.seq}
	w.size, w.crc, w.state = c.end, c.crc, c.state
	// After a snapshot from the leader, the next segment is named after the index that follows the snapshot. etcd uses the
	// last entry that it read instead, and on the next restart looks for the snapshot record in the wrong segment.
	w.last = max(c.lastSeen, snap.Index)
	w.pages.written = c.end
	w.retained = firstRetained(segments(d), snap.Index)
	for _, info := range c.infos {
		w.note(info)
	}
	if err := w.repair(c); err != nil {
		return nil, Recovered{}, err
	}
	if err := w.Sync(); err != nil {
		return nil, Recovered{}, err
	}
	if err := w.syncDir(); err != nil {
		return nil, Recovered{}, err
	}
	return w, Recovered{
		Metadata: c.meta, HardState: c.state, Snapshot: snap, Entries: entries,
		Repaired: c.damage, Records: c.records,
	}, nil
}

// recover selects the starting snapshot and replays the entries after it.
func (c *contents) recover(start func(*history) (int, error)) (raft.SnapshotMeta, []raft.Entry, error) {
	at, err := start(&c.history)
	if err == nil {
		var entries []raft.Entry
		var damage *Damage
		if entries, damage = c.replay(at); damage == nil {
			return *c.steps[at].snap, entries, nil
		}
		err = damage
	}
	var damage *Damage
	if errors.As(err, &damage) && damage.File == "" {
		damage.File = c.tail.name
	}
	return raft.SnapshotMeta{}, nil, err
}

// ValidSnapshotEntries returns the snapshot records that a restart may start from, in the order written. It omits
// records above the commit index, which are left by a member that crashed before installing the snapshot.
func ValidSnapshotEntries(d Disk, o Options) ([]raft.SnapshotMeta, error) {
	c, err := scan(d, o.Rules)
	if err != nil {
		return nil, err
	}
	var out []raft.SnapshotMeta
	for _, s := range c.steps {
		if s.snap != nil && s.snap.Index <= c.state.Commit {
			out = append(out, *s.snap)
		}
	}
	return out, nil
}

// repair truncates a torn tail.
func (w *WAL) repair(c *contents) error {
	if c.damage == nil {
		return nil
	}
	if w.o.Rules.NoRepair {
		return c.damage
	}
	for _, s := range c.lost {
		if err := w.d.Rename(s.name, s.name+".broken"); err != nil {
			return fmt.Errorf("repair WAL: %w", err)
		}
	}
	if err := keepCopy(w.d, c.tail.name, c.size); err != nil {
		return fmt.Errorf("repair WAL: %w", err)
	}
	if w.o.Rules.KeepTail {
		return nil
	}
	if err := zeroTail(w.d, c.tail.name, c.end, c.size); err != nil {
		return fmt.Errorf("repair WAL: %w", err)
	}
	return nil
}

// zeroTail zeroes a file from end on, so that a shorter record written there is not followed by stale bytes.
func zeroTail(d Disk, name string, end, size int64) error {
	if err := d.Truncate(name, end); err != nil {
		return err
	}
	return d.Truncate(name, size)
}

// keepCopy copies a segment to NAME.broken.
func keepCopy(d Disk, name string, size int64) error {
	broken := name + ".broken"
	if slices.Contains(d.Names(), broken) {
		if err := d.Remove(broken); err != nil {
			return err
		}
	}
	data, err := d.ReadFile(name)
	if err != nil {
		return err
	}
	if err := d.Create(broken); err != nil {
		return err
	}
	if err := d.WriteAt(broken, 0, data); err != nil {
		return err
	}
	if err := d.Truncate(broken, size); err != nil {
		return err
	}
	return d.SyncFile(broken)
}

// Verify reads the whole WAL without modifying it and returns the number of intact records. Any damage, including a
// torn tail, is returned as a *Damage.
func Verify(d Disk) (n int, err error) {
	c, err := scan(d, Rules{})
	if err != nil {
		return c.records, err
	}
	if c.damage != nil {
		return c.records, c.damage
	}
	_, _, err = c.recover((*history).latest)
	return c.records, err
}
