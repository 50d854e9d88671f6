package story

import (
	"fmt"
	"reflect"
	"slices"

	"etcdscope/cluster/api"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/logentry"
	"etcdscope/cluster/session"
	"etcdscope/cluster/state"
	"etcdscope/mvcc"
	"etcdscope/raft"
)

const (
	frameInterval = 5 * clock.Millisecond
	codeInterval  = 100 * clock.Millisecond
	responseShown = 60 * clock.Millisecond // how long a member displays a response
	inspected     = raft.ID(2)             // member whose storage layers are recorded
)

// Frame is the state of the cluster at one time.
type Frame struct {
	At      int       `json:"at"`
	Timers  []int     `json:"timers"`         // percentage left of each election timer; 0 if it does not run
	Members []*Member `json:"members"`        // nil for a member that is as in the previous frame
	Code    string    `json:"code,omitempty"` // share code of this state
}

// Member is the state of one member.
type Member struct {
	Role    string    `json:"role"` // "follower", "candidate", "leader" or "down"
	Term    raft.Term `json:"term"`
	Cut     bool      `json:"cut,omitempty"`     // whether the link to the next member of the ring is cut
	Request string    `json:"request,omitempty"` // the put that it is serving or has just answered
	Done    bool      `json:"done,omitempty"`    // whether Request has succeeded
	// Rows holds the log. For the inspected member, the WAL, the store and the watch follow, aligned with the log.
	Rows [][]Cell `json:"rows"`
}

// Cell is a log entry, or what a storage layer made of it. The zero value is an empty cell.
type Cell struct {
	Text  string    `json:"text,omitempty"`
	Term  raft.Term `json:"term,omitempty"`
	Final bool      `json:"final,omitempty"` // whether it is committed or, in the WAL, durable
}

// Message is a Raft message.
type Message struct {
	From    raft.ID   `json:"from"`
	To      raft.ID   `json:"to"`
	Sent    int       `json:"sent"`
	Arrives int       `json:"arrives"`
	Term    raft.Term `json:"term"`
	Kind    string    `json:"kind"`           // "vote", "append", "heartbeat" or "response"
	Text    string    `json:"text,omitempty"` // the last entry that it carries
	Lost    bool      `json:"lost,omitempty"`
}

// sample replays the history of s and fills in the frames and messages.
func (r *Recording) sample(s *session.Session) error {
	end, previous, messages := s.Now(), make([]*Member, s.Config().Nodes), map[uint64]*Message{}
	for at := clock.Time(0); at <= end; at += frameInterval {
		if err := s.SeekTime(at); err != nil {
			return err
		}
		v, f := s.View(), Frame{At: milliseconds(at), Members: make([]*Member, len(previous))}
		newRole := false
		for i, m := range v.Members {
			if now := memberOf(v, m, at); !reflect.DeepEqual(now, previous[i]) {
				newRole = newRole || previous[i] == nil || previous[i].Role != now.Role
				f.Members[i], previous[i] = now, now
			}
			f.Timers = append(f.Timers, timerOf(m))
		}
		r.addMessages(v, messages)
		begins := func(scene Span) bool { return scene.From <= f.At && f.At < scene.From+milliseconds(frameInterval) }
		if newRole || at%codeInterval == 0 || slices.ContainsFunc(r.Scenes, begins) {
			var err error
			if f.Code, err = s.ShareCode(); err != nil {
				return err
			}
		}
		r.Frames = append(r.Frames, f)
	}
	return nil
}

func timerOf(m *state.MemberView) int {
	if ticks, runs := m.ElectionTimer(); runs {
		return 100 * ticks / max(1, m.Raft.Timeout)
	}
	return 0
}

var roles = [...]string{
	raft.Follower: "follower", raft.PreCandidate: "candidate", raft.Candidate: "candidate", raft.Leader: "leader",
}

func memberOf(v *state.View, m *state.MemberView, now clock.Time) *Member {
	next := m.ID%raft.ID(len(v.Members)) + 1
	out := &Member{Role: roles[m.Raft.Role], Term: m.Raft.Term, Cut: v.Links.At(m.ID, next).Cut}
	if !m.Up {
		out.Role = "down"
	}
	log := []Cell{}
	for i := m.Raft.First; i <= m.Raft.Last; i++ {
		e, _ := m.Raft.Entry(i)
		log = append(log, Cell{label(&e), e.Term, i <= m.Raft.Commit})
	}
	if out.Rows = [][]Cell{log}; m.ID == inspected {
		out.Rows = append(out.Rows, layersOf(v, m, log)...)
	}
	for _, o := range v.Writes() {
		e, ok := m.Raft.Entry(o.Index)
		shown := o.State == api.OpPending || o.State == api.OpDone && now-o.ReturnTime < responseShown
		if ok && e.Term == o.Term && o.Via == m.ID && m.Up && shown {
			out.Request, out.Done = "put "+label(&e), o.State == api.OpDone
		}
	}
	return out
}

// layersOf returns the WAL records, revisions and watch events that resulted from the log entries of m. It relies on
// each put of the story having a different value.
func layersOf(v *state.View, m *state.MemberView, log []Cell) [][]Cell {
	wal, store, watch := make([]Cell, len(log)), make([]Cell, len(log)), make([]Cell, len(log))
	for i, c := range log {
		if wal[i] = (Cell{Text: "write", Term: c.Term}); m.Raft.First+raft.Index(i) <= m.Raft.DurableIndex {
			wal[i].Text, wal[i].Final = "fsync", true
		}
	}
	place := func(row []Cell, e *mvcc.Event, text string) {
		if i := slices.IndexFunc(log, func(c Cell) bool { return c.Text == pair(e.KV.Key, e.KV.Value) }); i >= 0 {
			row[i] = Cell{text, log[i].Term, true}
		}
	}
	if m.Store != nil {
		for _, e := range m.Store.Recent(len(log)) {
			place(store, &e, fmt.Sprint("rev ", e.KV.ModRevision))
		}
	}
	for _, o := range v.Ops {
		for _, e := range o.Received {
			place(watch, &e, "PUT")
		}
	}
	return [][]Cell{wal, store, watch}
}

// label returns the text of a log entry. The story has only puts and the empty entries of new leaders.
func label(e *raft.Entry) string {
	if info := logentry.Decode(e); info.Kind == logentry.Put {
		return pair(info.Key, info.Value)
	}
	return "no-op"
}

func pair(key, value []byte) string { return string(key) + "=" + string(value) }

// addMessages records the messages in flight that are not in seen yet, and updates the fate of the others.
func (r *Recording) addMessages(v *state.View, seen map[uint64]*Message) {
	for _, m := range v.InFlight {
		if seen[m.ID] == nil {
			out := &Message{
				From: m.From, To: m.To, Sent: milliseconds(m.SentAt), Arrives: milliseconds(m.DeliverAt),
				Term: v.Members[m.From-1].Raft.Term, Kind: "response",
			}
			switch {
			case m.Type == raft.MsgVote, m.Type == raft.MsgPreVote:
				out.Kind = "vote"
			case m.Type == raft.MsgApp && len(m.Entries) > 0:
				out.Kind, out.Text = "append", label(&m.Entries[len(m.Entries)-1])
			case m.Type == raft.MsgApp, m.Type == raft.MsgHeartbeat:
				out.Kind = "heartbeat"
			}
			seen[m.ID], r.Messages = out, append(r.Messages, out)
		}
		seen[m.ID].Lost = m.Lost
	}
}
