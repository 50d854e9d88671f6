package tui

import (
	"strings"

	"etcdscope/tui/dialog"
	"etcdscope/tui/frame"
	"etcdscope/tui/layout"
)

// openHelp lists the keys of the present mode: first those of the stage, or of the focused pane.
func (m *Model) openHelp() {
	var b strings.Builder
	first := map[string]bool{}
	if m.onStage() {
		for _, name := range stageKeys {
			if k := keyNamed(name); !k.Lesson || m.lesson != nil {
				first[name] = true
				m.explain(&b, k)
			}
		}
	} else {
		for _, h := range m.screen.Focused().Hints(m.paneInput()) {
			b.WriteString(pad(h.Key) + m.text(h.Text) + "\n")
		}
	}
	b.WriteString("\n")
	for i := range table {
		if k := &table[i]; !first[k.Name] && (!k.Lesson || m.lesson != nil) {
			m.explain(&b, k)
		}
	}
	b.WriteString(pad(m.word("notice.the-mouse")) + m.word("notice.mouse") + "\n")
	m.open(&dialog.Text{Title: m.word("notice.keys"), Body: strings.TrimLeft(b.String(), "\n"), Again: m.openHelp})
}

// explain writes one line of the help.
func (m *Model) explain(b *strings.Builder, k *Key) {
	b.WriteString(pad(k.sign) + m.text(k.help))
	if k.Command != "" {
		b.WriteString("  :" + m.fill(k.Command))
	}
	b.WriteString("\n")
}

func pad(key string) string { return key + strings.Repeat(" ", max(11-frame.Width(key), 1)) }

// openPanes is the menu of what stands in the free place.
func (m *Model) openPanes() {
	l := &dialog.List{Title: m.word("notice.panes"), Again: m.openPanes}
	for i, p := range m.screen.Panes() {
		if i == layout.PaneLanes {
			continue
		}
		mark := "  "
		if m.screen.Shows(i) {
			mark = string(m.th.Glyph.Yes) + " "
		}
		show := func() {
			m.showPane(i)
		}
		l.Choices = append(l.Choices, dialog.Choice{Mark: mark, Name: p.Name(), Note: p.Title(m.paneInput()), Do: show})
	}
	m.open(l)
}
