package wal

import (
	"encoding/binary"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"etcdscope/cluster/disk"
)

// walked returns the records that Walk visits, one per line.
func walked(t testing.TB, d Disk) string {
	var b strings.Builder
	check(t, Walk(d, func(r *Record) error {
		fmt.Fprintf(&b, "%s %3d+%d", r.File[15:], r.Offset, r.Length)
		if r.Length > 0 {
			fmt.Fprintf(&b, " %v %08x", r.Type, r.CRC)
		}
		switch {
		case r.Metadata != nil:
			fmt.Fprintf(&b, " %+v", *r.Metadata)
		case r.Entry != nil:
			fmt.Fprintf(&b, " %d/%d=%s", r.Entry.Index, r.Entry.Term, r.Entry.Data)
		case r.State != nil:
			fmt.Fprintf(&b, " %+v", *r.State)
		case r.Snapshot != nil:
			fmt.Fprintf(&b, " %d/%d %v", r.Snapshot.Index, r.Snapshot.Term, r.Snapshot.Conf.Voters)
		}
		if r.Damage != nil {
			fmt.Fprintf(&b, " (torn %v: %s)", r.Damage.Torn, r.Damage.Reason)
		}
		b.WriteString("\n")
		return nil
	}))
	return b.String()
}

// TestUnpadded checks that a WAL without frame padding, as written by etcd 2, yields the same records.
func TestUnpadded(t *testing.T) {
	old, golden := disk.New(), disk.New()
	writeGolden(t, golden)
	for _, s := range segments(golden) {
		m, err := load(golden, s.name, true)
		check(t, err)
		var data []byte
		for off := int64(0); off < int64(len(m.data)); {
			n, padding, ok := frameLength(binary.LittleEndian.Uint64(m.data[off:]))
			if !ok {
				t.Fatalf("%s:%d: no frame", s.name, off)
			}
			data = binary.LittleEndian.AppendUint64(data, uint64(n))
			data = append(data, m.bytes(off+lengthBytes, n)...)
			off += lengthBytes + n + padding
		}
		check(t, old.Create(s.name))
		check(t, old.WriteAt(s.name, 0, append(data, make([]byte, 100)...)))
	}
	offsets := regexp.MustCompile(` +\d+\+\d+ `)
	records := func(d Disk) string { return offsets.ReplaceAllString(walked(t, d), " ") }
	if got, want := records(old), records(golden); got != want {
		t.Errorf("without padding:\n%s\nwith it:\n%s", got, want)
	}
	if _, err := Verify(old); err != nil {
		t.Error(err)
	}
}
