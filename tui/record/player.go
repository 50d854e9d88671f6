package record

import (
	_ "embed" // what plays a film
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
type spool struct {
	out  io.Writer
	reel *playerData
}

// NewJSON returns a Writer for a recording in the JSON format that [Player] plays.
func NewReel(w io.Writer, o Options) Writer {
	return inMoments(&spool{w, newPlayerData(o.Paper, o.Lang)})
}

func (s *spool) moment(m *moment) error {
	s.reel.add(m)
	return nil
}

func (s *spool) end(m *moment) error {
	_, err := s.out.Write(quoted(s.reel.film(m)))
	return err
}
