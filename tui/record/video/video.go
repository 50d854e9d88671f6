// Package video encodes recordings as MP4 by running ffmpeg. It is separate from package record, which starts no
// processes and produces the same bytes everywhere; an MP4 is reproducible only with the same version of ffmpeg.
package video

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"time"

	"etcdscope/tui/record"
)

// mp4 buffers the recording in memory as a GIF until it is complete, so an aborted recording leaves no files.
type mp4 struct {
	record.Writer
	gif      bytes.Buffer
	ffmpeg   string
	dir      string
	run      func(*exec.Cmd) error
	progress func(done, of time.Duration)
	out      io.Writer
}

// New returns a constructor for Writers that encode with the ffmpeg executable at the given path. During encoding,
// progress is called with the duration encoded so far and the total. Temporary files are created in dir, which the
// caller must remove even if a signal ends the process. run must behave like exec.Cmd.Run; it lets the caller kill
// ffmpeg in that case.
func New(
	ffmpeg, dir string, run func(*exec.Cmd) error, progress func(done, of time.Duration),
) func(w io.Writer, o record.Options) record.Writer {
	return func(w io.Writer, o record.Options) record.Writer {
		m := &mp4{ffmpeg: ffmpeg, dir: dir, run: run, out: w, progress: progress}
		m.Writer = record.NewVideoGIF(&m.gif, o)
		return m
	}
}

// End runs ffmpeg. It uses files rather than pipes, because ffmpeg reads a GIF twice and writes the start of an MP4
// last.
func (m *mp4) End(at time.Duration) (err error) {
	if err := m.Writer.End(at); err != nil {
		return err
	}
	dir, err := os.MkdirTemp(m.dir, "film-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	from, to := filepath.Join(dir, "film.gif"), filepath.Join(dir, "film.mp4")
	if err := os.WriteFile(from, m.gif.Bytes(), 0o600); err != nil {
		return err
	}
	pack := exec.Command(m.ffmpeg, slices.Concat([]string{"-i", from}, ffmpegArgs, []string{to})...)
	var stderr bytes.Buffer
	pack.Stdout = &progressParser{progress: func(done time.Duration) { m.progress(min(done, at), at) }}
	pack.Stderr = &stderr
	if err := m.run(pack); err != nil {
		return fmt.Errorf("%s: %w: %s", m.ffmpeg, err, bytes.TrimSpace(stderr.Bytes()))
	}
	film, err := os.ReadFile(to)
	if err != nil {
		return err
	}
	_, err = m.out.Write(film)
	return err
}

// progressParser parses ffmpeg's progress lines, such as out_time_us=1500000.
type progressParser struct {
	progress func(done time.Duration)
	line     []byte
}

func (m *progressParser) Write(text []byte) (int, error) {
	for _, c := range text {
		if c != '\n' {
			m.line = append(m.line, c)
			continue
		}
		if us, ok := strings.CutPrefix(string(m.line), "out_time_us="); ok {
			if n, err := strconv.ParseInt(us, 10, 64); err == nil {
				m.progress(time.Duration(n) * time.Microsecond)
			}
		}
		m.line = m.line[:0]
	}
	return len(text), nil
}

// ffmpegArgs selects nearest-neighbour scaling, accurate colours and bit-exact output.
var ffmpegArgs = strings.Fields(fmt.Sprintf(`-nostdin -loglevel error -nostats -progress pipe:1
	-vf scale=%d:%d:flags=neighbor:out_color_matrix=bt709,fps=%d,format=yuv420p
	-colorspace bt709 -color_primaries bt709 -color_trc bt709
	-c:v libx264 -preset veryfast -crf 18 -movflags +faststart
	-threads 1 -fflags +bitexact -flags:v +bitexact -map_metadata -1`,
	record.VideoWidth, record.VideoHeight, record.VideoRate))
