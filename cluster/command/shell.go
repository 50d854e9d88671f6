package command

import (
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/api"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/predicate"
	"etcdscope/raft"
)

// apiVersion is ignored at the start of a line, so that shell commands can be pasted unchanged, for example
// "ETCDCTL_API=3 etcdctl --endpoints n1:2379 get x".
const apiVersion = "ETCDCTL_API=3"

// programs are the program names that may precede a command.
var programs = []string{"etcdctl", "etcdutl"}

// ignored lists the etcdctl and etcdutl flags that have no effect unless the command declares them. The map value
// reports whether the flag takes an argument.
var ignored = map[string]bool{
	"--cacert": true, "--cert": true, "--key": true, "--dial-timeout": true, "--command-timeout": true,
	"--keepalive-time": true, "--keepalive-timeout": true, "--insecure-transport": false,
	"--insecure-skip-tls-verify": false, "--debug": false, "--cluster": false, "--insecure-discovery": false,
	"--hex": false, "--range": false, "--interactive": false, "--progress-notify": false, "--stream": false,
	"--max-request-bytes": true, "--max-recv-bytes": true, "--discovery-srv": true, "--discovery-srv-name": true,
	"--name": true, "--data-dir": true, "--initial-cluster-token": true, "--initial-advertise-peer-urls": true,
}

// begin returns the first word of the command name. Global flags between the program name and the command are kept and
// parsed with the command's own flags.
func (p *lineParser) begin() shellwords.Word {
	for {
		switch w, ok := p.read(); {
		case w.Text == apiVersion:
		case slices.Contains(programs, w.Text):
			p.program = w.Text
		case !ok || p.program == "" || !strings.HasPrefix(w.Text, "-"):
			return w
		default:
			p.words = append(p.words, w)
			if valued, known := ignored[w.Text]; !strings.Contains(w.Text, "=") && (valued || !known) {
				w, _ = p.read()
				p.words = append(p.words, w)
			}
		}
	}
}

// adapt translates or drops the flags of etcdctl and etcdutl.
func (p *lineParser) adapt() {
	words := withPassword(p.words)
	p.words = nil
	if p.program == "etcdctl" && p.spec.hasFlag("--write-out") {
		p.words = append(p.words, shellwords.Word{Text: "--write-out=simple", Col: 1, Unquoted: true})
	}
	if p.program == "etcdctl" && p.spec.Name == "defrag" && !slices.ContainsFunc(words, namesEndpoint) {
		p.words = append(p.words, shellwords.Word{Text: "n1", Col: 1, Unquoted: true}) // etcdctl's default endpoint
	}
	for i := 0; i < len(words); i++ {
		w := words[i]
		name, value, given := strings.Cut(w.Text, "=")
		valued, drop := ignored[name]
		drop = drop && p.program != "" && !p.spec.hasFlag(name) || name == "--write-out" && !p.spec.hasFlag(name)
		special := p.program != "" && (name == "--endpoints" || name == "--initial-cluster")
		switch {
		case w.Text == "--":
			p.words = append(p.words, words[i:]...)
			return
		case !w.Unquoted || !drop && !special:
			p.words = append(p.words, w)
			continue
		case !given && (valued || special || name == "--write-out") && i+1 < len(words):
			i++
			value = words[i].Text
		}
		p.translate(name, value, w.Col)
	}
}

// withPassword merges "--user NAME --password TEXT" into "--user NAME:TEXT".
func withPassword(words []shellwords.Word) []shellwords.Word {
	name, password := valueOf(words, "--user"), valueOf(words, "--password")
	if name < 0 || password < 0 {
		return words
	}
	out := slices.Clone(words)
	_, text, found := strings.Cut(out[password].Text, "--password=")
	if !found {
		text = out[password].Text
	}
	out[name].Text += ":" + text
	if found {
		return slices.Delete(out, password, password+1)
	}
	return slices.Delete(out, password-1, password+1)
}

// valueOf returns the index of the word that contains the value of flag, or -1 if there is none.
func valueOf(words []shellwords.Word, flag string) int {
	for i, w := range words {
		switch {
		case !w.Unquoted:
		case strings.HasPrefix(w.Text, flag+"="):
			return i
		case w.Text == flag && i+1 < len(words):
			return i + 1
		}
	}
	return -1
}

func namesEndpoint(w shellwords.Word) bool {
	return !strings.HasPrefix(w.Text, "-") || strings.HasPrefix(w.Text, "--endpoints") || w.Text == "--cluster"
}

// translate appends the simulator's equivalent of an etcdctl or etcdutl flag, if there is one.
func (p *lineParser) translate(name, value string, col int) {
	add := func(text string) { p.words = append(p.words, shellwords.Word{Text: text, Col: col, Unquoted: true}) }
	switch {
	case name == "--initial-cluster":
		add("--nodes=" + strconv.Itoa(1+strings.Count(value, ",")))
	case name == "--cluster" && p.spec.Name == "defrag":
		add("all")
	case name == "--endpoints":
		var members []string
		for address := range strings.SplitSeq(value, ",") {
			if id := p.at(address); id != raft.None {
				members = append(members, predicate.MemberName(id))
			}
		}
		switch {
		case !p.spec.hasFlag("--via"):
			for _, m := range members {
				add(m)
			}
		case len(members) == 1:
			add("--via=" + members[0])
		}
	}
}

// at returns the member whose client address or name matches address, or raft.None.
func (p *lineParser) at(address string) raft.ID {
	_, host, found := strings.Cut(address, "://")
	if !found {
		host = address
	}
	for id := raft.ID(1); int(id) <= p.nodes; id++ {
		name, _, _ := strings.Cut(host, ":")
		if host == strings.TrimPrefix(api.ClientURL(uint64(id)), "http://") || name == predicate.MemberName(id) {
			return id
		}
	}
	return raft.None
}

// hasFlag reports whether the command accepts the flag.
func (s *Spec) hasFlag(flag string) bool {
	f, _, _ := s.flag(flag)
	return f != nil
}
