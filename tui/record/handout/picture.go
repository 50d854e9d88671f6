package handout

import (
	"fmt"
	"slices"
	"strings"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/session"
	"etcdscope/cluster/state"
	"etcdscope/lessons"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/lessonpage"
	"etcdscope/tui/record"
	"etcdscope/tui/theme"
	"etcdscope/tui/view/views"
)

// Size of an image in cells. Images omit the banner, which would give away the answer.
const pictureW, pictureH = 80, 24

// addState adds the current state of the cluster, as an image and as a table.
func (w *writer) addState(p *lessons.Player) {
	s, here := p.Session(), &w.parts[len(w.parts)-1]
	here.before += w.deviationNote(p)
	th, _ := theme.Named("light") // this theme always exists
	lesson := p.View()
	name := lesson.Screen()
	in := lessonpage.Input(p, &th, w.Lang)
	in.ReducedMotion = true
	f := frame.New(pictureW, pictureH)
	views.Named(cue.ViewOf(name)).Draw(f, f.Bounds(), in)
	in.DrawHighlights(f, f.Bounds())
	var rows [][]string
	switch {
	case cue.ViewOf(name) == cue.Revisions:
		rows = w.history(s)
	case in.LargeLogs:
		rows = w.members(s.View(), true)
	default:
		rows = w.members(s.View(), false)
		here.caption = w.replicationCaption(s.View())
	}
	here.table = table(rows)
	here.picture = record.SVG(f, record.Light, altText(rows))
}

// deviationNote returns a note on how the lesson's configuration deviates from etcd, or "" if that has not changed
// since the previous note.
func (w *writer) deviationNote(p *lessons.Player) string {
	before, v := w.deviation, p.Session().View()
	w.deviation = p.Deviation(w.Lang, explain.DeviationFromEtcd(v), len(v.Config.Off))
	if w.deviation == before || w.deviation == "" {
		return ""
	}
	return "*" + escape(w.deviation) + "*\n\n"
}

// replicationCaption lists the latest writes and the members whose logs contain them.
func (w *writer) replicationCaption(v *state.View) string {
	var all []string
	var who [][]raft.ID
	for _, m := range v.Members {
		for _, text := range w.log(v, m, false) {
			i := slices.Index(all, text)
			if i < 0 {
				i = len(all)
				all, who = append(all, text), append(who, nil)
			}
			if !slices.Contains(who[i], m.ID) { // the same write may occur twice
				who[i] = append(who[i], m.ID)
			}
		}
	}
	var lines []string
	for i := max(0, len(all)-maxCaptionWrites); i < len(all); i++ {
		members := i18n.Members(w.Lang, who[i])
		lines = append(lines, i18n.Text("handout.copies").In(w.Lang, "value", escape(all[i]), "members", members))
	}
	return strings.Join(lines, "  \n")
}

// maxCaptionWrites is the maximum number of writes listed in a caption.
const maxCaptionWrites = 3

// members returns a table of each member's role, its remaining election timeout if there is no leader, and its log.
func (w *writer) members(v *state.View, terms bool) [][]string {
	rows := [][]string{{
		w.label(i18n.Text("handout.member")), w.label(i18n.Text("handout.is")),
		w.label(i18n.Text("handout.timer")), w.label(i18n.Text("handout.log")),
	}}
	for _, m := range v.Members {
		if v.IsRemoved(m.ID) {
			continue
		}
		timer := ""
		if left, runs := m.ElectionTimer(); runs && v.Leader() == nil && m.Raft.Role == raft.Follower {
			timer = fmt.Sprintf("%d ms", clock.Time(left)*v.Config.Timing.Tick/clock.Millisecond)
		}
		is := i18n.HandoutRole(w.Lang, explain.MemberSituation(v, m.ID).Kind)
		rows = append(rows, []string{i18n.Member(m.ID), is, timer, i18n.List(w.Lang, w.log(v, m, terms))})
	}
	return dropEmptyColumns(rows)
}

// log describes the key changes in a member's log, with each entry's term if terms is set.
func (w *writer) log(v *state.View, m *state.MemberView, terms bool) (out []string) {
	var r explain.Reader
	applied := raft.Index(0) // highest index applied by any member; outcomes are known up to here
	for _, o := range v.Members {
		applied = max(applied, o.Raft.Applied)
	}
	for i := m.Raft.First; i <= m.Raft.Last; i++ {
		e, ok := m.Raft.Entry(i)
		value := r.EntryEffect(v, &m.Raft, &e)
		if !ok || value.IsZero() {
			continue
		}
		text := i18n.Value(w.Lang, value)
		if applied >= i && !r.TookEffect(v, &e) {
			text = i18n.Text("handout.vain").In(w.Lang, "value", text)
		}
		if terms {
			text += " (" + i18n.TermLabel(w.Lang, e.Term) + ")"
		}
		out = append(out, text)
	}
	return out
}

// history returns a table of the recent revisions and their changes.
func (w *writer) history(s *session.Session) [][]string {
	rows := [][]string{{w.label(i18n.Text("handout.revision")), w.label(i18n.Text("handout.change"))}}
	for _, m := range s.View().Members {
		if m.Store == nil {
			continue
		}
		for _, e := range m.Store.Recent(pictureH) {
			text := string(e.KV.Key) + "=" + string(e.KV.Value)
			if e.Delete {
				text = string(e.KV.Key) + i18n.Text("word.is-deleted").In(w.Lang)
			}
			rows = append(rows, []string{i18n.Number(e.KV.ModRevision), text})
		}
		break
	}
	return rows
}

// dropEmptyColumns removes the columns that are empty below the heading.
func dropEmptyColumns(rows [][]string) [][]string {
	out := make([][]string, len(rows))
	for c := range rows[0] {
		used := false
		for _, row := range rows[1:] {
			used = used || row[c] != ""
		}
		for i, row := range rows {
			if used {
				out[i] = append(out[i], row[c])
			}
		}
	}
	return out
}

// table formats rows as a Markdown table. The first row is the heading.
func table(rows [][]string) string {
	var b strings.Builder
	for i, row := range rows {
		for _, cell := range row {
			b.WriteString("| " + escape(cell) + " ")
		}
		b.WriteString("|\n")
		if i == 0 {
			b.WriteString(strings.Repeat("|---", len(row)) + "|\n")
		}
	}
	return b.String() + "\n"
}

// altText formats rows as alternative text for screen readers.
func altText(rows [][]string) string {
	lines := make([]string, 0, len(rows))
	for _, row := range rows[1:] {
		lines = append(lines, strings.TrimSpace(strings.Join(row, " ")))
	}
	return strings.Join(lines, "; ")
}
