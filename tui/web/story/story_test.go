package story

import (
	"slices"
	"strings"
	"testing"

	"etcdscope/cluster/session"
)

// TestRecord checks that the captions are true, and that each share code opens the state that its frame shows.
func TestRecord(t *testing.T) {
	r, err := Record()
	if err != nil {
		t.Fatal(err)
	}
	shown := make([]*Member, cluster.Nodes)
	for _, f := range r.Frames {
		for i, m := range f.Members {
			if m != nil {
				shown[i] = m
			}
		}
		if f.Code == "" || f.At%500 != 0 {
			continue
		}
		s, err := session.OpenShareCode(f.Code, session.Options{Dir: t.TempDir()})
		if err != nil {
			t.Fatal(err)
		}
		for i, m := range s.View().Members {
			if m.IsLeader() != (shown[i].Role == "leader") || int(m.Raft.Last) != len(shown[i].Rows[0]) {
				t.Errorf("at %d ms, the frame shows n%d as %+v, but the code opens %+v", f.At, m.ID, shown[i], m.Raft)
			}
		}
		s.Close()
	}
	var last []string
	for _, row := range shown[inspected-1].Rows {
		last = append(last, row[len(row)-1].Text)
	}
	if want := []string{"x=4", "fsync", "rev 4", "PUT"}; !slices.Equal(last, want) {
		t.Errorf("the last write is shown as %q, want %q", last, want)
	}
	if !slices.ContainsFunc(r.Messages, func(m *Message) bool { return m.Lost && m.Text == "x=2" }) {
		t.Error("no message with x=2 is lost in the partition")
	}
}

// TestFalseCaption checks that a story whose claim does not hold is not recorded.
func TestFalseCaption(t *testing.T) {
	scenes := Scenes()[:1]
	scenes[0].script = append(scenes[0].script, "expect leaders() == [n1]")
	if _, err := record(cluster, scenes); err == nil || !strings.Contains(err.Error(), "leaders()") {
		t.Errorf("got %v, want a failed expectation", err)
	}
}
