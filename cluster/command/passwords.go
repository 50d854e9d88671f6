package command

import (
	"slices"
	"strings"
	"unicode"

	"etcdscope/cluster/command/shellwords"
)

// Password is a password or an auth token on a command line.
type Password struct {
	Text  string
	User  string // user to whom the password belongs, if the line names one
	New   bool   // whether the command sets the password, as opposed to logging in with it
	Token bool   // whether Text is an auth token

	flag, name string // the parts of the word before Text: "--flag=" and "NAME:"
	word       span   // the word that contains Text
}

// wideColon is what a Chinese input method types for a colon.
const wideColon = '：'

// span is a word and the rune offset of its end.
type span struct {
	shellwords.Word
	end    int
	broken bool // whether the word has an unterminated quote or a bad escape; Text is then the rest of the line
}

// ReplacePasswords returns line with each password and token replaced by the result of with, from left to right. The
// line need not be valid: words that are probably passwords in a mistyped command are replaced too.
func ReplacePasswords(line string, with func(Password) string) string {
	var b strings.Builder
	runes, done := []rune(line), 0
	for _, p := range findPasswords(runes) {
		if !p.word.broken { // the parser reports it without quoting it
			b.WriteString(string(runes[done:p.word.Col-1]) + p.flag + shellwords.Quote(p.name+with(p)))
			done = p.word.end
		}
	}
	if done == 0 {
		return line
	}
	return b.String() + string(runes[done:])
}

// MaskPasswords returns line with an asterisk in place of each rune of a password or token. The line may be
// incomplete.
func MaskPasswords(line string) string {
	runes := []rune(line)
	for _, p := range findPasswords(runes) {
		word := runes[p.word.Col-1 : p.word.end]
		if p.flag != "" {
			word = word[slices.Index(word, '=')+1:]
		}
		if p.name != "" {
			word = word[slices.IndexFunc(word, func(r rune) bool { return r == ':' || r == wideColon })+1:]
		}
		for i := range word {
			word[i] = '*'
		}
	}
	return string(runes)
}

// findPasswords returns the passwords and tokens of all commands in line.
func findPasswords(line []rune) (found []Password) {
	words := spans(line, false)
	if len(words) == 0 || words[0].Text != "repeat" {
		return passwordsIn(words)
	}
	words = spans(line, true)
	for len(words) > 0 {
		end := slices.IndexFunc(words, func(w span) bool { return w.Text == ";" && w.Unquoted })
		if end < 0 {
			end = len(words) - 1
		}
		found, words = append(found, passwordsIn(words[:end+1])...), words[end+1:]
	}
	return found
}

// spans splits line into words, whatever errors it contains.
func spans(line []rune, punctuation bool) (words []span) {
	lex, _ := shellwords.New(strings.Map(func(r rune) rune {
		if r != '\t' && unicode.IsControl(r) {
			return '?'
		}
		return r
	}, string(line)))
	lex.Punctuation = punctuation
	for {
		w, ok, err := lex.Next()
		if err != nil {
			w.Text = string(line[w.Col-1:])
			return append(words, span{w, len(line), true})
		}
		if !ok {
			return words
		}
		words = append(words, span{Word: w, end: lex.Offset()})
	}
}

// passwordScanner finds the passwords of one command.
type passwordScanner struct {
	found      []Password
	args       []string // the command's name and positional arguments so far
	user, name string   // the value of --user, and the name in "user add" or "user passwd"
}

func passwordsIn(words []span) []Password {
	var s passwordScanner
	literal := false
	for i := 0; i < len(words); i++ {
		w := words[i]
		flag, value, attached := strings.Cut(w.Text, "=")
		isFlag := strings.HasPrefix(flag, "-") || shellwords.IsOption(w.Text) && len(s.args) > 2
		switch {
		case w.Text == ";" && i == len(words)-1:
		case literal || !w.Unquoted || !isFlag:
			s.argument(w)
		case w.Text == "--":
			literal = true
		case attached:
			s.flagValue(flag, Password{Text: value, flag: flag + "=", word: w})
		case i+1 < len(words) && takesValue(flag) && !strings.HasPrefix(words[i+1].Text, "--"),
			i+1 < len(words) && isPasswordFlag(flag):
			i++
			s.flagValue(flag, Password{Text: words[i].Text, word: words[i]})
		}
	}
	for i := range s.found {
		if p := &s.found[i]; p.name == "" && p.New {
			p.User = s.name
		} else if p.name == "" {
			p.User = s.user
		}
	}
	return s.found
}

// takesValue reports whether a flag of an auth command consumes the next word. For the flags of other commands the
// answer may be wrong, which is harmless because their arguments are not passwords.
func takesValue(flag string) bool {
	valued, known := ignored[flag]
	return valued || !known && !slices.Contains([]string{"--no-password", "--detail", "--needs-leader"}, flag)
}

func isPasswordFlag(flag string) bool {
	return strings.Contains(flag, "pas") && flag != "--no-password"
}

// flagValue records the password in p.Text, the value of a flag, if there is one.
func (s *passwordScanner) flagValue(flag string, p Password) {
	switch {
	case strings.HasPrefix(strings.TrimLeft(flag, "-"), "u"): // --user, or a misspelling of it
		s.user = s.credentials(p)
	case flag == "--token", isPasswordFlag(flag):
		p.Token, p.New = flag == "--token", strings.Contains(flag, "new")
		s.found = append(s.found, p)
	}
}

// credentials records the password in p.Text, which has the form NAME[:PASSWORD], and returns the name.
func (s *passwordScanner) credentials(p Password) (name string) {
	if !strings.Contains(p.Text, ":") {
		p.Text = strings.Replace(p.Text, string(wideColon), ":", 1)
	}
	if p.User, p.Text, _ = strings.Cut(p.Text, ":"); p.Text != "" {
		p.name = p.User + ":"
		s.found = append(s.found, p)
	}
	return p.User
}

// argument records the password in a word that is neither a flag nor the value of one, if there is one.
func (s *passwordScanner) argument(w span) {
	isCount := strings.Trim(w.Text, "0123456789") == ""
	if len(s.args) == 0 && (isCount || slices.Contains(programs, w.Text) ||
		slices.Contains([]string{apiVersion, "repeat", "twin"}, w.Text)) {
		return
	}
	s.args = append(s.args, w.Text)
	n, p := len(s.args), Password{Text: w.Text, New: true, word: w}
	switch first := s.args[0]; {
	case n == 1:
	case first == "call": // the encoded message of a request to the Auth service
		if n > 2 && strings.HasPrefix(s.args[1], "Auth") {
			s.found = append(s.found, p)
		}
	case first != "user" && IsCommandWord(first):
	case n > 3 && (s.args[1] == "add" || s.args[1] == "passwd"): // as in "user add NAME PASSWORD"
		s.found = append(s.found, p)
	default:
		s.name = s.credentials(p)
	}
}
