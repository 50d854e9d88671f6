package interop

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"google.golang.org/protobuf/proto"
)

// lineTimeout is the time limit for one line of a transcript.
const lineTimeout = 40 * time.Second

// prelude defines shell functions for every line. Retries are needed because etcd rejects member add until the members
// have been connected for 5 s.
const prelude = `patiently() { until "$@" >.out 2>&1; do sleep 0.2; done; cat .out; }
`

var realEtcdctl = newProgram(".", "etcdctl")

// shell executes the lines of a transcript. Most are passed to sh; see do for the exceptions.
type shell struct {
	t       *testing.T
	cluster served
	addrs   []memberAddrs
	dir     string
	env     []string
	names   map[uint64]string // member names by ID
	first   uint64            // last log index before the first line
	jobs    []*job            // background jobs, oldest first
	last    string            // output of the last command
}

func newShell(t *testing.T, start starter, size int) *shell {
	sh := &shell{t: t, dir: t.TempDir(), addrs: newMemberAddrs(t, size+1), names: map[uint64]string{}}
	for _, p := range []program{realEtcdctl, etcdutl} {
		path, err := p.path()
		check(t, err)
		check(t, os.Symlink(path, filepath.Join(sh.dir, p.name)))
	}
	sh.cluster = start(t, sh.addrs, size)
	var all []string
	for i, p := range sh.addrs {
		sh.env = append(sh.env, fmt.Sprintf("CLIENT%d=%s", i+1, p.client), fmt.Sprintf("PEER%d=%s", i+1, p.peer))
		all = append(all, p.client)
	}
	sh.env = append(sh.env, "ALL="+strings.Join(all[:size], ","), "ETCDCTL_ENDPOINTS="+all[0],
		"PATH="+sh.dir+string(filepath.ListSeparator)+os.Getenv("PATH"))
	return sh
}

// awaitMembers waits until all initial members are serving and have a storage version, and stores their IDs in $N1 and
// so on.
func (sh *shell) awaitMembers() error {
	_, err := sh.do(`ETCDCTL_ENDPOINTS=$ALL patiently etcdctl endpoint health
		for e in $(echo $ALL | tr , ' '); do
			ETCDCTL_ENDPOINTS=$e patiently sh -c 'etcdctl endpoint status -w json | grep storageVersion...3.7'
		done`)
	if m := indexes[0].FindStringSubmatch(sh.run("etcdctl endpoint status -w json")); m != nil {
		sh.first, _ = strconv.ParseUint(m[2], 10, 64)
	}
	sh.run("etcdctl member list")
	for _, m := range regexp.MustCompile(`(\w+), started, (n\d)`).FindAllStringSubmatch(sh.last, -1) {
		sh.setVar(strings.ToUpper(m[2]), m[1])
	}
	return err
}

// setVar sets a shell variable. N1, N2 and so on hold member IDs.
func (sh *shell) setVar(name, value string) {
	sh.env = append(sh.env, name+"="+value)
	if id, err := strconv.ParseUint(value, 16, 64); err == nil && name[0] == 'N' {
		sh.names[id] = strings.ToLower(name)
	}
}

func (sh *shell) close() {
	for _, j := range sh.jobs {
		j.cancel()
		<-j.ended
	}
	sh.cluster.close()
}

// do executes a line and returns its output.
func (sh *shell) do(line string) (output string, err error) {
	verb, rest, _ := strings.Cut(line, " ")
	_, pattern, _ := strings.Cut(rest, " ")
	switch {
	case verb == "start" || verb == "kill":
		return "", sh.member(verb, rest)
	case verb == "keep":
		if m := regexp.MustCompile(pattern).FindStringSubmatch(sh.last); m != nil {
			sh.setVar(strings.Fields(rest)[0], m[1])
			return "", nil
		}
		return "", errors.New("nothing to keep")
	case verb == "watchers":
		return "", sh.watchers(rest)
	case verb == "type":
		_, err = fmt.Fprintln(sh.jobs[len(sh.jobs)-1].keys, rest)
		return "", err
	case verb == "wait":
		return "", sh.jobs[len(sh.jobs)-1].await(pattern)
	case verb == "interrupt":
		j := sh.jobs[0]
		if err := j.await(pattern); err != nil {
			return "", err
		}
		sh.jobs, err = sh.jobs[1:], j.cmd.Process.Signal(os.Interrupt)
		return j.result(), err
	case strings.HasSuffix(line, " &"):
		sh.jobs = append(sh.jobs, sh.begin("exec "+strings.TrimSuffix(line, " &"), 3*lineTimeout))
		return "", nil
	case strings.Contains(line, "$FORM"):
		for _, form := range []string{"simple", "json", "fields", "table", "protobuf"} {
			output += "[" + form + "]\n" + sh.run(strings.ReplaceAll(line, "$FORM", form))
		}
	default:
		output = sh.run(line)
	}
	if strings.Contains(output, "[signal: killed]") {
		err = context.DeadlineExceeded
	}
	return output, err
}

