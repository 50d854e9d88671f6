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

// format is a kind of file that shows what was seen.
type format struct {
	end  string
	what string
	make func(io.Writer, record.Options) record.Writer
}

var formats = []format{
	{".gif", "a film for a README or a slide", record.NewGIF},
	{".mp4", "a video of 1920 by 1080, if ffmpeg is installed; if not, its pictures", nil},
	{".html", "a page that plays the film, with chapters and captions", record.NewHTML},
	{".cast", "a film for terminal players (asciicast)", record.NewCast},
	{".srt", "the captions of a film, one file for each language", record.NewCaptions},
	{".png", "a picture", record.NewPNG},
	{".svg", "a picture that stays sharp in any size", record.NewSVG},
	{".txt", "a picture as text", record.NewText},
}

// formatList explains the ends of names, a line each.
func formatList() string {
	var b strings.Builder
	for _, f := range formats {
		fmt.Fprintf(&b, "  %-6s %s\n", f.end, f.what)
	}
	return b.String()
}

// file is one to be made.
type file struct {
	format
	name string
	lang i18n.Lang // language of its captions
}

// files are those that --out names. Captions have one for each language.
func (r *recording) files() (files []file, err error) {
	var ends []string
	for _, f := range formats {
		ends = append(ends, f.end)
	}
	if len(r.out) == 0 {
		return nil, &errdefs.CommandError{Reason: errdefs.Missing, Hint: "-o NAME" + strings.Join(ends, "|")}
	}
	for _, name := range r.out {
		end := filepath.Ext(name)
		at := slices.Index(ends, strings.ToLower(end))
		switch {
		case at < 0:
			return nil, fmt.Errorf("--out %s: %w", name, errdefs.NoSuch(errdefs.Format, end, ends))
		case ends[at] == ".mp4":
			files = append(files, r.videoFile(formats[at], name))
		case ends[at] == ".srt":
			stem := strings.TrimSuffix(name, end)
			for _, l := range i18n.Langs() {
				files = append(files, file{formats[at], stem + "." + l.Tag() + end, l})
			}
		default:
			files = append(files, file{formats[at], name, r.app.words()})
		}
	}
	return files, nil
}
