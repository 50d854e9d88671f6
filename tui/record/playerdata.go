package record

import (
	"encoding/json"
	"fmt"
	"maps"
	"strconv"
	"strings"

	"etcdscope/lessons/i18n"
)

// playerData accumulates a recording for player/player.js.
type playerData struct {
	cells    *Cells
	looks    []look
	shapes   map[string]string
	lang     i18n.Lang // language of captions and answers
	chapters int       // number of chapters so far; a question and its answer count as one
	about    string    // name of the latest chapter
	pictures []json.RawMessage
	marks    []filmMark
}

type filmMark struct {
	At      int64    `json:"at"`
	Name    string   `json:"name,omitempty"`
	Shot    int      `json:"shot,omitempty"`
	Says    string   `json:"says,omitempty"`
	Answers []string `json:"answers,omitempty"`
}

// playerRecording is the JSON document that the player reads.
type playerFilm struct {
	Width    int               `json:"width"`
	Height   int               `json:"height"`
	End      int64             `json:"end"`
	Fonts    string            `json:"fonts"`
	Looks    []look            `json:"looks"`
	Shapes   map[string]string `json:"shapes"`
	Marks    []filmMark        `json:"marks"`
	Pictures []json.RawMessage `json:"pictures"`
}

func newPlayerData(paper Paper, lang i18n.Lang) *playerData {
	return &playerData{cells: NewCells(paper), shapes: map[string]string{}, lang: lang, marks: []filmMark{}}
}

// recording returns the accumulated data. m gives the frame size and the end time.
func (r *playerData) film(m *moment) playerFilm {
	w, h := m.frame.Size()
	return playerFilm{w, h, m.at.Milliseconds(), fonts, r.looks, r.shapes, r.marks, r.pictures}
}

func (r *playerData) add(m *moment) {
	at := m.at.Milliseconds()
	for _, mark := range m.marks {
		says := filmMark{At: at, Name: r.chapter(mark.Name), Shot: mark.Shot, Says: mark.Text.In(r.lang)}
		r.chapters = max(r.chapters, mark.Shot)
		for _, answer := range mark.Answers {
			says.Answers = append(says.Answers, answer.In(r.lang))
		}
		r.marks = append(r.marks, says)
	}
	if news := r.cells.Show(&m.frame); news != nil {
		r.looks = append(r.looks, news.Looks...)
		maps.Copy(r.shapes, news.Shapes)
		r.pictures = append(r.pictures, quoted(append([]any{at}, news.Runs...)))
	}
}

// chapter returns the label of a chapter. Names are English words, so other languages use numbers.
func (r *playerData) chapter(name string) string {
	if name == "" || r.lang == i18n.English {
		return name
	}
	about, asks := strings.CutSuffix(name, "?")
	if about != r.about {
		r.about = about
		r.chapters++
	}
	if asks {
		return fmt.Sprintf("%d？", r.chapters)
	}
	return strconv.Itoa(r.chapters)
}
