package terminal

import (
	"strings"

	"github.com/charmbracelet/colorprofile"
)

// GetenvFunc returns a function like os.Getenv that reads from environ, a list of "name=value" strings.
func GetenvFunc(environ []string) func(string) string {
	return func(name string) string {
		for i := len(environ) - 1; i >= 0; i-- {
			if v, ok := strings.CutPrefix(environ[i], name+"="); ok {
				return v
			}
		}
		return ""
	}
}

// colourVariables are the environment variables that package colorprofile reads.
var colourVariables = []string{
	"TERM", "COLORTERM", "NO_COLOR", "CLICOLOR", "CLICOLOR_FORCE", "TMUX", "WT_SESSION", "GOOGLE_CLOUD_SHELL",
}

// Profile guesses the terminal's colour profile from the environment, for use until the terminal reports it.
func Profile(env func(string) string) colorprofile.Profile {
	var environ []string
	for _, name := range colourVariables {
		if v := env(name); v != "" {
			environ = append(environ, name+"="+v)
		}
	}
	return colorprofile.Env(environ)
}
