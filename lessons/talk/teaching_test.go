package talk

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"etcdscope/lessons/i18n"
)

// TestTeachingPage plays the example in docs/teaching.md and checks that every talk it mentions exists.
func TestTeachingPage(t *testing.T) {
	page, err := os.ReadFile("../../docs/teaching.md")
	if err != nil {
		t.Fatal(err)
	}
	example := regexp.MustCompile("(?s)```text\n(.*?)```").FindSubmatch(page)
	read, err := Read("two.txt", string(example[1]))
	if err == nil {
		err = play(t, read)
	}
	if err != nil {
		t.Errorf("%s", i18n.Error(i18n.English, err))
	}
	named := regexp.MustCompile("`etcdscope present ([a-z0-9 -]+)`").FindAllSubmatch(page, -1)
	for _, line := range named {
		for _, name := range strings.Fields(string(line[1])) {
			if _, ok := Find(name); !ok && !strings.HasPrefix(name, "-") {
				t.Errorf("there is no scene %s", name)
			}
		}
	}
	if len(named) < 2 {
		t.Errorf("the page shows only %d times how to present", len(named))
	}
}
