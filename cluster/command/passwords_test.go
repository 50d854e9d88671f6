package command_test

import (
	"strings"
	"testing"

	"etcdscope/cluster/command"
)

func TestMaskPasswords(t *testing.T) {
	for line, want := range map[string]string{
		"user add ana:secret":                                "user add ana:******",
		"user add ana：secret":                                "user add ana：******",
		`user passwd "ana:a b" --user=root:pw`:               `user passwd "ana:**** --user=root:**`,
		"user add ana --new-user-password a:b":               "user add ana --new-user-password ***",
		"user add ana:pw via n2":                             "user add ana:** via n2",
		"user add ana secret":                                "user add ana ******",
		"usr add ana:secret":                                 "usr add ana:******",
		`user add "ana:unfinished `:                          `user add "ana:***********`,
		"etcdctl --endpoints n1:2379 --user a:pw user list":  "etcdctl --endpoints n1:2379 --user a:** user list",
		"get k --prefix --password pw --user a":              "get k --prefix --password ** --user a",
		"get k --usr a:pw":                                   "get k --usr a:**",
		"repeat 2 user add a:p; put k a:b; get k --user a:p": "repeat 2 user add a:*; put k a:b; get k --user a:*",
		"twin user add a:pw":                                 "twin user add a:**",
		"put user add:x":                                     "put user add:x",
		"put -- --user a:b":                                  "put -- --user a:b",
		`put "--user" a:b`:                                   `put "--user" a:b`,
		"member add n4 --peer-urls http://n4:2380":           "member add n4 --peer-urls http://n4:2380",
		"user add ana --no-password --user root":             "user add ana --no-password --user root",
	} {
		if got := command.MaskPasswords(line); got != want {
			t.Errorf("MaskPasswords(%q) = %q, want %q", line, got, want)
		}
	}
}

// TestReplacePasswordsAgreesWithParser checks that replacing a password changes nothing else, for every command that
// accepts credentials.
func TestReplacePasswordsAgreesWithParser(t *testing.T) {
	checked := 0
	for _, spec := range command.Specs() {
		for _, form := range []string{" --user ana:X", " --user=ana:X", ` --user "ana:X"`, " --user ana --password X"} {
			line := spec.Example + strings.Replace(form, "X", "old", 1)
			if call, err := command.Parse(line, 5, 1); err != nil || call.Command == nil || call.Command.ClientAction == nil ||
				strings.Contains(spec.Example, "--user") {
				continue
			}
			want, _ := command.Parse(spec.Example+strings.Replace(form, "X", "new", 1), 5, 1)
			got, err := command.Parse(command.ReplacePasswords(line, func(p command.Password) string {
				if p.User == "ana" && !p.New {
					return "new"
				}
				return p.Text
			}), 5, 1)
			if checked++; err != nil || got.Text != want.Text {
				t.Errorf("%s: got %v, %v, want %s", line, got, err, want.Text)
			}
		}
	}
	if checked < 100 {
		t.Errorf("only %d lines were checked", checked)
	}
}
