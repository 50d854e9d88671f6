package lessons

import (
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/command/cue"
	"etcdscope/lessons/i18n"
)

// Highlight is one item of a highlight block. An item that names several members yields one Highlight for each.
type Highlight struct {
	cue.Highlight
	Source Line
}

// readHighlight parses a block of items such as "entry 3 n1 n2, inspect key x".
func (r *reader) readHighlight(f fenceBlock) {
	list := &r.step.Highlights
	if f.args == "after" {
		list = &r.step.HighlightsAfter
		*list = append([]Highlight{}, *list...) // an empty block turns the highlights off
	}
	for _, l := range meaningful(f.lines) {
		for item := range strings.SplitSeq(l.Text, ",") {
			if item = strings.TrimSpace(item); item != "" {
				*list = append(*list, r.highlights(Line{item, l.LineNumber})...)
			}
		}
	}
}

// highlights parses one item: [inspect] PART [VALUE] [MEMBER...], or only members.
func (r *reader) highlights(item Line) (all []Highlight) {
	h, words := Highlight{Source: item}, strings.Fields(item.Text)
	if h.Inspect = words[0] == "inspect" && len(words) > 1; h.Inspect {
		words = words[1:]
	}
	if h.Part = cue.PartMember; !memberName.MatchString(words[0]) {
		h.Part, words = cue.Part(words[0]), words[1:]
	}
	if !slices.Contains(cue.Parts(), h.Part) {
		var known []string
		for _, p := range cue.Parts() {
			known = append(known, string(p))
		}
		r.problem(item.LineNumber, unlisted(i18n.Text("part.highlight"), string(h.Part), known))
		return nil
	}
	example, takesValue := valueExamples[h.Part]
	if takesValue && len(words) > 0 {
		h.Value, words = words[0], words[1:]
	}
	_, err := strconv.ParseUint(h.Value, 10, 63)
	if takesValue && h.Value == "" || err != nil && (h.Part == cue.PartEntry || h.Part == cue.PartRevision) ||
		slices.ContainsFunc(words, func(w string) bool { return !memberName.MatchString(w) }) {
		r.problem(item.LineNumber, i18n.Text("fix.highlight"), "text", short(item.Text), "form", string(h.Part)+example)
		return nil
	}
	for _, member := range words {
		h.Member = uint64(member[1] - '0')
		all = append(all, h)
	}
	if len(all) == 0 {
		return []Highlight{h}
	}
	return all
}

// valueExamples lists the parts that take a value.
var valueExamples = map[cue.Part]string{
	cue.PartEntry: " 3", cue.PartRevision: " 5", cue.PartKey: " seat", cue.PartClient: " c1",
}

// Locator reports whether the picture of the player's current step contains h. The user interface provides it.
type Locator func(p *Player, h cue.Highlight) bool

// drawn checks that each highlight is in the picture.
func (h *verifier) drawn(step *Step, list []Highlight) {
	for _, item := range list {
		if h.locate != nil && !h.locate(h.player, item.Highlight) {
			h.problem(item.Source.LineNumber, i18n.Text("fix.not-drawn"), "step", step.ID, "text", item.Source.Text)
		}
	}
}
