package i18n

import (
	"strings"

	"etcdscope/lessons/copies"
)

// The name of each replication scheme, its rule, and an experiment to try.
var (
	copyNames = EnumTexts("copies-kind.*", copies.NumKinds)
	copyRules = EnumTexts("copies-kind.*.rule", copies.NumKinds)
	copyTries = EnumTexts("copies-kind.*.try", copies.NumKinds)
)

var copyNews = EnumTexts("copies-news.*", copies.NumCodes)

// guests holds the values that successive writes store in the naive replication demo: the names of people who book a
// seat. The first is the initial value.
var guests = [...]string{"free", "ana", "ben", "eva", "tom", "zoe"}

// ReplicationValue returns the value that the given write of the naive replication model stores. Write 0 is the initial
// value.
func ReplicationValue(write int) string {
	if write == 0 {
		return guests[0]
	}
	return guests[1+(write-1)%(len(guests)-1)]
}

// ReplicationScheme returns the name of the model's replication scheme, its rule, and an experiment to try.
func ReplicationScheme(l Lang, w *copies.Model) (name, rule, try string) {
	name = copyNames[w.Kind].In(l, "w", Number(w.W), "r", Number(w.R), "n", Number(len(w.Replicas)))
	return name, copyRules[w.Kind][l], copyTries[w.Kind][l]
}

// ReplicationEvent describes an event in the model.
func ReplicationEvent(l Lang, n copies.Event) string {
	who := ReplicationValue(n.Write)
	return copyNews[n.Code].In(l, "n", Number(n.Replica), "who", who, "name", strings.ToUpper(who[:1])+who[1:])
}

// ReplicationKeyHints returns the keyboard help of the naive replication demo in two groups: the keys that act on it,
// and the keys that restart it.
func ReplicationKeyHints(l Lang, w *copies.Model) [2][]string {
	act := []String{
		Text("copies-key.book"),
		Text("copies-key.next"),
		Text("copies-key.stop-start"),
		Text("copies-key.read"),
		Text("copies-key.quit"),
	}
	begin := []String{
		Text("copies-key.another-way"), Text("copies-key.more"), Text("copies-key.fewer"), Text("copies-key.again"),
	}
	if w.Kind == copies.Quorum {
		begin = append(begin, Text("copies-key.change"))
	}
	var keys [2][]string
	for i, all := range [][]String{act, begin} {
		for _, p := range all {
			keys[i] = append(keys[i], p.In(l, "n", Number(len(w.Replicas))))
		}
	}
	return keys
}

// ReplicationTable returns a table that shows, for each replication scheme, what happens to a write when copy 1 fails.
// The first row is the header.
func ReplicationTable(l Lang) [][]string {
	rows := [][]string{{"", Text("copies-table.at-first")[l], Text("copies-table.then")[l]}}
	add := func(k copies.Kind, w, r int) {
		name, _, _ := ReplicationScheme(l, copies.New(k, 3, w, r))
		answered, after := copies.CrashAfterAck(k, 3, w, r)
		rows = append(rows, []string{name, ReplicationEvent(l, answered), ReplicationEvent(l, after)})
	}
	for k := copies.One; k < copies.Quorum; k++ {
		add(k, 0, 0)
	}
	add(copies.Quorum, 1, 1)
	add(copies.Quorum, 2, 2)
	return rows
}