// member starts or kills a member, such as n3.
func (sh *shell) member(verb, name string) error {
	n := int(name[1] - '0')
	if verb == "kill" {
		return sh.cluster.kill(n)
	}
	err := sh.cluster.join(n)
	sh.run(`patiently sh -c 'etcdctl member list | grep "started, ` + name + `"'`)
	return err
}

// watchers waits until n1 has the given number of watchers, since etcdctl prints nothing when a watch starts.
func (sh *shell) watchers(want string) error {
	for begun := time.Now(); time.Since(begun) < lineTimeout; {
		if n, err := sh.cluster.watchers(); err != nil || strconv.Itoa(n) == want {
			return err
		}
	}
	return context.DeadlineExceeded
}

func (sh *shell) run(line string) string {
	j := sh.begin(line, lineTimeout)
	sh.last = j.result()
	return sh.last
}

// job is a running command line.
type job struct {
	line   string
	cmd    *exec.Cmd
	keys   io.Writer
	cancel context.CancelFunc
	ended  chan struct{}
	stderr strings.Builder

	mu     sync.Mutex
	stdout []byte
	grown  chan struct{}
}

// begin starts a line. When the limit expires, the job and its children are killed.
func (sh *shell) begin(line string, limit time.Duration) *job {
	ctx, cancel := context.WithTimeout(sh.t.Context(), limit)
	j := &job{line: line, cancel: cancel, ended: make(chan struct{}), grown: make(chan struct{}, 1)}
	j.cmd = exec.CommandContext(ctx, "sh", "-c", prelude+line)
	j.cmd.Dir, j.cmd.Env, j.cmd.Stdout, j.cmd.Stderr = sh.dir, sh.env, j, &j.stderr
	j.cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	j.cmd.Cancel = func() error { return syscall.Kill(-j.cmd.Process.Pid, syscall.SIGKILL) }
	var err error
	j.keys, err = j.cmd.StdinPipe()
	check(sh.t, errors.Join(err, j.cmd.Start()))
	go func() {
		defer close(j.ended)
		defer cancel()
		j.cmd.Wait() //nolint:errcheck // result reports the exit status
	}()
	return j
}

func (j *job) Write(p []byte) (int, error) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.stdout = append(j.stdout, p...)
	select {
	case j.grown <- struct{}{}:
	default:
	}
	return len(p), nil
}

// await waits until the job's output matches a pattern.
func (j *job) await(pattern string) error {
	ctx, cancel := context.WithTimeout(context.Background(), lineTimeout)
	defer cancel()
	for want := regexp.MustCompile("(?s)" + pattern); ; {
		j.mu.Lock()
		printed := string(j.stdout)
		j.mu.Unlock()
		if want.MatchString(printed) {
			return nil
		}
		select {
		case <-j.grown:
		case <-ctx.Done():
			return fmt.Errorf("it has only printed %q", printed)
		}
	}
}

// result waits for the job and returns its stdout, its stderr and, if it failed, its exit status.
func (j *job) result() string {
	<-j.ended
	out := string(j.stdout)
	if strings.HasSuffix(j.line, "-w protobuf") && out != "" {
		out = asJSON(j.line, j.stdout)
	}
	for line := range strings.Lines(j.stderr.String()) {
		out += "! " + line
	}
	if !j.cmd.ProcessState.Success() {
		out += fmt.Sprintf("[%v]\n", j.cmd.ProcessState)
	}
	return out
}

// asJSON converts protobuf output to JSON. For leases, etcdctl prints only the header.
func asJSON(line string, data []byte) string {
	m := map[string]proto.Message{
		"put": &pb.PutResponse{}, "get": &pb.RangeResponse{}, "del": &pb.DeleteRangeResponse{},
		"member": &pb.MemberListResponse{}, "lease": &pb.ResponseHeader{},
		"role": &pb.AuthRoleGetResponse{}, "user": &pb.AuthUserListResponse{},
	}[strings.Fields(line)[1]]
	if strings.Contains(line, "role list") {
		m = &pb.AuthRoleListResponse{}
	}
	if m == nil || proto.Unmarshal(data, m) != nil {
		return fmt.Sprintf("%q\n", data)
	}
	text, _ := json.Marshal(m)
	return string(text) + "\n"
}
