package link

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// View is what a share link displays when it is opened. The zero value is the default view.
type View struct {
	Name   string // as in the show command
	Member uint64 // ID of the selected member, or 0
}

// fragment returns the part of a link after the #, such as "es9-AAAA/member/n2". Markdown takes underscores for
// emphasis and leaves trailing punctuation out of a link, so they are escaped, and the view's name comes last.
func fragment(code string, v View) string {
	if v.Name == "" {
		v.Name = "cluster"
	}
	text := strings.ReplaceAll(code, "_", "%5F") + "/" + v.Name
	if v.Member != 0 {
		text += fmt.Sprintf("/n%d", v.Member)
	}
	return text
}

var withView = regexp.MustCompile(`^(\s*(?:https?://[^#]*#)?es[0-9]+-[^/.]*)/([a-z]+)(?:/n([1-9]))?\s*$`)

// Split separates the view from a share link or its fragment. The rest is what session.OpenShareCode accepts. Any other
// text is returned as it is, with the zero View.
func Split(text string) (rest string, v View) {
	parts := withView.FindStringSubmatch(text)
	if parts == nil {
		return text, v
	}
	v.Name = parts[2]
	v.Member, _ = strconv.ParseUint(parts[3], 10, 64) // 0 if there is no member
	return strings.NewReplacer("%5F", "_", "%5f", "_").Replace(parts[1]), v
}
