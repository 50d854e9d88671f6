package site

import (
	"encoding/json"
	"slices"
	"strings"

	"etcdscope/lessons/i18n"
	"etcdscope/lessons/i18n/glossary"
)

// searchIndex lets the search field find a page by any name of a glossary term, in any language.
type searchIndex struct {
	Terms [][]string       `json:"terms"` // the names of each term, in lower case
	Pages map[string][]int `json:"pages"` // the terms that each page is about, as indexes into Terms
}

// indexOf returns the search index of the demos and lessons as JSON.
func indexOf(secs []*section) ([]byte, error) {
	index, concepts := searchIndex{Pages: map[string][]int{}}, glossary.Concepts()
	for _, c := range concepts {
		names := c.Names()
		for i := range names {
			names[i] = strings.ToLower(names[i])
		}
		index.Terms = append(index.Terms, names)
	}
	for _, sec := range secs {
		for _, s := range sec.subjects() {
			about := s.concepts()
			for i, c := range concepts {
				if slices.Contains(about, c) {
					index.Pages[s.file()+".html"] = append(index.Pages[s.file()+".html"], i)
				}
			}
		}
	}
	return json.Marshal(index)
}

// concepts returns the terms that the subject introduces, or mentions in its title or summaries. It ignores the steps
// of a lesson, because nearly every lesson mentions the common terms somewhere.
func (s *subject) concepts() []*glossary.Concept {
	if s.Lesson == nil {
		return nil
	}
	texts := []i18n.String{s.Title, s.Summary, s.Lesson.End}
	if s.Kind == "demo" {
		texts = append(texts, s.Lesson.Narration()...)
	}
	all := slices.Clone(s.Lesson.Terms)
	for _, t := range texts {
		all = append(all, glossary.Mentioned(i18n.English, t.In(i18n.English))...)
	}
	return all
}
