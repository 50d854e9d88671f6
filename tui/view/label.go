package view

import (
	"cmp"
	"strconv"
	"strings"
	"unicode/utf8"

	"etcdscope/cluster/api"
	"etcdscope/cluster/logentry"
	"etcdscope/raft"
	"etcdscope/tui/frame"
)

const ellipsis = "…"

// ShortenKey escapes a key and truncates it to at most width cells. It removes the beginning, because keys tend to
// share a prefix: "/services/web/1" becomes "…/web/1". The running time does not depend on the key's length.
func ShortenKey(key string, width int) string {
	if width <= 0 {
		return ""
	}
	if len(key) <= utf8.UTFMax*width && frame.Width(key) <= width {
		return frame.Safe(key)
	}
	start := len(key)
	for used := 1; start > 0; {
		_, size := utf8.DecodeLastRuneInString(key[:start])
		if used += frame.Width(key[start-size : start]); used > width {
			break
		}
		start -= size
	}
	return ellipsis + frame.Safe(key[start:])
}

// ShortenValue escapes a value and truncates it at the end to at most width cells. The running time does not depend on
// the value's length.
func ShortenValue[S ~string | ~[]byte](value S, width int) string {
	if width <= 0 {
		return ""
	}
	return frame.Truncate(string(value[:min(len(value), utf8.UTFMax*(width+1))]), width, ellipsis)
}

// KeyValue returns "key=value" in at most width cells. If both parts are too long, each gets half of the width.
func KeyValue(key, value []byte, width int) string {
	k, v := ShortenKey(string(key), width), ShortenValue(value, width)
	room := width - len("=")
	if frame.Width(k)+frame.Width(v) <= room {
		return k + "=" + v
	}
	if room < 2 {
		return k
	}
	k = ShortenKey(string(key), max(room/2, room-frame.Width(v)))
	return k + "=" + ShortenValue(value, room-frame.Width(k))
}

// EntryLabel describes a log entry in at most width cells, for example "seat=ana", "del seat" or "no-op". Labels use
// etcdctl's command names and are not translated.
func EntryLabel(e *raft.Entry, width int) string {
	info := logentry.Decode(e)
	text := entryNames[info.Kind]
	switch info.Kind {
	case logentry.Put:
		if !info.IgnoreValue {
			return KeyValue(info.Key, info.Value, width)
		}
		text += ShortenKey(string(info.Key), width-len(text))
	case logentry.Delete:
		suffix := ""
		if len(info.End) > 0 {
			suffix = ".."
		}
		text += ShortenKey(string(info.Key), width-len(text)-len(suffix)) + suffix
	case logentry.ConfChange:
		text = confLabel(&info.Conf)
	case logentry.Compact:
		text += strconv.FormatInt(info.Number, 10)
	case logentry.AlarmActivate, logentry.AlarmDeactivate:
		text += info.Alarm.String()
	case logentry.Authenticate:
		text += ShortenValue(info.Key, width)
	case logentry.Auth:
		text = strings.TrimSpace(info.Auth.String() + " " + ShortenValue(info.Key, width) + " " +
			ShortenValue(info.Value, width))
	case logentry.Invalid:
		text = strconv.Itoa(len(e.Data)) + " bytes"
	}
	return ShortenValue(text, width)
}

var entryNames = [...]string{
	logentry.Other: "request", logentry.Noop: "no-op", logentry.Put: "put ", logentry.Delete: "del ",
	logentry.Txn: "txn", logentry.Compact: "compact ", logentry.LeaseGrant: "lease grant",
	logentry.LeaseRevoke: "lease revoke", logentry.LeaseCheckpoint: "lease checkpoint",
	logentry.AlarmList: "alarm list", logentry.AlarmActivate: "alarm ", logentry.AlarmDeactivate: "disarm ",
	logentry.Authenticate: "login ", logentry.Attributes: "member attributes",
}

// confLabel describes a configuration change, such as "add n4, remove n1".
func confLabel(c *raft.ConfChange) string {
	if len(c.Changes) == 0 {
		return "leave joint"
	}
	parts := make([]string, len(c.Changes))
	for i, change := range c.Changes {
		verb := "change "
		if int(change.Type) < len(confVerbs) {
			verb = confVerbs[change.Type]
		}
		parts[i] = verb + api.MemberName(change.Node)
	}
	return strings.Join(parts, ", ")
}

var confVerbs = [...]string{
	raft.ConfChangeAddNode: "add ", raft.ConfChangeRemoveNode: "remove ",
	raft.ConfChangeUpdateNode: "update ", raft.ConfChangeAddLearnerNode: "learner ",
}

// MessageName returns the name that the Raft paper or dissertation gives to a message type. A response has the name of
// its request; see [IsResponse]. The type's String method returns etcd's name.
func MessageName(t raft.MessageType) string {
	switch t {
	case raft.MsgApp, raft.MsgAppResp:
		return "AppendEntries"
	case raft.MsgVote, raft.MsgVoteResp:
		return "RequestVote"
	case raft.MsgPreVote, raft.MsgPreVoteResp:
		return "PreVote"
	case raft.MsgHeartbeat, raft.MsgHeartbeatResp:
		return "heartbeat"
	case raft.MsgReadIndex, raft.MsgReadIndexResp:
		return "ReadIndex"
	case raft.MsgSnap:
		return "InstallSnapshot"
	case raft.MsgProp:
		return "proposal"
	}
	return strings.TrimPrefix(t.String(), "Msg")
}

// IsResponse reports whether messages of type t respond to another message.
func IsResponse(t raft.MessageType) bool { return strings.HasSuffix(t.String(), "Resp") }

// ClientName returns a client's short name as defined by the lesson, the user or its program, or by default "c1", "c2"
// and so on.
func (in *Input) ClientName(id int) string {
	name := ""
	if id >= 1 && id <= len(in.Names) {
		name = in.Names[id-1]
	}
	if name == "" && in.View != nil {
		name = in.View.ClientName(id)
	}
	return frame.Safe(cmp.Or(name, "c"+strconv.Itoa(id)))
}
