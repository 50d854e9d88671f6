package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"etcdscope/cluster/errdefs"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/record"
	"etcdscope/tui/record/video"
)

// videoFile returns the output for an MP4 video. Without ffmpeg it is a directory of frames, and newWriter is nil.
func (r *recording) videoFile(f format, name string) file {
	if ffmpeg, err := exec.LookPath("ffmpeg"); err == nil {
		f.make = video.New(ffmpeg, r.app.dir.Path, func(done, of time.Duration) { r.app.tell(uint64(done), uint64(of)+1) })
		return file{f, name, r.app.words()}
	}
	return file{f, strings.TrimSuffix(name, filepath.Ext(name)) + "-pictures", r.app.words()}
}

// writeFrames writes the frames of a video to a new directory, which is removed on error or signal.
func (r *recording) pictures(folder string, o record.Options, play func(record.Writer) error) error {
	if err := r.vacate(folder); err != nil {
		return err
	}
	if err := os.Mkdir(folder, 0o755); err != nil {
		return err
	}
	r.app.half.Store(&folder)
	err := play(record.NewPNGSequence(o, func(n int, png []byte) error {
		return os.WriteFile(filepath.Join(folder, fmt.Sprintf(pictureName, n)), png, 0o644)
	}))
	if err != nil {
		return errors.Join(err, r.app.dropHalf())
	}
	r.app.half.Store(nil)
	complain(r.app.err, i18n.Text("program.no-ffmpeg").With(r.app.speech(), "where", folder, "n", record.VideoRate))
	return nil
}

const pictureName = "%05d.png"

// removeOldFrames removes an existing directory if --replace is set and it contains only frames.
func (r *recording) vacate(folder string) error {
	there, err := os.ReadDir(folder)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	for _, e := range there {
		n := 0
		if _, other := fmt.Sscanf(e.Name(), pictureName, &n); other != nil || e.Name() != fmt.Sprintf(pictureName, n) {
			err = fs.ErrExist
		}
	}
	switch {
	case err != nil:
		return &errdefs.CommandError{Reason: errdefs.CannotReplace, Text: folder}
	case !r.replace:
		return &errdefs.CommandError{Reason: errdefs.FileExistsNoReplace, Text: folder}
	}
	return os.RemoveAll(folder)
}
