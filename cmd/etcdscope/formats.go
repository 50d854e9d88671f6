package main

import (
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"etcdscope/cluster/errdefs"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/record"
)

// format is an output format of the record command.
type format struct {
	ext         string
	description string
	newWriter   func(io.Writer, record.Options) record.Writer
}

var formats = []format{
	{".gif", "animation for a README or slide", record.NewGIF},
	{".mp4", "1920x1080 video, or a directory of frames if ffmpeg is not installed", nil},
	{".html", "web page with a player, chapters and captions", record.NewHTML},
	{".cast", "asciicast recording", record.NewCast},
	{".srt", "captions, one file per language", record.NewCaptions},
	{".png", "still image", record.NewPNG},
	{".svg", "still vector image", record.NewSVG},
	{".txt", "still image as plain text", record.NewText},
}

// formatList returns the table of file extensions for the help text.
func formatList() string {
	var b strings.Builder
	for _, f := range formats {
		fmt.Fprintf(&b, "  %-6s %s\n", f.ext, f.description)
	}
	return b.String()
}

// outputFile is a file that the record command will write.
type outputFile struct {
	format
	name string
	lang i18n.Lang // language of its captions
}

// files returns the output files named by --out. A caption file expands to one file per language.
func (r *recordCmd) files() (files []outputFile, err error) {
	var ends []string
	for _, f := range formats {
		ends = append(ends, f.ext)
	}
	if len(r.out) == 0 {
		return nil, &errdefs.CommandError{Reason: errdefs.Missing, Hint: "-o NAME" + strings.Join(ends, "|")}
	}
	for _, name := range r.out {
		end := filepath.Ext(name)
		at := slices.Index(ends, strings.ToLower(end))
		switch {
		case at < 0:
			return nil, fmt.Errorf("--out %s: %w", name, errdefs.UnknownName(errdefs.Format, end, ends))
		case ends[at] == ".mp4":
			files = append(files, r.videoFile(formats[at], name))
		case ends[at] == ".srt":
			stem := strings.TrimSuffix(name, end)
			for _, l := range i18n.Langs() {
				files = append(files, outputFile{formats[at], stem + "." + l.Tag() + end, l})
			}
		default:
			files = append(files, outputFile{formats[at], name, r.app.outputLang()})
		}
	}
	return files, nil
}
