package record

import (
	_ "embed" // for the player files
	"html/template"
	"io"
	"strings"

	"etcdscope/lessons/i18n"
)

var (
	//go:embed player/player.html
	playerText string
	//go:embed player/player.css
	playerStyle string
	//go:embed player/player.js
	playerScript string

	// CellsScript is the JavaScript that draws cells on a canvas, both for recordings and for the live application.
	//go:embed player/cells.js
	CellsScript string

	playerTemplate = template.Must(template.New("player").Parse(playerText))
)

// Player holds the parts needed to embed a recording made with NewJSON in any web page. Script defines
// playFilm(container, recording).
type Player struct {
	Elements template.HTML
	Style    string // CSS; the page must define --line, --mark and --caption
	Script   string
}

// NewPlayer returns a Player with the given title and with labels in the language l.
func NewPlayer(title string, l i18n.Lang) (Player, error) {
	var elements strings.Builder
	err := playerTemplate.Execute(&elements, map[string]string{
		"Title": title, "Again": i18n.Text("player.again").In(l),
		"Play": i18n.Text("player.play").In(l), "Pause": i18n.Text("player.pause").In(l),
		"Step": i18n.Text("player.step").In(l), "Keys": i18n.Text("player.keys").In(l),
	})
	return Player{template.HTML(elements.String()), playerStyle, CellsScript + playerScript}, err
}

// jsonEncoder writes the player's data without a page.
type jsonEncoder struct {
	out  io.Writer
	data *playerData
}

// NewJSON returns a Writer for a recording in the JSON format that [Player] plays.
func NewJSON(w io.Writer, o Options) Writer {
	return newBatcher(&jsonEncoder{w, newPlayerData(o.Scheme, o.Lang)})
}

func (s *jsonEncoder) writeBatch(m *batch) error {
	s.data.add(m)
	return nil
}

func (s *jsonEncoder) end(m *batch) error {
	_, err := s.out.Write(marshalJSON(s.data.recording(m)))
	return err
}
