package session

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"
	"google.golang.org/protobuf/reflect/protoregistry"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command"
	"etcdscope/cluster/config"
	"etcdscope/cluster/etcdctl"
	"etcdscope/raft"
)

// TestOutside shows what real programs are told, and when. Lines are commands, or "ask MEMBER CALL METHOD JSON". In the
// end the run is saved and played again, without any program.
func TestOutside(t *testing.T) {
	datadriven.Walk(t, "testdata/outside", func(t *testing.T, path string) {
		s := begin(t, config.Config{Seed: 1, Nodes: 3, Profile: "etcd"}, Options{})
		var heard strings.Builder
		s.Subscribe(func(o *api.Op) { heard.WriteString(heardAs(t, s, o)) })
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			heard.Reset()
			for line := range strings.Lines(d.Input) {
				if err := say(t, s, strings.TrimSpace(line), &heard); err != nil {
					fmt.Fprintf(&heard, "%s: %v\n", strings.TrimSpace(line), err)
				}
			}
			if !s.ExternalHistoryIntact() {
				heard.WriteString("What a program was told is not true any more.\n")
			}
			return heard.String()
		})
		for _, v := range s.Violations() {
			t.Errorf("event %d breaks %s", v.Event, v.Name)
		}
		again, err := Load("again", strings.NewReader(saved(t, s)), Options{})
		if err != nil {
			t.Fatal(err)
		}
		closing(t, again)
		if again.EventHash() != s.EventHash() || again.StateHash() != s.StateHash() {
			t.Error("the saved run ends differently")
		}
	})
}

// say gives a command, or a message of a real program. A message is answered with the line that it becomes.
func say(t *testing.T, s *Session, line string, out *strings.Builder) error {
	t.Helper()
	words := strings.SplitN(line, " ", 5)
	if words[0] != "ask" {
		_, err := s.Exec(line)
		return err
	}
	kind, err := protoregistry.GlobalTypes.FindMessageByName(protoreflect.FullName("etcdserverpb." + words[3] + "Request"))
	if err != nil {
		t.Fatal(err)
	}
	m := kind.New().Interface()
	if len(words) > 4 {
		err = protojson.Unmarshal([]byte(words[4]), m)
	}
	rpc, ok := api.ParseRPC(words[2])
	if err != nil || !ok {
		t.Fatalf("%s: %v", line, err)
	}
	c, err := command.FromOutside(api.Caller{Via: raft.ID(words[1][1] - '0'), RPC: rpc}, m)
	if err == nil {
		err = s.Do(c)
	}
	if err == nil {
		fmt.Fprintf(out, "  %s\n", s.Event(s.Pos()).CommandLine())
	}
	return err
}

// heardAs writes what a program is told as JSON, in which nothing depends on the version of a library.
func heardAs(t *testing.T, s *Session, o *api.Op) string {
	t.Helper()
	out := fmt.Sprintf("%v %v: ", s.Now(), o.Caller.RPC)
	if o.Mode() != api.Streaming {
		if o.Err != "" {
			return out + o.Err + "\n"
		}
		return out + asJSON(t, etcdctl.Answer(o)) + "\n"
	}
	var all []string
	for _, m := range etcdctl.WatchAnswers(o) {
		all = append(all, asJSON(t, m))
	}
	return out + strings.Join(all, "; ") + "\n"
}

func asJSON(t *testing.T, m proto.Message) string {
	t.Helper()
	m = proto.Clone(m)
	if header := m.ProtoReflect().Descriptor().Fields().ByName("header"); header != nil {
		m.ProtoReflect().Clear(header)
	}
	raw, err := protojson.Marshal(m)
	var v any
	if err == nil {
		err = json.Unmarshal(raw, &v)
	}
	if err == nil {
		raw, err = json.Marshal(v)
	}
	if err != nil {
		t.Fatal(err)
	}
	return string(m.ProtoReflect().Descriptor().Name()) + " " + string(raw)
}
