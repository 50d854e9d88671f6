package member

import (
	"etcdscope/cluster/command/cue"
	"etcdscope/tui/view"
)

// subjects lists what a lesson highlights, as far as a small layout has to make room for it.
type subjects struct {
	disk     bool // the WAL or the bbolt file
	fileSize bool
	lessor   bool
}

func subjectsOf(in *view.Input) (s subjects) {
	for _, h := range in.Highlights {
		switch h.Part {
		case cue.PartFileSize:
			s.disk, s.fileSize = true, true
		case cue.PartWAL, cue.PartRecord, cue.PartBolt:
			s.disk = true
		case cue.PartLease, cue.PartLessor:
			s.lessor = true
		}
	}
	return s
}

// favorDisk moves rows from the Raft log to the files, until bbolt can show two rows and its consistent index.
func (h *heights) favorDisk() {
	for h.file < 5 && h.raft > 3 {
		h.file, h.raft = h.file+1, h.raft-1
	}
}

// lessorReplacesWatchers reports whether the lessor is drawn in the watchers' box, for lack of a middle column.
func (l *layout) lessorReplacesWatchers() bool { return l.subjects.lessor && l.boxes[boxApply].Empty() }
