package interop

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// masks replace values that differ between any two clusters: cluster and lease IDs, sizes and times. Revisions,
// versions, terms and key hashes are kept.
var masks = compileMasks(
	`("cluster_id":|"ClusterID" : |(?:in|to|from) cluster +)"?\w+"?`, `$1<cluster>`,
	`("ID":|"id":|"lease":|"ID" : |"Lease" : )\d{10,}`, `$1<lease>`,
	`\b[0-9a-f]{12,16}\b`, `<lease>`,
	`("ttl":|"TTL" : |remaining\()(\d\d|100)(\D)`, `$1<seconds>$3`,
	`\d[\d.]*[µm]?s\b(["\s.])`, `<time>$1`,
	`("(?:dbSize|dbSizeInUse|totalSize)":|"(?:DBSize|DBSizeInUse|Size)" : )\d+`, `$1<size>`,
	`\d+ kB`, `<size>`,
	`\d+%`, `<share>`,
	`(?m)("hash":|"Hash" : |^|│ +)\w+(,"revision":\d+,"totalKey"|\n"Revision" : \d+\n"Keys"|`+
		`(?:,| │) +\d+(?:,| │) +\d+(?:,| │) +<size>)`,
	`$1<hash with IDs>$2`,
	// Table widths depend on the contents, and protobuf randomizes whitespace.
	`(?m)^[┌├└].*\n`, ``,
	` +`, ` `,
)

// elections masks the values that depend on the number of elections: terms and the length of the log.
var elections = compileMasks(
	`("raft_term":|"RaftTerm" : )\d+`, `$1<term>`,
	`((?:true|false) │ )\d+ │ \d+ │ \d+ │`, `$1<term> │ <index> │ <index> │`,
)

type mask struct {
	what *regexp.Regexp
	with string
}

func compileMasks(pairs ...string) (all []mask) {
	for p := range slices.Chunk(pairs, 2) {
		all = append(all, mask{regexp.MustCompile(p[0]), p[1]})
	}
	return all
}

var (
	// Our member IDs are small numbers, so they are matched by context.
	decimalID = regexp.MustCompile(`("member_id":|"leader":|"ID":|"MemberID" : |"Leader" : |"ID" : )(\d+)()`)
	hexIDs    = []*regexp.Regexp{
		regexp.MustCompile(`("member_id":"|"ID":"|Member +|transferred from +)(\w+)()`),
		regexp.MustCompile(`(<n\d> to +)(\w+)()`),
		regexp.MustCompile(`()(\w+)((?:,| │) +(?:started|unstarted|3\.7\.\d))`),
	}
	// The last index and the applied index in a status.
	indexes = []*regexp.Regexp{
		regexp.MustCompile(`([rR]aft(?:Applied)?Index" ?: ?)(\d+)()`),
		regexp.MustCompile(`(false(?:,| │) +\d+(?:,| │) +)(\d+)()`),
		regexp.MustCompile(`(<first\+\d+>(?:,| │) +)(\d+)()`),
	}
	encodedKey     = regexp.MustCompile(`"key":"([\w+/=]{20,})"`)
	logged         = regexp.MustCompile(`(?m)^! (\{"level".*|\d{4}-\d\d-\d\dT.*)\n`)
	initialMembers = regexp.MustCompile(`(n\d=<peer\d>,?)+`)
	rows           = regexp.MustCompile(`(?m)(^(│ )?<(n|client)\d>.*\n)+`)
)

// mask removes the cluster-specific parts of an output. Member IDs become <n1> and so on.
func (sh *shell) mask(out string) string {
	out = logged.ReplaceAllStringFunc(out, failedCall)
	for i, p := range sh.addrs {
		out = strings.NewReplacer(p.client, fmt.Sprintf("<client%d>", i+1), p.peer, fmt.Sprintf("<peer%d>", i+1)).Replace(out)
	}
	member := func(id uint64) string { return sh.names[id] }
	out = replaceNumbers(replaceNumbers(out, 10, member, decimalID), 16, member, hexIDs...)
	if len(sh.names) == 1 { // etcd's log starts with more entries, so compare its growth
		out = replaceNumbers(out, 10, func(i uint64) string { return fmt.Sprint("first+", i-sh.first) }, indexes...)
	}
	out = encodedKey.ReplaceAllStringFunc(out, func(key string) string { // a lock's key ends in a lease ID
		plain, _ := base64.StdEncoding.DecodeString(encodedKey.FindStringSubmatch(key)[1])
		return fmt.Sprintf(`"key":base64(%q)`, plain)
	})
	for _, m := range masks {
		out = m.what.ReplaceAllString(out, m.with)
	}
	if len(sh.names) > 1 {
		for _, m := range elections {
			out = m.what.ReplaceAllString(out, m.with)
		}
	}
	// Endpoints respond in any order, and etcd gives a new member a random ID.
	out = initialMembers.ReplaceAllStringFunc(out, func(all string) string {
		return strings.Join(slices.Sorted(strings.SplitSeq(all, ",")), ",")
	})
	return rows.ReplaceAllStringFunc(out, func(all string) string {
		return strings.Join(slices.Sorted(strings.Lines(all)), "")
	})
}

// replaceNumbers replaces the second of each pattern's three groups with the name of its number, if it has one.
func replaceNumbers(out string, base int, name func(uint64) string, patterns ...*regexp.Regexp) string {
	for _, where := range patterns {
		out = where.ReplaceAllStringFunc(out, func(found string) string {
			m := where.FindStringSubmatch(found)
			if n, err := strconv.ParseUint(m[2], base, 64); err == nil && name(n) != "" {
				return m[1] + "<" + name(n) + ">" + m[3]
			}
			return found
		})
	}
	return out
}

// failedCall extracts the gRPC code and message of a rejected call from a log line.
func failedCall(line string) string {
	var entry struct{ Method, Error string }
	if json.Unmarshal([]byte(line[2:]), &entry) != nil || entry.Method == "" ||
		strings.Contains(entry.Error, "DeadlineExceeded") || strings.Contains(entry.Error, "Canceled") {
		return ""
	}
	return "! " + entry.Method + ": " + entry.Error + "\n"
}
