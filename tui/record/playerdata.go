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
	cells       *CellEncoder
	styles      []cellStyle
	shapes      map[string]string
	lang        i18n.Lang // language of captions and answers
	chapters    int       // number of chapters so far; a question and its answer count as one
	lastChapter string    // name of the latest chapter
	frames      []json.RawMessage
	marks       []playerMark
}

type playerMark struct {
	At      int64    `json:"at"`
	Name    string   `json:"name,omitempty"`
	Segment int      `json:"shot,omitempty"`
	Text    string   `json:"says,omitempty"`
	Answers []string `json:"answers,omitempty"`
}

// playerRecording is the JSON document that the player reads.
type playerRecording struct {
	Width  int               `json:"width"`
	Height int               `json:"height"`
	End    int64             `json:"end"`
	Fonts  string            `json:"fonts"`
	Styles []cellStyle       `json:"looks"`
	Shapes map[string]string `json:"shapes"`
	Marks  []playerMark      `json:"marks"`
	Frames []json.RawMessage `json:"pictures"`
}

func newPlayerData(scheme ColorScheme, lang i18n.Lang) *playerData {
	return &playerData{cells: NewCellEncoder(scheme), shapes: map[string]string{}, lang: lang, marks: []playerMark{}}
}

// recording returns the accumulated data. m gives the frame size and the end time.
func (r *playerData) recording(m *batch) playerRecording {
	w, h := m.frame.Size()
	return playerRecording{w, h, m.at.Milliseconds(), fonts, r.styles, r.shapes, r.marks, r.frames}
}

func (r *playerData) add(m *batch) {
	at := m.at.Milliseconds()
	for _, mark := range m.marks {
		says := playerMark{At: at, Name: r.chapter(mark.Name), Segment: mark.Segment, Text: mark.Text.In(r.lang)}
		r.chapters = max(r.chapters, mark.Segment)
		for _, answer := range mark.Answers {
			says.Answers = append(says.Answers, answer.In(r.lang))
		}
		r.marks = append(r.marks, says)
	}
	if delta := r.cells.Encode(&m.frame); delta != nil {
		r.styles = append(r.styles, delta.Styles...)
		maps.Copy(r.shapes, delta.Shapes)
		r.frames = append(r.frames, marshalJSON(append([]any{at}, delta.Runs...)))
	}
}

// chapter returns the label of a chapter. Names are English words, so other languages use numbers.
func (r *playerData) chapter(name string) string {
	if name == "" || r.lang == i18n.English {
		return name
	}
	about, asks := strings.CutSuffix(name, "?")
	if about != r.lastChapter {
		r.lastChapter = about
		r.chapters++
	}
	if asks {
		return fmt.Sprintf("%d？", r.chapters)
	}
	return strconv.Itoa(r.chapters)
}
