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

// TestExternal records which responses external clients receive, and when. Each line is a command or "ask MEMBER CALL
// METHOD JSON". Finally the run is saved and replayed without clients.
func TestExternal(t *testing.T) {
	datadriven.Walk(t, "testdata/external", func(t *testing.T, path string) {
		s := begin(t, config.Config{Seed: 1, Nodes: 3, Profile: "etcd"}, Options{})
		var heard strings.Builder
		s.Subscribe(func(o *api.Op) { heard.WriteString(responseText(t, s, o)) })
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			heard.Reset()
			for line := range strings.Lines(d.Input) {
				if err := execLine(t, s, strings.TrimSpace(line), &heard); err != nil {
					fmt.Fprintf(&heard, "%s: %v\n", strings.TrimSpace(line), err)
				}
			}
			if !s.ExternalHistoryIntact() {
				heard.WriteString("What a program was told is not true any more.\n")
			}
			return heard.String()
		})
		for _, v := range s.Violations() {
			t.Errorf("event %d violates %s", v.Event, v.Name)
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

// execLine executes a command or an external request. For a request it returns the equivalent command line.
func execLine(t *testing.T, s *Session, line string, out *strings.Builder) error {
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
	c, err := command.FromExternal(api.Caller{Via: raft.ID(words[1][1] - '0'), RPC: rpc}, m)
	if err == nil {
		err = s.Do(c)
	}
	if err == nil {
		fmt.Fprintf(out, "  %s\n", s.Event(s.Pos()).CommandLine())
	}
	return err
}

// responseText formats a response as JSON that does not depend on library versions.
func responseText(t *testing.T, s *Session, o *api.Op) string {
	t.Helper()
	out := fmt.Sprintf("%v %v: ", s.Now(), o.Caller.RPC)
	if o.Mode() != api.Streaming {
		if o.Err != "" {
			return out + o.Err + "\n"
		}
		return out + asJSON(t, etcdctl.GRPCResponse(o)) + "\n"
	}
	var all []string
	for _, m := range etcdctl.WatchResponses(o) {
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
