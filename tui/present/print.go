package present

import (
	"fmt"
	"io"
	"strings"

	"etcdscope/lessons/i18n"
	"etcdscope/lessons/talk"
	"etcdscope/tui/frame"
)

// Print writes the speaker's script for talks: captions, notes, questions and commands.
func Print(to io.Writer, lang i18n.Lang, talks []*talk.Talk) error {
	var b strings.Builder
	n := 0
	for _, t := range talks {
		for _, s := range slidesOf([]*talk.Talk{t}) {
			n++
			printScene(&b, n, s, lang)
		}
	}
	_, err := io.WriteString(to, frame.SafeLines(b.String()))
	return err
}

func printScene(b *strings.Builder, n int, at slide, lang i18n.Lang) {
	s, caption := at.get(), at.caption().In(lang)
	if caption == "" {
		caption = s.Name
	}
	fmt.Fprintf(b, "%2d  %s\n", n, caption)
	for _, note := range s.Notes {
		fmt.Fprintf(b, "      %s\n", note.In(lang))
	}
	if q := s.Question; q != nil {
		fmt.Fprintf(b, "    ? %s\n", q.Text.In(lang))
		for i, a := range q.Answers {
			fmt.Fprintf(b, "      %c  %s\n", 'a'+i, a.In(lang))
		}
	}
	for _, l := range s.Lines {
		if l.Directive == nil {
			fmt.Fprintf(b, "    > %s\n", l.Text)
		}
	}
	b.WriteString("\n")
}
