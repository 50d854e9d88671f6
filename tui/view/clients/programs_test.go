package clients

import (
	"fmt"
	"strings"
	"testing"

	"etcdscope/scopetest/effort"
	"etcdscope/tui/view"
	"etcdscope/tui/view/viewtest"
)

func TestProgramsMatchState(t *testing.T) {
	viewtest.RunPrograms(t, effort.Pick(2, 12, 100),
		func(t *testing.T, in *view.Input, programs []*viewtest.Program, w, h int) {
			v := New()
			viewtest.Draw(t, v, in, 14+w%50, 1+h%26)
			f := viewtest.Draw(t, v, in, w, h)
			viewtest.CheckPrograms(t, f, in, programs)
			for _, p := range programs {
				created, first := p.Standing(in)
				if created == 0 {
					continue
				}
				in.Selection = view.Selection{Kind: view.Key, Member: in.Member().ID, Key: p.Key(), Lease: p.Lease}
				f, row := viewtest.Draw(t, v, in, w, h), ""
				for _, target := range in.Targets {
					if target.Selection == in.Selection {
						row = f.PlainText(target.Rect)
					}
				}
				if !strings.Contains(row, p.Name) || !strings.Contains(row, fmt.Sprint("rev ", created, " ")) ||
					strings.Contains(row, "★") != first {
					t.Errorf("%q shows %+v with create revision %d, first: %v\n%s", row, p, created, first, f.Trimmed())
				}
			}
		})
}

func TestProgramWaitsBehindSimulatedClient(t *testing.T) {
	r := start(t, "lock job\nrun 500ms")
	r.Campaign(&viewtest.Program{Client: 2, Name: "app", Lock: "job", Format: viewtest.HexQueue}, 2, 10)
	if text := viewtest.Draw(t, New(), r.Input(), 120, 35).Plain(); !strings.Contains(text, "★ c1") ||
		!strings.Contains(text, "↑ app") {
		t.Errorf("c1 holds the lock and app waits:\n%s", text)
	}
}
