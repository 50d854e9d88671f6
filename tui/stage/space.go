package stage

import (
	"etcdscope/cluster/api"
	"etcdscope/cluster/state"
	"etcdscope/lessons/i18n"
)

// space says how full the file of a member is, once that matters: half of it is used, or the cluster takes no new data.
func space(l i18n.Lang, m *state.MemberView) string {
	if m.Store == nil || m.Quota <= 0 {
		return ""
	}
	if !m.HasAlarm(api.AlarmNoSpace) && m.Store.Size < m.Quota/2 {
		return ""
	}
	return i18n.Full(l, int(m.Store.Size*100/m.Quota))
}
