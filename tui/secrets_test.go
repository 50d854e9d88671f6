package tui

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/hex"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc/metadata"

	"etcdscope/cluster/config"
	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
	"etcdscope/tui/plain"
	"etcdscope/tui/view"
	"etcdscope/tui/view/inspector"
	"etcdscope/tui/view/views"
	"etcdscope/tui/view/viewtest"
)

// The tests in this file send secrets through every entrance and then search every output for them.

// canary starts every password and foreign token in these tests.
const canary = "Kanarie"

// typedSecrets are lines with passwords: first valid ones, then mistakes.
var typedSecrets = []string{
	"user add root:Kanarie1", "user grant-role root root", "user add ana --new-user-password Kanarie2",
	"auth enable", "put k v --user root:Kanarie1 --tag right", "put k v --user root:Kanarie3 --tag wrong",
	`etcdctl --user root --password Kanarie1 user passwd "ana:Kanarie 4"`,
	`repeat 1 user list --user="ana:Kanarie 4" --tag changed; get k --user ana:Kanarie2 --tag old`,
	"get k --user root：Kanarie1", "get k --outside 900 --via n1 --token Kanarie5.3",
	"call Authenticate " + base64.StdEncoding.EncodeToString([]byte("\n\x01a\x12\x08Kanarie6")) + " --outside 901",
	"user add eva Kanarie7", "usr add eva:Kanarie8", "get k --usr root:Kanarie9", `user add "eva:Kanarie10`,
	"user add eva:Kanarie11 --no-password", "user add eva:" + strings.Repeat(canary, 11), "get k --password Kanarie12",
	"user add :Kanarie13", "user get eva:Kanarie14",
}

// assertSecret fails if text contains one of the secrets, as it is, in hexadecimal or in base64.
func assertSecret(t *testing.T, what, text string, secrets ...string) {
	t.Helper()
	dense := strings.Join(strings.Fields(text), "") // joins the bytes of a hex dump
	for _, s := range append(secrets, canary) {
		forms := []string{s, hex.EncodeToString([]byte(s))}
		for shift := range 3 { // the encoding depends on the offset
			whole := s[shift:][:(len(s)-shift)/3*3]
			forms = append(forms, base64.StdEncoding.EncodeToString([]byte(whole)))
		}
		for _, form := range forms {
			if i := strings.Index(dense, form); i >= 0 {
				t.Errorf("%s contains %s: %q", what, s, dense[max(0, i-80):min(len(dense), i+80)])
				return
			}
		}
	}
}

// assertSessionSecret searches everything that can be shown or written of s. The share code must replay.
func assertSessionSecret(t *testing.T, s *session.Session, secrets ...string) {
	t.Helper()
	code, err := s.ShareCode()
	if err != nil {
		t.Error(err)
		return
	}
	shared, err := session.OpenShareCode(code, session.Options{Dir: t.TempDir()})
	if err != nil {
		t.Errorf("the share code does not replay: %v", err)
		return
	}
	defer shared.Close()
	assertSecret(t, "the share code", session.NewCrash(shared, "").Report, secrets...)
	assertSecret(t, "a crash report", session.NewCrash(s, "").Report, secrets...)
	assertFilesSecret(t, s, secrets)
	var shown []string
	in := (&viewtest.Run{Session: s}).Input()
	for _, v := range views.All() {
		in.Targets = nil
		shown = append(append(shown, viewtest.Draw(t, v, in, 200, 55).Trimmed()), v.Describe(in)...)
		for _, target := range in.Targets {
			in.Selection = target.Selection
			shown = append(shown, inspector.Describe(in)...)
		}
	}
	for _, e := range s.CommandEvents() {
		for _, in.Selection = range []view.Selection{{Kind: view.Event, Event: e.ID}, {Kind: view.Request, Op: e.Op}} {
			shown = append(append(shown, inspector.Describe(in)...), i18n.Event(i18n.English, e))
		}
	}
	assertSecret(t, "a view", strings.Join(shown, "\n"), append(secrets, "$2a$04$")...)
}

func assertFilesSecret(t *testing.T, s *session.Session, secrets []string) {
	t.Helper()
	dir := t.TempDir()
	path := func(name string) string { return "'" + filepath.Join(dir, name) + "'" }
	for _, line := range []string{"save " + path("run"), "export n1 " + path("n1")} {
		if _, err := s.Exec(line); err != nil {
			t.Errorf("%s: %v", line, err)
		}
	}
	if info, err := os.Stat(filepath.Join(dir, "run")); err != nil || info.Mode() != 0o600 && runtime.GOOS != "windows" {
		t.Errorf("others can read the saved session: %v, %v", info, err)
	}
	err := filepath.WalkDir(dir, func(name string, e fs.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		data, err := os.ReadFile(name)
		assertSecret(t, name, string(bytes.TrimRight(data, "\x00")), secrets...)
		return err
	})
	if err != nil {
		t.Error(err)
	}
}

