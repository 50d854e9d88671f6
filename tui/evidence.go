package tui

import (
	"slices"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/state"
	"etcdscope/cluster/transport"
	"etcdscope/lessons/explain"
	"etcdscope/lessons/i18n"
	"etcdscope/raft"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// checklist is a function that returns the conditions of a Raft decision, such as granting a vote or committing an
// entry, together with the resulting verdict.
type checklist func(l i18n.Lang) (verdict string, conditions []i18n.EvidenceLine)

func evidenceOf(conditions []i18n.Condition) (lines []i18n.EvidenceLine) {
	for _, c := range conditions {
		line := i18n.EvidenceLine{Mark: explain.Fails, Text: c.Text}
		if c.Holds {
			line.Mark = explain.Holds
		}
		lines = append(lines, line)
	}
	return lines
}

// voteChecklist explains whether a RequestVote or PreVote would be granted if it arrived now. It returns nil for other
// messages and if the receiver is down.
func voteChecklist(v *state.View, f *transport.InFlight) checklist {
	voter := v.Member(uint64(f.To))
	if f.Type != raft.MsgVote && f.Type != raft.MsgPreVote || voter == nil || !voter.Up {
		return nil
	}
	return func(l i18n.Lang) (string, []i18n.EvidenceLine) {
		conditions := i18n.Conditions(l, raft.WhyVoteRejected(&voter.Raft, f.Message.Message))
		verdict := i18n.Text("why.votes")
		if slices.ContainsFunc(conditions, func(c i18n.Condition) bool { return !c.Holds }) {
			verdict = i18n.Text("why.refuses")
		}
		return verdict.In(l, "who", i18n.Member(f.To), "candidate", i18n.Member(f.From)), evidenceOf(conditions)
	}
}

// commitChecklist explains whether the entry at an index of a member's log is committed. It returns nil if the member
// has no such entry.
func commitChecklist(v *state.View, id raft.ID, index raft.Index) checklist {
	m := v.Member(uint64(id))
	if m == nil {
		return nil
	}
	entry, ok := m.Raft.Entry(index)
	if !ok {
		return nil
	}
	return func(l i18n.Lang) (string, []i18n.EvidenceLine) {
		conditions, committed := commitConditions(l, v, &entry)
		verdict := i18n.Text("why.waits")
		if committed {
			verdict = i18n.Text("why.stored")
		}
		return verdict.With(l, "n", index), evidenceOf(conditions)
	}
}

// commitConditions lists the conditions for committing an entry and reports whether the entry is committed. A follower
// may know that an entry is committed before a new leader does.
func commitConditions(l i18n.Lang, v *state.View, entry *raft.Entry) (conditions []i18n.Condition, committed bool) {
	holds := func(m *state.MemberView) bool {
		own, ok := m.Raft.Entry(entry.Index)
		return ok && own.Term == entry.Term
	}
	leader := v.Leader()
	if leader != nil && holds(leader) && entry.Index <= leader.Raft.Commit {
		return i18n.Conditions(l, raft.WhyNotCommitted(&leader.Raft, entry.Index)), true
	}
	for _, m := range v.Members {
		if m.Raft.Commit < entry.Index || !holds(m) {
			continue
		}
		conditions = []i18n.Condition{{Text: i18n.Text("commit.known").In(l, "who", i18n.Member(m.ID)), Holds: true}}
		if leader != nil && holds(leader) {
			text := i18n.Text("commit.later").With(l, "who", i18n.Member(leader.ID), "term", leader.Raft.Term)
			conditions = append(conditions, i18n.Condition{Text: text})
		}
		return conditions, true
	}
	switch {
	case leader == nil:
		return []i18n.Condition{{Text: i18n.Text("commit.nobody").In(l)}}, false
	case !holds(leader):
		return []i18n.Condition{{Text: i18n.Text("commit.not-at-leader").In(l, "who", i18n.Member(leader.ID))}}, false
	}
	return i18n.Conditions(l, raft.WhyNotCommitted(&leader.Raft, entry.Index)), false
}

// markWidth is the width of the column for check marks, including the space after it.
const markWidth = 4

// drawEvidence draws the box of an explanation: its conclusions, followed by the facts that support them.
func drawEvidence(f *frame.Frame, r frame.Rect, in *view.Input, conclusions []string, lines []i18n.EvidenceLine) {
	colors := in.Colors()
	r = in.DrawBox(f, r, in.T("screen.why"), colors.Motion).Inset(1, 0)
	f.PushClip(r)
	defer f.PopClip()
	for _, text := range conclusions {
		_, r = r.SplitTop(f.TextWrap(r, colors.Strong, text) + 1)
	}
	nameWidth, gap := 0, min(1, max(0, r.H/max(1, len(lines))-2))
	if slices.ContainsFunc(lines, func(l i18n.EvidenceLine) bool { return l.Name != "" }) {
		nameWidth = 3
	}
	for i := range lines {
		l := &lines[i]
		f.Text(r.X, r.Y, colors.Strong, l.Name)
		switch l.Mark {
		case explain.Holds:
			f.Text(r.X+nameWidth, r.Y, colors.Committed.Solid, " "+string(in.Theme.Glyph.Yes)+" ")
		case explain.Fails:
			f.Text(r.X+nameWidth, r.Y, colors.Fault.Solid, " "+string(in.Theme.Glyph.No)+" ")
		}
		_, text := r.SplitLeft(nameWidth + markWidth)
		rows := f.TextWrap(text, colors.Text, l.Text)
		if l.Span != (explain.Span{}) {
			drawSpan(f, text.Row(rows), in, l.Span, lines)
			rows++
		}
		if _, r = r.SplitTop(rows + gap); r.Empty() {
			return
		}
	}
}

// drawSpan draws the time interval of one evidence line as a bar in row. All lines share one time axis.
func drawSpan(f *frame.Frame, row frame.Rect, in *view.Input, span explain.Span, lines []i18n.EvidenceLine) {
	if row.Empty() {
		return
	}
	axis := span
	for i := range lines {
		if s := lines[i].Span; s != (explain.Span{}) {
			axis.From, axis.To = min(axis.From, s.From), max(axis.To, s.To)
		}
	}
	column := func(t clock.Time) int { return row.X + int(t-axis.From)*(row.W-1)/int(max(1, axis.To-axis.From)) }
	from, to, style := column(span.From), column(span.To), in.Colors().Strong
	f.HLine(from, row.Y, to-from, style, '─')
	f.Rune(from, row.Y, style, '├')
	f.Rune(to, row.Y, style, '┤')
}
