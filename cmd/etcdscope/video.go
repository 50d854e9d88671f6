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
func (r *recordCmd) videoFile(f format, name string) outputFile {
	if ffmpeg, err := exec.LookPath("ffmpeg"); err == nil {
		f.newWriter = video.New(ffmpeg, r.app.dir.Path, r.app.child.run, func(done, total time.Duration) {
			r.app.setProgress(uint64(done), uint64(total)+1)
		})
		return outputFile{f, name, r.app.outputLang()}
	}
	return outputFile{f, strings.TrimSuffix(name, filepath.Ext(name)) + "-pictures", r.app.outputLang()}
}

// writeFrames writes the frames of a video to a new directory, which is removed on error or signal.
func (r *recordCmd) writeFrames(dir string, o record.Options, play func(record.Writer) error) error {
	if err := r.removeOldFrames(dir); err != nil {
		return err
	}
	if err := os.Mkdir(dir, 0o755); err != nil {
		return err
	}
	r.app.partialDir.Store(&dir)
	err := play(record.NewPNGSequence(o, func(n int, png []byte) error {
		return os.WriteFile(filepath.Join(dir, fmt.Sprintf(frameName, n)), png, 0o644)
	}))
	if err != nil {
		return errors.Join(err, r.app.removePartialDir())
	}
	r.app.partialDir.Store(nil)
	printError(r.app.err, i18n.Text("program.no-ffmpeg").With(r.app.uiLang(), "where", dir, "n", record.VideoRate))
	return nil
}

const frameName = "%05d.png"

// removeOldFrames removes an existing directory if --replace is set and it contains only frames.
func (r *recordCmd) removeOldFrames(dir string) error {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	for _, e := range entries {
		n := 0
		if _, other := fmt.Sscanf(e.Name(), frameName, &n); other != nil || e.Name() != fmt.Sprintf(frameName, n) {
			err = fs.ErrExist
		}
	}
	switch {
	case err != nil:
		return &errdefs.CommandError{Reason: errdefs.CannotReplace, Text: dir}
	case !r.replace:
		return &errdefs.CommandError{Reason: errdefs.FileExistsNoReplace, Text: dir}
	}
	return os.RemoveAll(dir)
}