func assertTypedLoginsWork(t *testing.T, s *session.Session) {
	t.Helper()
	const failed = "etcdserver: authentication failed, invalid user ID or password"
	want := map[string]string{"right": "", "wrong": failed, "changed": "etcdserver: permission denied", "old": failed}
	got := map[string]string{}
	for _, o := range s.View().Ops {
		if o.Caller.Tag != "" && o.ReturnEvent != 0 {
			got[o.Caller.Tag] = o.Err
		}
	}
	if !maps.Equal(got, want) {
		t.Errorf("got the errors %q, want %q", got, want)
	}
}

func TestPromptKeepsSecrets(t *testing.T) {
	whileServing(t, func(t *testing.T, v *served) {
		look := func() {
			synctest.Wait()
			v.asks(func(m *App) {
				assertSecret(t, "the screen", m.Frame().Trimmed(), "$2a$04$")
				if p := m.ScreenText().Prompt; p != nil {
					assertSecret(t, "the web page", p.Value+p.Help)
				}
			})
		}
		for _, line := range typedSecrets {
			v.asks(func(m *App) { m.dialogs = nil; m.prompt.Start(""); m.reader.paste(line) })
			v.Key("end")
			look()
			v.Key("enter")
			look()
			v.asks(func(m *App) { m.prompt.Start(""); m.reader.key("up") })
			v.Key("end")
			look()
			v.asks(func(m *App) {
				if m.prompt.Open = false; m.Execute("run 50ms") != nil {
					t.Error("cannot run")
				}
			})
		}
		v.asks(func(m *App) {
			assertTypedLoginsWork(t, m.session)
			assertSessionSecret(t, m.session)
		})
	})
}

func TestPlainModeKeepsSecrets(t *testing.T) {
	s := viewtest.Start(t, config.Config{Seed: 7, Nodes: 1, Profile: config.ProfileEtcd}, "run 3s").Session
	var out strings.Builder
	input := strings.Join(typedSecrets, "\nrun 100ms\nwhy\n") + "\nrequests\nuser add eva:Kanarie15\nundo\nshare\n"
	if err := plain.Run(plain.Options{Session: s}, strings.NewReader(input), &out); err != nil {
		t.Fatal(err)
	}
	assertSecret(t, "the output", out.String(), "$2a$04$")
	assertTypedLoginsWork(t, s)
	assertSessionSecret(t, s)
}

func TestClientPortKeepsSecrets(t *testing.T) {
	whileServing(t, func(t *testing.T, v *served) {
		users, kv, ctx := pb.NewAuthClient(v.dial("n1")), pb.NewKVClient(v.dial("n2")), t.Context()
		as := func(token string) context.Context { return metadata.AppendToOutgoingContext(ctx, "token", token) }
		expect := func(want error) func(any, error) {
			return func(_ any, err error) {
				t.Helper()
				if rpctypes.Error(err) != want {
					t.Fatalf("got %v, want %v", err, want)
				}
			}
		}
		expect(nil)(users.UserAdd(ctx, &pb.AuthUserAddRequest{Name: "root", Password: "Kanarie1", HashedPassword: canary}))
		expect(nil)(users.UserChangePassword(ctx, &pb.AuthUserChangePasswordRequest{Name: "root", Password: "Kanarie2"}))
		expect(nil)(users.UserGrantRole(ctx, &pb.AuthUserGrantRoleRequest{User: "root", Role: "root"}))
		expect(nil)(users.AuthEnable(ctx, &pb.AuthEnableRequest{}))
		login, err := users.Authenticate(ctx, &pb.AuthenticateRequest{Name: "root", Password: "Kanarie2"})
		expect(nil)(login, err)
		put := &pb.PutRequest{Key: []byte("k"), Value: []byte("v")}
		expect(nil)(kv.Put(as(login.Token), put))

		// Nothing in a saved session opens the door.
		var saved string
		v.asks(func(m *App) { saved = session.NewCrash(m.session, "").Report })
		hashes := regexp.MustCompile(`\$2a\$\S{56}`).FindAllString(saved, -1)
		tokens := regexp.MustCompile(`--token (\w+\.\d+)`).FindStringSubmatch(saved)
		if len(hashes) == 0 || tokens == nil {
			t.Fatalf("no hash or no token in\n%s", saved)
		}
		for _, password := range append(hashes, "Kanarie1", "$wrong$", "") {
			expect(rpctypes.ErrAuthFailed)(users.Authenticate(ctx, &pb.AuthenticateRequest{Name: "root", Password: password}))
		}
		for _, token := range []string{tokens[1], "Kanarie3.4", "Kanarie4", "invalid.4"} {
			expect(rpctypes.ErrInvalidAuthToken)(kv.Put(as(token), put))
		}
		time.Sleep(time.Second)
		v.asks(func(m *App) { assertSessionSecret(t, m.session, login.Token[:12]) })
	})
}

func TestSharingExternalValuesWarnsFirst(t *testing.T) {
	whileServing(t, func(t *testing.T, v *served) {
		if _, _, err := v.program("n1")(); err != nil {
			t.Fatal(err)
		}
		v.Key("y")
		v.reads("The code will contain every key and value")
		v.Key("y")
		v.reads("es" + session.EngineVersion + "-")
		v.Key("esc")
		v.types("share")
		v.reads("the code would contain every key and value")
		v.types("share")
		v.reads("es" + session.EngineVersion + "-")
	})
}
