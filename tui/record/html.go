package record

import (
	"crypto/sha256"
	_ "embed" // for the files of the HTML page
	"encoding/base64"
	"html/template"
	"io"
)

// The page that contains the player. Its script is the same in every file.
var (
	//go:embed player/page.html
	pageText string
	//go:embed player/page.css
	pageStyle string

	pageTemplate = template.Must(template.New("page").Parse(pageText))
)

// page writes a self-contained web page that plays the recording. The page makes no network requests and runs no script
// other than the player; text in the recording is never interpreted as code.
type page struct {
	jsonEncoder
	o Options
}

// NewHTML returns a Writer for a web page that embeds the recording and its player.
func NewHTML(w io.Writer, o Options) Writer {
	return newBatcher(&page{jsonEncoder{w, newPlayerData(o.Scheme, o.Lang)}, o})
}

// start is the script that plays the embedded recording.
const start = `playFilm(document.body, JSON.parse(document.getElementById("film").textContent));` + "\n"

func (p *page) end(m *batch) error {
	player, err := NewPlayer(p.o.Title, p.o.Lang)
	if err != nil {
		return err
	}
	script := player.Script + start
	hash := sha256.Sum256([]byte(script))
	return pageTemplate.Execute(p.out, map[string]any{
		"Title": p.o.Title, "Lang": p.o.Lang.Tag(),
		"Hash": base64.StdEncoding.EncodeToString(hash[:]), "Player": player.Elements,
		"Style": template.CSS(pageStyle + player.Style), "Script": template.JS(script),
		"Film": template.JS(marshalJSON(p.data.recording(m))),
	})
}
