package main

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	"google.golang.org/grpc"
	"google.golang.org/grpc/credentials/insecure"

	"etcdscope/cluster/budget"
	"etcdscope/cluster/clock"
	"etcdscope/cluster/config"
	"etcdscope/scopetest/effort"
)

// measured is a served cluster whose process must stay within budget.Total.
type measured struct {
	*server
	pb.KVClient
	pb.MaintenanceClient
	conn *grpc.ClientConn
	peak int64 // most bytes seen in anonymous memory and in open files together
}

func startMeasured(t *testing.T, flags ...string) *measured {
	m := &measured{server: startServer(t, flags...)}
	go func() {
		for m.stdout.Scan() { // the server would block on its narration
		}
	}()
	var err error
	m.conn, err = grpc.NewClient(m.address, grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(budget.Total)))
	m.check(err)
	m.KVClient, m.MaintenanceClient = pb.NewKVClient(m.conn), pb.NewMaintenanceClient(m.conn)
	t.Cleanup(func() {
		resident := m.status("VmHWM")
		t.Logf("at most %d MiB resident, and %d MiB with the files in tmpfs", resident>>20, m.peak>>20)
		if resident == 0 || max(resident, m.peak) > budget.Total {
			t.Error("the server has ended or exceeded its budget")
		}
		m.conn.Close()
	})
	return m
}

func (m *measured) check(err error) {
	m.t.Helper()
	if err != nil {
		m.t.Fatal(err)
	}
}

// status returns a size in bytes from /proc/PID/status, or 0 if the process has ended.
func (m *measured) status(name string) (bytes int64) {
	text, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", m.cmd.Process.Pid))
	_, rest, _ := strings.Cut(string(text), name+":")
	_, _ = fmt.Sscan(rest, &bytes)
	return bytes << 10
}

// sample updates the peak.
func (m *measured) sample() {
	sum := m.status("RssAnon")
	open, _ := filepath.Glob(fmt.Sprintf("/proc/%d/fd/*", m.cmd.Process.Pid))
	for _, name := range open {
		if info, err := os.Stat(name); err == nil && info.Mode().IsRegular() {
			sum += info.Sys().(*syscall.Stat_t).Blocks * 512
		}
	}
	m.peak = max(m.peak, sum)
}

// noise returns the nth value. Values are incompressible and all different, so that they cannot be shared by accident.
func noise(n, size int) []byte {
	value := make([]byte, size)
	for i := 0; i < size; i += 8 {
		var word [8]byte
		binary.LittleEndian.PutUint64(word[:], clock.Rand(uint64(n), 0, 0, 0, uint64(i)))
		copy(value[i:], word[:])
	}
	return value
}

