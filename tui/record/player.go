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

	// CellsScript draws cells on a canvas: those of a film, or those of the program while it runs.
	//
	//go:embed player/cells.js
	CellsScript string

	playerTemplate = template.Must(template.New("player").Parse(playerText))
)

// Player plays the film of a NewReel in any page. Its script defines playFilm(place, film).
type Player struct {
	Elements template.HTML
	Style    string // CSS, for a page that says what --line, --mark and --caption are
	Script   string
}

// NewPlayer returns the player of a film with this title and language.
func NewPlayer(title string, l i18n.Lang) (Player, error) {
	var elements strings.Builder
	err := playerTemplate.Execute(&elements, map[string]string{
		"Title": title, "Again": i18n.Text("player.again").In(l),
		"Play": i18n.Text("player.play").In(l), "Pause": i18n.Text("player.pause").In(l),
		"Step": i18n.Text("player.step").In(l), "Keys": i18n.Text("player.keys").In(l),
	})
	return Player{template.HTML(elements.String()), playerStyle, CellsScript + playerScript}, err
}

// spool writes a film alone.
type spool struct {
	out  io.Writer
	reel *playerData
}

// NewReel returns a Writer for a film without a page, as JSON: see Player.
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
