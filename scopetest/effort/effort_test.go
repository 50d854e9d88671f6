package effort_test

import (
	"flag"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"etcdscope/scopetest/effort"
)

func TestLevels(t *testing.T) {
	items := []int{0, 1, 2, 3, 4}
	for _, tt := range []struct {
		level  string
		picked int
		sample []int
	}{
		{"", 1, []int{0, 3}},
		{"quick", 1, []int{0, 3}},
		{"gate", 2, items},
		{"full", 3, items},
	} {
		t.Setenv("ETCDSCOPE_EFFORT", tt.level)
		if got := effort.Pick(1, 2, 3); got != tt.picked {
			t.Errorf("level %q: Pick(1, 2, 3) = %d, want %d", tt.level, got, tt.picked)
		}
		if got := effort.Sample(items, 3); !slices.Equal(got, tt.sample) {
			t.Errorf("level %q: Sample(%v, 3) = %v, want %v", tt.level, items, got, tt.sample)
		}
	}
}

var rewrite = flag.Bool("rewrite", false, "has no effect in this package")

func TestRewriteIsNotSampled(t *testing.T) {
	t.Setenv("ETCDSCOPE_EFFORT", "quick")
	*rewrite = true
	defer func() { *rewrite = false }()
	if effort.Quick() {
		t.Error("Quick() = true with -rewrite")
	}
}

// TestMain ignores -rewrite, which "go test ./... -rewrite" passes to every package.
func TestMain(m *testing.M) {
	flag.Parse()
	*rewrite = false
	effort.Main(m)
}

func TestSeed(t *testing.T) {
	for text, want := range map[string]uint64{"": 0, "42": 42} {
		t.Setenv("ETCDSCOPE_SEED", text)
		if got := effort.Seed(); got != want {
			t.Errorf("ETCDSCOPE_SEED=%q: Seed() = %d, want %d", text, got, want)
		}
	}
}

func TestInvalidSettingsPanic(t *testing.T) {
	for name, read := range map[string]func(){
		"ETCDSCOPE_EFFORT": func() { effort.Quick() },
		"ETCDSCOPE_SEED":   func() { effort.Seed() },
	} {
		t.Run(name, func(t *testing.T) {
			t.Setenv(name, "lots")
			defer func() {
				if recover() == nil {
					t.Errorf("%s=lots was accepted", name)
				}
			}()
			read()
		})
	}
}

func TestQuickChecks(t *testing.T) {
	count := func(t *testing.T) (n int) {
		rapid.Check(t, func(*rapid.T) { n++ })
		return n
	}
	usual := count(t)
	for level, want := range map[string]int{"quick": usual / 10, "gate": usual} {
		t.Run(level, func(t *testing.T) {
			t.Setenv("ETCDSCOPE_EFFORT", level)
			effort.QuickChecks(t, 10)
			if got := count(t); got != want {
				t.Errorf("rapid ran %d cases, want %d", got, want)
			}
		})
	}
	if got := count(t); got != usual {
		t.Errorf("rapid ran %d cases after the limit ended, want %d", got, usual)
	}
}
