package wal

import (
	"bytes"
	"slices"
	"testing"

	"etcdscope/cluster/disk"
	"etcdscope/raft"
)

func TestInspect(t *testing.T) {
	d := disk.New()
	w, err := Create(d, Metadata{NodeID: 1, ClusterID: 2}, Options{})
	check(t, err)
	value := bytes.Repeat([]byte("v"), 1100)
	_, err = w.Save(&raft.HardState{Term: 1}, []raft.Entry{{Term: 1, Index: 1, Data: value}})
	check(t, err)
	opened, _, err := Open(d, Options{})
	check(t, err)
	file := d.Files()[0]
	for _, r := range slices.Concat(w.Records(5), opened.Records(5)) {
		f := Inspect(&r, file.Read(r.Offset, r.Length))
		if f.State != Intact || !bytes.Equal(f.Bytes[f.DataOffset:len(f.Bytes)-f.Padding], f.Data) {
			t.Errorf("%v: %+v", r.Type, f)
		}
	}
	r := w.Records(2)[0]
	check(t, d.FlipBit(r.File, r.Offset+100, 0))
	if f := Inspect(&r, d.Files()[0].Read(r.Offset, r.Length)); f.State != Corrupt || f.CRC == f.WantCRC {
		t.Errorf("after a bit flip: state %v, CRC %x, want %x", f.State, f.CRC, f.WantCRC)
	}
	b := file.Read(r.Offset, r.Length)
	if f := Inspect(&r, b); f.State != Intact || !bytes.Equal(f.Entry.Data, value) {
		t.Errorf("the bit flip changed an earlier File: state %v", f.State)
	}
	clear(b[512-r.Offset:][:512])
	if f := Inspect(&r, b); f.State != Torn || !slices.Equal(f.ZeroSectors, []int64{512}) {
		t.Errorf("without its second sector: state %v, zero sectors %v", f.State, f.ZeroSectors)
	}
	if clear(b); Inspect(&r, b).State != Missing {
		t.Error("zeros are not Missing")
	}
}
