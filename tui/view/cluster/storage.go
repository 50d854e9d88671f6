package cluster

import (
	"bytes"
	"slices"
	"strings"
	"unicode/utf8"

	"etcdscope/cluster/state"
	"etcdscope/tui/frame"
	"etcdscope/tui/view"
)

// keyColumn is the table column for one key's values.
type keyColumn struct {
	key   string
	width int
}

// leastKeys is the number of keys that the MVCC column tries to show. To fit that many, the column is widened or the
// values are shortened.
const leastKeys = 3

// keyWidth returns the width needed for a key's shortened name and its values on all members.
func (p *painter) keyWidth(key string) int {
	const widestKey, widestValue = 8, 24
	width := frame.Width(view.ShortenKey(key, widestKey))
	for _, m := range p.in.View.Members {
		if m.Store != nil {
			kv, _ := m.Store.Get(key, 0)
			width = max(width, frame.Width(view.ShortenValue(kv.Value, widestValue)))
		}
	}
	return width
}

// storeWidth returns the width that the MVCC column needs to show values without shortening them.
func (p *painter) storeWidth() int {
	width := len("| rev *stale")
	for _, key := range p.keys[:min(len(p.keys), leastKeys)] {
		width += p.keyWidth(key) + 2
	}
	return width
}

// elide shortens a value to at most width cells by removing its middle. Values such as addresses often differ only at
// the end, which must stay visible so that a stale value can be recognized.
func elide(value []byte, width int) string {
	whole := view.ShortenValue(value, width+2)
	if frame.Width(whole) <= width {
		return whole
	}
	head := strings.TrimSuffix(view.ShortenValue(value, (width+1)/3+1), "…")
	tail := value[max(0, len(value)-utf8.UTFMax*(width+1)):]
	return head + view.ShortenKey(string(tail), width-frame.Width(head))
}

// marksFullWidth reports whether a stale value fills the column, so that its mark would touch the next column.
func (t *table) marksFullWidth(c keyColumn) bool {
	newest, _ := t.newest.Get(c.key, 0)
	return slices.ContainsFunc(t.in.View.Members, func(m *state.MemberView) bool {
		if m.Store == nil {
			return false
		}
		kv, _ := m.Store.Get(c.key, 0)
		return len(kv.Value) == c.width && !bytes.Equal(kv.Value, newest.Value)
	})
}

// keyColumns returns the keys that fit into width cells, in alphabetical order.
func (t *table) keyColumns(width int) (columns []keyColumn) {
	const narrowest = 4
	used := 0
	for _, key := range t.keys {
		c := keyColumn{key, t.keyWidth(key)}
		if t.marksFullWidth(c) {
			c.width++
		}
		n := len(columns) + 1
		if used+c.width > width && n > 1 && (n > leastKeys || n*(narrowest+2)-1 > width) {
			break
		}
		columns, used = append(columns, c), used+c.width+1
	}
	for ; used-1 > width && len(columns) > 0; used-- {
		longest := 0
		for i, c := range columns {
			if c.width > columns[longest].width {
				longest = i
			}
		}
		columns[longest].width--
	}
	if used-1+len(columns) <= width {
		for i := range columns {
			columns[i].width++
		}
	}
	spare := width + 1
	for _, c := range columns {
		spare -= c.width + 1
	}
	for i := range columns {
		c := &columns[i]
		more := max(0, min(spare/(len(columns)-i), frame.Width(view.ShortenKey(c.key, maxLabel))+1-c.width))
		c.width, spare = c.width+more, spare-more
	}
	slices.SortFunc(columns, func(a, b keyColumn) int { return strings.Compare(a.key, b.key) })
	return columns
}

// drawStores draws each member's revision and the values that a serializable read from that member would return.
func (t *table) drawStores(r frame.Rect) {
	revWidth := len("rev ")
	if t.newest != nil {
		revWidth = max(revWidth, len(number(t.newest.Revision))+1)
	}
	revs, values := r.SplitLeft(revWidth)
	columns := t.keyColumns(values.W - len(staleMark))
	t.line(revs, span{"rev", t.c.Dim})
	unexplained := false
	head := values.Row(0)
	if len(columns) == 0 {
		t.line(head, span{fitting(head.W, t.in.T("view.cluster.mvcc.no-keys"), ""), t.c.Dim})
	}
	for _, c := range columns {
		t.line(head, span{view.ShortenKey(c.key, c.width), t.c.MVCC.Text})
		head = indent(head, c.width+1)
	}
	for i, m := range t.in.View.Members {
		if m.Store == nil {
			role, _ := t.in.RoleLabel(m)
			t.line(t.cell(r, i), span{fitting(r.W, t.in.T("view.cluster.mvcc.down", "role", role), role), t.c.Dim})
			continue
		}
		style := bold(t.c.MVCC.Text)
		if m.Store.Revision < t.newest.Revision {
			style = t.c.Candidate.Text
		}
		rev := t.cell(revs, i).Row(0)
		t.line(rev, span{number(m.Store.Revision), style})
		unexplained = !t.drawValues(t.cell(values, i), m, columns) || unexplained
	}
	t.drawStoreTitle(indent(titleRow(r), len("MVCC ")), len(columns), unexplained)
}

func (t *table) drawStoreTitle(r frame.Rect, shown int, explainStale bool) {
	more := ""
	if t.newest != nil && t.newest.Len() > shown {
		more = "+" + number(t.newest.Len()-shown) + " "
	}
	if explainStale {
		note := staleMark + t.in.T("view.cluster.mvcc.stale") + " "
		t.line(r, span{more, t.c.Dim}, span{fitting(r.W-len(more), note, ""), t.c.Candidate.Text})
		return
	}
	note := "· " + t.in.T("view.cluster.mvcc.title") + " "
	t.line(r, span{fitting(r.W, note+more, more), t.c.Dim})
}

// staleMark follows a value that is outdated compared with another member's store.
const staleMark = "*"

// drawValues draws the values of the keys in a member's store. It returns false if a value is stale and there was no
// space to explain staleMark.
func (t *table) drawValues(r frame.Rect, m *state.MemberView, columns []keyColumn) bool {
	rest, stale := r.Row(0), false
	for _, c := range columns {
		cell, _ := rest.SplitLeft(c.width)
		kv, ok := m.Store.Get(c.key, 0)
		newest, exists := t.newest.Get(c.key, 0)
		text := span{elide(kv.Value, c.width), t.c.Text}
		switch {
		case !ok:
			text = span{"–", t.c.Dim}
		case len(kv.Value) == 0:
			text.text = `""`
		}
		if ok != exists || !bytes.Equal(kv.Value, newest.Value) {
			text.style, stale = t.c.Candidate.Text, true
			t.line(indent(rest, min(c.width, frame.Width(text.text))), span{staleMark, text.style})
		}
		t.line(cell, text)
		t.selectable(cell, view.Selection{Kind: view.Key, Member: m.ID, Key: c.key})
		rest = indent(rest, c.width+1)
	}
	if !stale {
		return true
	}
	word := staleMark + t.in.T("view.cluster.mvcc.stale")
	if frame.Width(word) > rest.W {
		rest = r.Row(1)
	}
	if rest.Empty() || frame.Width(word) > rest.W {
		return false
	}
	t.line(rest, span{word, t.c.Candidate.Text})
	return true
}
