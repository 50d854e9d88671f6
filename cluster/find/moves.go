package find

import (
	"regexp"
	"slices"
	"strings"

	"etcdscope/cluster/command/shellwords"
)

// vocabulary is what a search may do.
//
// A move is a list of steps separated by semicolons. "@NAME" waits for an event, "@long" for longer than a request's
// timeout, and anything else is a command. Besides the roles of a step, a command can contain TARGET (a role or a
// member), OTHER (any member) and KEY. Unless a move ends with a wait, the search usually
// continues with one, for a time or for one of the triggers.
type vocabulary struct {
	moves, triggers []string
	focus           []string // moves that are specific to the condition
}

// common is part of every search.
var common = vocabulary{
	moves: []string{
		"crash TARGET", "isolate TARGET", "heal;isolate TARGET", "heal;partition TARGET,OTHER", "cut TARGET->OTHER",
		"campaign OTHER", "align", "put KEY $value --via TARGET", "put KEY $value --via TARGET",
	},
	triggers: []string{
		"elected", "elected", "propose", "append_ok", "durable", "commit_advanced", "candidate", "client_response",
	},
}

// A topic extends the vocabulary if its pattern matches the condition. NAME stands for the pattern's first group, which
// is the tag or name that the condition refers to. Offering every command in every search would bury the relevant ones.
type topic struct {
	pattern *regexp.Regexp
	vocabulary
}

func about(pattern string, moves ...string) topic {
	return topic{regexp.MustCompile(pattern), vocabulary{focus: moves}}
}

func (t topic) waitingFor(triggers ...string) topic {
	t.triggers = triggers
	return t
}

// argument matches the opening parenthesis of a call and captures a tag.
const argument = `\(\s*["']?(\w+)`

var topics = []topic{
	about(`split_vote|candidate\b|max_term`, "crash $leader;align", "campaign TARGET OTHER"),
	// Logs diverge when a leader is cut off before it has replicated its entries.
	about(`truncat|backtrack|log_match|completeness|state_machine|vote_rejected|last\(`,
		"heal;isolate $actor;@elected", "heal;partition $actor,OTHER;@elected",
		"heal;partition $leader,OTHER;put KEY $value --via $leader;@elected", "heal;@elected"),
	about(`snapshot|compacted\)`,
		"flag snapshot-count 1;flag snapshot-catchup-entries 1;isolate $follower", "put KEY $value --via $leader"),
	about(`stale_read|linearizable|read_|all_invariants|\bget\b`,
		"get KEY --serializable --via TARGET --by c2", "get KEY --via OTHER --by c2",
		"put KEY $value --via $leader;@client_response;get KEY --serializable --via OTHER --by c2"),
	about(`resp`+argument,
		"put KEY $value --via TARGET --tag NAME", "get KEY --via TARGET --by c2 --tag NAME",
		"get KEY --serializable --via TARGET --by c2 --tag NAME"),
	about(`timed_out|unknown|timeout|failed`, "@long", "put KEY $value --via TARGET;@propose;isolate $actor;@long"),
	about(`wal|durab|stable|poweroff|persist|all_invariants`,
		"poweroff TARGET", "poweroff TARGET;restart $down", "poweroff all;restart all",
		"put KEY $value;@client_response").waitingFor("wal_write", "wal_write"),
	// Only a write that spans several sectors can be torn.
	about(`wal_repaired`, "put KEY $value --val-size 4000;@wal_write;poweroff $actor;restart $actor"),
	about(`watch`+argument+`|watch_`,
		"watch KEY --via OTHER --by c2 --tag NAME", "watch KEY --require-leader --via OTHER --by c2 --tag NAME",
		"watch KEY --rev 1 --via OTHER --by c2 --tag NAME", "slow NAME",
		"put KEY $value;@client_response").waitingFor("watch_event"),
	about(`compact|cancelled`, "compact now", "put KEY $value;@client_response;compact now;@client_response"),
	about(`lease`+argument+`|lease_|keepalive`,
		"lease grant 2 --tag NAME;@client_response", "put KEY $value --lease NAME", "@long",
		"lease grant 2 --tag NAME;@client_response;lease keep-alive NAME --via TARGET", "isolate TARGET;@long"),
	about(`\block`+argument+`|lock_`,
		"lock NAME --ttl 2 --by c1;@lock_held;lock NAME --ttl 2 --by c2", "lock NAME --ttl 2 --by c3",
		"client pause c1;@long", "client resume c1").waitingFor("lock_held"),
	about(`\b(?:holds|claim|waits_for)`+argument,
		"lock job --ttl 2 --by c1 --tag NAME", "lock job --ttl 2 --by c2 --tag NAME", "unlock NAME", "client pause c1",
		"@long").waitingFor("lock_held"),
	about(`\belection`+argument,
		"elect NAME $value --ttl 2 --by c1", "elect NAME $value --ttl 2 --by c2", "client pause c1", "@long"),
	about(`tombstone|has_key|\bdel`, "del KEY --via TARGET"),
	about(`transfer|move_leader`, "move-leader OTHER"),
	about(`pause|resume`, "pause TARGET", "resume OTHER"),
	about(`conf_|member_|learner|members\(\)\)\s*[=!<>]|voters\(\)\)\s*[=!<>]`,
		"member add --learner", "member add", "member remove OTHER", "member promote OTHER"),
	about(`defrag|db_size`, "defrag OTHER"),
}

// The keys and the values that a condition refers to.
var (
	keyPattern   = regexp.MustCompile(`\b(?:kv|kv_at|has_key|key|tombstone)\(\s*\w+\s*,\s*["']?([\w./-]+)`)
	valuePattern = regexp.MustCompile(`(?:kv\([^)]*\)|\.value)\s*==\s*"([\w./-]+)"`)
)

// vocabularyFor returns the moves and triggers that may help to satisfy the condition with the given source.
func vocabularyFor(source string) vocabulary {
	v := vocabulary{triggers: slices.Clone(common.triggers)}
	for _, t := range topics {
		if !t.pattern.MatchString(source) {
			continue
		}
		v.triggers = append(v.triggers, t.triggers...)
		v.focus = append(v.focus, substitute(t.focus, "NAME", captures(t.pattern, source, "a"))...)
	}
	v.focus = append(v.focus, substitute([]string{"put KEY NAME"}, "NAME", captures(valuePattern, source))...)
	keys := captures(keyPattern, source, "x")
	v.moves, v.focus = substitute(common.moves, "KEY", keys), substitute(v.focus, "KEY", keys)
	return v
}

// captures returns the distinct matches of the pattern's first group, or the defaults if there are none.
func captures(pattern *regexp.Regexp, source string, defaults ...string) (found []string) {
	for _, match := range pattern.FindAllStringSubmatch(source, -1) {
		if len(match) > 1 && match[1] != "" && !slices.Contains(found, match[1]) {
			found = append(found, match[1])
		}
	}
	if found == nil {
		return defaults
	}
	return found
}

// substitute returns each move once for every word, with that word in place of the placeholder.
func substitute(moves []string, placeholder string, words []string) (out []string) {
	for _, move := range moves {
		for _, word := range words {
			out = append(out, strings.ReplaceAll(move, placeholder, shellwords.Quote(word)))
		}
	}
	return out
}
