// Package locale defines the languages that etcdscope supports and the type of a localized string.
//
// It contains no text. It is part of the cluster tree because scripts carry captions in several languages; the message
// catalog is in package lessons/i18n.
package locale

// Lang is a supported language. The zero value is English.
type Lang uint8

// Languages that code refers to by name. Other languages need no constant.
const (
	English Lang = iota
	Chinese
)

// languages is indexed by Lang. To support another language, append a row here and a line to each catalog entry.
var languages = [...]struct {
	tag    string // IETF language tag
	spaced bool   // whether words and sentences are separated by spaces
}{
	{tag: "en", spaced: true},
	{tag: "zh"},
}

// NumLangs is the number of supported languages.
const NumLangs = Lang(len(languages))

// Langs returns all supported languages, starting with English.
func Langs() []Lang {
	all := make([]Lang, NumLangs)
	for l := range NumLangs {
		all[l] = l
	}
	return all
}

// Tags returns the IETF tags of all supported languages, in the order of Langs.
func Tags() []string {
	tags := make([]string, NumLangs)
	for l := range NumLangs {
		tags[l] = l.Tag()
	}
	return tags
}

// Parse returns the language with the given IETF tag, such as "zh". For an unknown tag it returns English and false.
func Parse(tag string) (Lang, bool) {
	for l := range NumLangs {
		if l.Tag() == tag {
			return l, true
		}
	}
	return English, false
}

// Tag returns the IETF tag of l, such as "zh".
func (l Lang) Tag() string { return languages[l].tag }

// String returns the same as Tag.
func (l Lang) String() string { return l.Tag() }

// Next returns the language that follows l in Langs, wrapping around after the last.
func (l Lang) Next() Lang { return (l + 1) % NumLangs }

// Space returns the separator between two words or sentences: " " in English, "" in Chinese.
func (l Lang) Space() string {
	if languages[l].spaced {
		return " "
	}
	return ""
}

// Pad returns the separator between a word of l and an adjacent number or identifier, for use in addition to Space:
// "" in English, " " in Chinese.
func (l Lang) Pad() string {
	if languages[l].spaced {
		return ""
	}
	return " "
}
