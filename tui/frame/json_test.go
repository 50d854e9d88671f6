package frame

import (
	"encoding/json"
	"testing"

	"pgregory.net/rapid"
)

// TestSafeJSON checks that the output is safe for a terminal and still decodes to the original text.
func TestSafeJSON(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		want := rapid.String().Draw(t, "text") + "\u009b5m\u202e\U0001f1e6\x7f中"
		line, err := json.Marshal(want)
		if err != nil {
			t.Fatal(err)
		}
		line = SafeJSON(line)
		var got string
		if err := json.Unmarshal(line, &got); err != nil || got != want || Safe(string(line)) != string(line) {
			t.Fatalf("%q becomes %s: %v", want, line, err)
		}
	})
}
