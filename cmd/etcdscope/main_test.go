package main

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"etcdscope/cluster/session"
	"etcdscope/scopetest/effort"
)

// configEnv returns environment variables that make os.UserConfigDir return the same directory below home on every
// system, so that tests never touch the user's own settings.
func configEnv(home string) map[string]string {
	dir := filepath.Join(home, "Library", "Application Support") // macOS derives this path from HOME
	return map[string]string{"HOME": home, "XDG_CONFIG_HOME": dir, "AppData": dir}
}

func TestMain(m *testing.M) {
	testscript.Main(m, map[string]func(){"etcdscope": main})
}

// TestScripts runs the testscript files in testdata/script.
func TestScripts(t *testing.T) {
	repo, err := filepath.Abs("../..")
	if err != nil {
		t.Fatal(err)
	}
	testscript.Run(t, testscript.Params{
		Dir:                 "testdata/script",
		RequireExplicitExec: true,
		Setup: func(e *testscript.Env) error {
			for name, value := range configEnv(e.WorkDir) {
				e.Setenv(name, value)
			}
			e.Setenv("LANG", "C.UTF-8")
			e.Setenv("ENGINE", session.EngineVersion) // part of the prefix of a share code
			e.Setenv("REPO", repo)                    // its testdata holds files of real members
			return nil
		},
		Condition: func(name string) (bool, error) { // [quick] marks what the default effort leaves to the gate
			if name != "quick" {
				return false, fmt.Errorf("unknown condition %q", name)
			}
			return effort.Quick(), nil
		},
		Cmds: map[string]func(ts *testscript.TestScript, neg bool, args []string){
			"exits": exits, "noescape": noEscape,
		},
	})
}

// TestWaitForEnter checks the prompt that keeps a console window on Windows open after an error.
func TestWaitForEnter(t *testing.T) {
	var text strings.Builder
	in := strings.NewReader("\nmore")
	terminal{in: in, err: &text, environ: []string{"LANG=zh_CN.UTF-8"}}.waitForEnter()
	if text.String() != "\n按回车键关闭窗口。\n" {
		t.Errorf("prompt = %q", text.String())
	}
}
