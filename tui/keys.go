package tui

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"etcdscope/lessons"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/fullwidth"
)

// Key handles one key in Bubble Tea's spelling: a dialog first, then the prompt, a lesson, the focused pane, and
// the table of keys.
func (m *Model) Key(key string) {
	m.dirty = true
	typed := key
	key = narrow(key)
	switch {
	case key == "ctrl+c", key == "q" && m.tooSmall():
		m.quit()
		return
	case key == "ctrl+z":
		m.suspend()
		return
	case m.tooSmall(), m.guideTakes(key):
		return
	}
	m.eased = key == "esc" && (m.eased || m.prompt.Open || m.top() != nil || len(m.notice.lines) > 0)
	switch {
	case m.prompt.Open:
		m.promptKey(typed)
	case key == ":":
		m.notice = notice{}
		m.openPrompt()
	case m.top() != nil:
		m.dialogKey(m.top(), key)
	case !m.skips(key):
		m.pictureKey(key)
	}
}

// skips ends what a lesson or a talk plays, and says whether that was all the key had to do.
func (m *Model) skips(key string) bool {
	if !m.watching() || key == "L" || key == "q" {
		return false
	}
	m.endFilm()
	return key != "g" && key != "?" && key != "o" && key != "e"
}

// pictureKey is a key while nothing lies over the picture.
func (m *Model) pictureKey(key string) {
	told := m.notice
	m.notice = notice{}
	if (key == "esc" || key == "enter" && m.withPorts()) && len(told.lines) > 0 { // it may cover an explanation
		return
	}
	if key == m.answered && (m.lesson == nil || len(m.lesson.View().Choices) == 0) {
		m.answered = ""
		m.say(m.word("notice.answered", "key", key))
		return
	}
	m.answered, m.pressed = "", key
	if why := m.strayLetter(key); why != "" {
		m.say(why)
		return
	}
	k := m.find(key)
	if m.lesson != nil && m.lessonFirst(key) {
		m.press(k)
		return
	}
	if !m.onStage() || m.beside() {
		if r := m.screen.Focused().Key(key, m.paneInput()); r.Handled {
			m.paneWish(r)
			return
		}
	}
	if k == nil {
		m.warn(m.word("notice.no-such-key", "key", key))
		return
	}
	m.press(k)
}

// narrow is the key that the user means who types with a Chinese input method.
func narrow(key string) string {
	if r, size := utf8.DecodeRuneInString(key); size == len(key) && size > 1 {
		key = string(fullwidth.Narrow(r))
	}
	if key == " " {
		return "space"
	}
	return key
}

// find returns the entry for a key in the present mode. A key of lessons that does nothing now leaves its letter to
// another entry; without one it is returned, to say why.
func (m *Model) find(key string) *Key {
	var off *Key
	for i := range table {
		k := &table[i]
		switch {
		case !slices.Contains(k.Keys, key), k.Lesson && m.lesson == nil, k.Twin && !m.twins():
		case k.Lesson && k.why(m) != "":
			off = cmp.Or(off, k)
		default:
			return k
		}
	}
	return off
}

// keyNamed is the entry with a name that the table has.
func keyNamed(name string) *Key {
	return &table[slices.IndexFunc(table, func(k Key) bool { return k.Name == name })]
}

// why is the reason for which the key does nothing now, or "".
func (k *Key) why(m *Model) string {
	switch {
	case k.World && m.questioned():
		return i18n.Error(m.lang, lessons.ErrUnanswered)
	case k.off == nil:
		return ""
	}
	return k.off(m)
}

// barred says whether the key bar leaves the key out now, although it would do something.
func (k *Key) barred(m *Model) bool {
	return k.short == i18n.String{} || k.Lesson && m.lesson == nil || k.Twin && !m.twins() || k.bar != nil && !k.bar(m)
}

// press carries out an entry, or says why it does nothing.
func (m *Model) press(k *Key) {
	if why := k.why(m); why != "" {
		m.warn(why)
		return
	}
	if !k.Film {
		m.endFilm()
	}
	m.byKey = true
	defer func() { m.byKey = false }()
	if k.do != nil {
		k.do(m)
		return
	}
	give := func() { m.command(m.fill(k.Command)) }
	if k.Film {
		m.playTo(func() { m.toNews(give) })
		return
	}
	give()
}

// fill puts into a command, or into a text of the key bar, what it is about.
func (m *Model) fill(line string) string {
	if !strings.Contains(line, "{") {
		return line
	}
	put := func(place string, what func() string) {
		if strings.Contains(line, place) {
			line = strings.ReplaceAll(line, place, what())
		}
	}
	put("{member}", func() string { return nameOf(m.target()) })
	put("{powered}", m.powered)
	put("{down}", m.fallenName)
	put("{write}", m.writeWords)
	put("{message}", func() string { return "#" + strconv.FormatUint(m.message, 10) })
	return strings.TrimRight(line, " ")
}

// nameOf is the name of a member, or nothing.
func nameOf(id raft.ID) string {
	if id == raft.None {
		return ""
	}
	return i18n.Member(id)
}
