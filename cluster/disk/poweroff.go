package disk

import "slices"

// sectorBytes is the unit of atomic disk writes. etcd's torn-write detection assumes the same size.
const sectorBytes = 512

// Poweroff simulates a power loss. It discards unsynced data, size changes, and directory changes since the last
// SyncDir. Everything that remains is durable.
//
// random(n) must return a number in [0, n). It decides whether each dirty 512-byte sector reached stable storage
// anyway. The other sectors revert to their durable content, which is zeros where the file grew. If random is nil, all
// dirty sectors are lost. A Torn fault takes precedence over random. Poweroff reports whether a write was torn, that
// is, whether some dirty sectors of a file survived and others did not.
func (d *Disk) Poweroff(random func(n int) int) (torn bool) {
	d.floor = d.seq
	d.names = d.durable
	d.collect()
	for _, e := range d.names {
		f := &d.files[e.slot]
		kept, lost := f.survivors(d.survivalFunc(f, e.name, random))
		torn = torn || lost && len(kept) > 0
		d.revert(f)
		for _, s := range kept {
			end := s.off + int64(len(s.data))
			d.write(f, s.off, s.data)
			d.zero(f, end, min(s.off+sectorBytes, f.extent)) // bytes removed by an unsynced truncation
		}
	}
	d.faults = slices.DeleteFunc(slices.Clone(d.faults), func(f Fault) bool { return f.Kind == Torn })
	return torn
}

// survivalFunc returns a function that reports whether a dirty sector survives, as determined by a Torn fault or else
// by random. It returns nil if no sector survives.
func (d *Disk) survivalFunc(f *file, name string, random func(n int) int) func(sector int64) bool {
	if i := d.fault(Torn, name); i >= 0 && len(f.undo) > 0 {
		last := f.undo[len(f.undo)-1]
		first, end := last.off/sectorBytes, (min(last.off+last.n, f.extent)+sectorBytes-1)/sectorBytes
		n := d.faults[i].N
		if n < 0 {
			n = (end - first) / 2
		}
		return func(sector int64) bool { return sector < first+n || sector >= end }
	}
	if random == nil {
		return nil
	}
	return func(int64) bool { return random(2) != 0 }
}

// sector is the content of a sector that reached stable storage before the power loss.
type sector struct {
	off  int64
	data []byte
}

// survivors returns the dirty sectors that survive, in offset order, and reports whether any were lost.
func (f *file) survivors(survives func(sector int64) bool) (kept []sector, lost bool) {
	if survives == nil {
		return nil, true
	}
	for _, s := range f.dirtySectors() {
		if !survives(s) {
			lost = true
			continue
		}
		off := s * sectorBytes
		kept = append(kept, sector{off, f.read(off, min(off+sectorBytes, f.extent))})
	}
	return kept, lost
}

// dirtySectors returns the sorted numbers of the sectors with unsynced writes. It excludes sectors removed by an
// unsynced truncation, because the truncation itself is lost.
func (f *file) dirtySectors() []int64 {
	var out []int64
	for _, u := range f.undo {
		end := min(u.off+u.n, f.extent)
		for s := u.off / sectorBytes; s*sectorBytes < end; s++ {
			out = append(out, s)
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// revert undoes every change that is not durable.
func (d *Disk) revert(f *file) {
	for i := len(f.undo) - 1; i >= 0; i-- {
		u := &f.undo[i]
		d.zero(f, u.off, u.off+u.n)
		if len(u.old) > 0 {
			d.write(f, u.off, u.old)
		}
		f.size, f.extent = u.size, u.extent
	}
	clear(f.undo)
	f.undo = f.undo[:0]
}
