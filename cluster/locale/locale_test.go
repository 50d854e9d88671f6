package locale

import "testing"

func TestParse(t *testing.T) {
	for _, l := range Langs() {
		if got, ok := Parse(l.Tag()); got != l || !ok {
			t.Errorf("Parse(%q) = %v, %v", l.Tag(), got, ok)
		}
	}
	if got, ok := Parse("tlh"); got != English || ok {
		t.Errorf("Parse of an unknown tag = %v, %v, want English, false", got, ok)
	}
}

func TestInFallsBack(t *testing.T) {
	for _, tt := range []struct {
		s    String
		l    Lang
		want string
	}{
		{String{"one", "一"}, Chinese, "一"},
		{String{English: "one"}, Chinese, "one"},
		{String{Chinese: "一"}, English, "一"},
		{String{}, English, ""},
	} {
		if got := tt.s.In(tt.l); got != tt.want {
			t.Errorf("%q.In(%v) = %q, want %q", tt.s, tt.l, got, tt.want)
		}
	}
}

func TestSplitAndJoined(t *testing.T) {
	for text, want := range map[string]String{
		"": {}, "one": {English: "one"}, "一": {Chinese: "一"}, "one|一": {"one", "一"}, "n1|n1": {"n1", "n1"},
	} {
		if got := Split(text); got != want || got.Joined() != text {
			t.Errorf("Split(%q) = %q, joined again %q", text, got, got.Joined())
		}
	}
}

func TestFormat(t *testing.T) {
	for _, tt := range []struct {
		template string
		args     []string
		want     string
	}{
		{"{n} {n|copy|copies} | {text}", []string{"n", "1", "text", "a|b"}, "1 copy | a|b"},
		{"{n} {n|copy|copies}", []string{"n", "2"}, "2 copies"},
		{"{Client} waits for {what}", []string{"client", "client 1"}, "Client 1 waits for {what}"},
		{"{a}，{a}和{a}", []string{"a", "n1 "}, "n1，n1 和n1"},
	} {
		if got := Format(tt.template, tt.args...); got != tt.want {
			t.Errorf("Format(%q, %q) = %q, want %q", tt.template, tt.args, got, tt.want)
		}
	}
	if got := FormatExact("{a}", "a", "x "); got != "x " {
		t.Errorf("FormatExact dropped a space: %q", got)
	}
}
