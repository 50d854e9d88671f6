package pane

import (
	"strconv"
	"strings"

	"etcdscope/cluster/logentry"
	"etcdscope/raft"
	"etcdscope/tui/frame"
)

// payload says in a few cells what an entry does to the store: "x=9", "del x", "no-op". The text is a
// stranger's: each part is cut to most cells (0: not at all), and it must be drawn with frame.Text.
func payload(e *raft.Entry, most int, tail string) string {
	info := logentry.Decode(e)
	cut := func(b []byte) string {
		if most == 0 {
			return frame.Safe(string(b))
		}
		return frame.Truncate(string(b), most, tail)
	}
	switch info.Kind {
	case logentry.Put:
		if info.IgnoreValue {
			return cut(info.Key) + "=?"
		}
		return cut(info.Key) + "=" + cut(info.Value)
	case logentry.Delete:
		return "del " + cut(info.Key) + rangeTail(info.End)
	case logentry.ConfChange:
		return confText(&info.Conf)
	case logentry.Compact:
		return "compact " + strconv.FormatInt(info.Number, 10)
	case logentry.AlarmActivate, logentry.AlarmDeactivate:
		return entryNames[info.Kind] + " " + info.Alarm.String()
	case logentry.Authenticate:
		return "login " + frame.Safe(string(info.Key))
	case logentry.Auth:
		return strings.TrimSpace(info.Auth.String() + " " + cut(info.Key) + " " + cut(info.Value))
	case logentry.Invalid:
		if e.Type == raft.EntryNormal {
			return strconv.Itoa(len(e.Data)) + " bytes"
		}
		return "conf"
	}
	return entryNames[info.Kind]
}

// entryNames are the entries of which the kind says enough, or the beginning.
var entryNames = [...]string{
	logentry.Other: "request", logentry.Noop: "no-op", logentry.Txn: "txn",
	logentry.LeaseGrant: "lease grant", logentry.LeaseRevoke: "lease revoke",
	logentry.LeaseCheckpoint: "lease checkpoint", logentry.AlarmList: "alarm list",
	logentry.AlarmActivate: "alarm activate", logentry.AlarmDeactivate: "alarm deactivate",
	logentry.Attributes: "member attributes",
}

// rangeTail marks a request for more than one key.
func rangeTail(end []byte) string {
	if len(end) == 0 {
		return ""
	}
	return ".."
}

// confText says what an entry does to the configuration: "add n4", "add learner n4, remove n1", "leave joint".
func confText(c *raft.ConfChange) string {
	if len(c.Changes) == 0 {
		return "leave joint"
	}
	b := line(nil)
	for i, one := range c.Changes {
		if i > 0 {
			b = b.text(", ")
		}
		verb := "change "
		if int(one.Type) < len(confVerbs) {
			verb = confVerbs[one.Type]
		}
		b = b.text(verb).member(one.Node)
	}
	return string(b)
}

var confVerbs = [...]string{
	raft.ConfChangeAddNode: "add ", raft.ConfChangeRemoveNode: "remove ",
	raft.ConfChangeUpdateNode: "update ", raft.ConfChangeAddLearnerNode: "learner ",
}
