package video

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"etcdscope/tui/frame"
	"etcdscope/tui/record"
)

// TestMain makes the test binary act as a fake ffmpeg, which either copies its input or fails.
func TestMain(m *testing.M) {
	switch os.Getenv("STAND_IN") {
	case "copy":
		fmt.Print("frame=30\nout_time_us=N/A\nout_time_us=1500000\nprogress=continue\n")
		film, err := os.ReadFile(os.Args[slices.Index(os.Args, "-i")+1])
		if err = errors.Join(err, os.WriteFile(os.Args[len(os.Args)-1], film, 0o600)); err != nil {
			panic(err)
		}
	case "fail":
		fmt.Fprintln(os.Stderr, "Unknown encoder 'libx264'")
		os.Exit(1)
	default:
		os.Exit(m.Run())
	}
}

// encode records two frames with the fake ffmpeg.
func encode(t *testing.T, standIn string) ([]byte, error) {
	return encodeWithProgress(t, standIn, func(_, _ time.Duration) {})
}

func encodeWithProgress(t *testing.T, standIn string, progress func(done, of time.Duration)) ([]byte, error) {
	t.Helper()
	t.Setenv("STAND_IN", standIn)
	dir := t.TempDir()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	err = play(New(self, dir, (*exec.Cmd).Run, progress)(&out, record.Options{Scheme: record.Dark}))
	if left, _ := os.ReadDir(dir); len(left) > 0 {
		t.Errorf("%v is left behind", left)
	}
	return out.Bytes(), err
}

func play(w record.Writer) error {
	f := frame.New(60, 20)
	err := w.Show(0, f)
	f.Text(0, 0, frame.Style{}, "n1 leads")
	return errors.Join(err, w.Show(time.Second, f), w.End(2*time.Second))
}

// TestRecordingReachesFFmpeg checks that ffmpeg receives the whole recording and that its output becomes the file.
func TestRecordingReachesFFmpeg(t *testing.T) {
	var want bytes.Buffer
	if err := play(record.NewVideoGIF(&want, record.Options{Scheme: record.Dark})); err != nil {
		t.Fatal(err)
	}
	var reports []string
	got, err := encodeWithProgress(t, "copy", func(done, of time.Duration) {
		reports = append(reports, fmt.Sprint(done, " of ", of))
	})
	if err != nil || !bytes.Equal(got, want.Bytes()) {
		t.Fatalf("%v; %d bytes, want %d", err, len(got), want.Len())
	}
	if !slices.Equal(reports, []string{"1.5s of 2s"}) {
		t.Errorf("progress reports = %q", reports)
	}
}

// TestFFmpegFails checks that the error includes ffmpeg's standard error.
func TestFFmpegFails(t *testing.T) {
	if got, err := encode(t, "fail"); err == nil || !strings.Contains(err.Error(), "libx264") || len(got) > 0 {
		t.Fatalf("%v, %d bytes", err, len(got))
	}
}