// TestServeReachesTheQuota writes without compaction, and then recovers as etcd's documentation describes.
func TestServeReachesTheQuota(t *testing.T) {
	script := filepath.Join(t.TempDir(), "start.script")
	if err := os.WriteFile(script, []byte("run 1s\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, flags := range effort.Sample([][]string{{"--fast"}, {script}, {"--nodes", "5"}}, 3) {
		t.Run(filepath.Base(flags[0]), func(t *testing.T) { fillAndRecover(t, startMeasured(t, flags...)) })
	}
}

func fillAndRecover(t *testing.T, m *measured) {
	const size = 1_000_000
	var puts int
	var err error
	for ; err == nil && puts < 200; puts++ {
		_, err = m.Put(t.Context(), &pb.PutRequest{Key: []byte("k"), Value: noise(puts, size)})
		m.sample()
	}
	if rpctypes.Error(err) != rpctypes.ErrNoSpace || puts*size < config.ServedQuota*8/10 {
		t.Fatalf("put %d: %v", puts, err)
	}
	status, err := m.Status(t.Context(), &pb.StatusRequest{})
	if m.check(err); status.DbSizeQuota != config.ServedQuota || len(status.Errors) == 0 {
		t.Errorf("status: %v", status)
	}
	_, err = m.Compact(t.Context(), &pb.CompactionRequest{Revision: status.Header.Revision, Physical: true})
	m.check(err)
	members, err := pb.NewClusterClient(m.conn).MemberList(t.Context(), &pb.MemberListRequest{})
	m.check(err)
	for _, member := range members.Members {
		conn, err := grpc.NewClient(strings.TrimPrefix(member.ClientURLs[0], "http://"),
			grpc.WithTransportCredentials(insecure.NewCredentials()))
		m.check(err)
		for inUse := int64(config.ServedQuota); inUse > 4*size; inUse = status.DbSizeInUse {
			status, err = pb.NewMaintenanceClient(conn).Status(t.Context(), &pb.StatusRequest{})
			m.check(err)
		}
		_, err = pb.NewMaintenanceClient(conn).Defragment(t.Context(), &pb.DefragmentRequest{})
		m.check(err)
		_, err = m.Alarm(t.Context(), &pb.AlarmRequest{
			Action: pb.AlarmRequest_DEACTIVATE, MemberID: member.ID, Alarm: pb.AlarmType_NOSPACE,
		})
		m.check(err)
		m.check(conn.Close())
		m.sample()
	}
	_, err = m.Put(t.Context(), &pb.PutRequest{Key: []byte("k"), Value: noise(0, size)})
	m.check(err)
}

// TestServeRunsIndefinitely writes values of 10 kB to 1 MB with regular compaction, 2 GB at full effort. Before each
// compaction it reads back every write since the previous one.
func TestServeRunsIndefinitely(t *testing.T) {
	m, total := startMeasured(t, "--fast"), effort.Pick(10e6, 150e6, 2e9)
	sizes := []int{1_000_000, 10_000, 100_000, 300_000}
	for round, n, written := 0, 0, 0.0; written < total; round++ {
		size := sizes[round%len(sizes)]
		revisions := make([]int64, int(min(total/4, 30e6))/size)
		key := func(i int) []byte { return fmt.Append(nil, "key/", i%16) }
		var writers sync.WaitGroup
		for w := range 4 {
			writers.Go(func() {
				for i := w; i < len(revisions); i += 4 {
					r, err := m.Put(t.Context(), &pb.PutRequest{Key: key(i), Value: noise(n+i, size)})
					if revisions[i] = r.GetHeader().GetRevision(); err != nil {
						t.Errorf("after %.0f MB: %v", written/1e6, err)
						return
					}
				}
			})
		}
		writers.Wait()
		m.sample()
		var last int64
		for i, revision := range revisions {
			r, err := m.Range(t.Context(), &pb.RangeRequest{Key: key(i), Revision: revision, Serializable: true})
			if m.check(err); len(r.Kvs) != 1 || !bytes.Equal(r.Kvs[0].Value, noise(n+i, size)) {
				t.Fatalf("the write at revision %d is lost", revision)
			}
			last = r.Header.Revision
		}
		_, err := m.Compact(t.Context(), &pb.CompactionRequest{Revision: last, Physical: true})
		m.check(err)
		n, written = n+len(revisions), written+float64(len(revisions)*size)
	}
}

// TestServeOutlivesAStranger sends large requests without credentials, first one by one and then all at once.
func TestServeOutlivesAStranger(t *testing.T) {
	m := startMeasured(t, "--fast")
	auth := pb.NewAuthClient(m.conn)
	_, err := auth.UserAdd(t.Context(), &pb.AuthUserAddRequest{Name: "root", Password: "pw"})
	m.check(err)
	_, err = auth.UserGrantRole(t.Context(), &pb.AuthUserGrantRoleRequest{User: "root", Role: "root"})
	m.check(err)
	_, err = auth.AuthEnable(t.Context(), &pb.AuthEnableRequest{})
	m.check(err)
	put, puts := &pb.PutRequest{Key: []byte("k"), Value: noise(0, 1_000_000)}, effort.Pick(20, 150, 1500)
	for i := range puts {
		if _, err := m.Put(t.Context(), put); rpctypes.Error(err) != rpctypes.ErrUserEmpty {
			t.Fatalf("put %d: %v", i, err)
		}
		m.sample()
	}
	var all sync.WaitGroup
	for range puts {
		all.Go(func() {
			if _, err := m.Put(t.Context(), put); err == nil {
				t.Error("a put without credentials succeeded")
			}
		})
	}
	all.Wait()
	m.sample()
	_, err = auth.Authenticate(t.Context(), &pb.AuthenticateRequest{Name: "root", Password: "pw"}, grpc.WaitForReady(true))
	m.check(err)
}
