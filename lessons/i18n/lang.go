package i18n

import "etcdscope/cluster/locale"

// The types of package locale, so that users of the catalog need only one import.
type (
	// Lang is a supported language. The zero value is English.
	Lang = locale.Lang
	// String is a text in every supported language.
	String = locale.String
)

// Languages that code refers to by name.
const (
	English = locale.English
	Chinese = locale.Chinese
)

// Langs returns all supported languages, starting with English.
func Langs() []Lang { return locale.Langs() }
