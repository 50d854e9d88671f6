package interop

import (
	"context"
	"fmt"
	"path/filepath"
	"sync"
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/tests/v3/robustness/client"
	"go.etcd.io/etcd/tests/v3/robustness/identity"
	etcdreport "go.etcd.io/etcd/tests/v3/robustness/report"
	"go.etcd.io/etcd/tests/v3/robustness/validate"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/grpcserver"
	"etcdscope/cluster/session"
)

// faults are injected while the clients run. Each lasts for a number of requests.
var faults = []string{
	"crash leader", "restart all", "back 300", "isolate leader", "heal", "pause leader", "resume all",
	"poweroff leader", "back 100", "restart all", "cut n1 n2", "tickback 5", "heal", "poweroff all", "restart all",
}

// TestRobustness checks the client histories and our WAL files with the validator of etcd's robustness tests.
func TestRobustness(t *testing.T) {
	result := runWithFaults(t)
	for name, r := range map[string]validate.Result{
		"linearization": result.Linearization.Result, "watch": result.Watch, "serializable": result.Serializable,
	} {
		if r.Status != validate.Success {
			t.Errorf("%s: %+v; %v", name, r, result.Error())
		}
	}
}

// runWithFaults runs two clients per member and a watcher, and validates the result.
func runWithFaults(t *testing.T) validate.RobustnessResult {
	f := simCluster(t, "flag snapshot-count 1000000") // the validator reads the whole log
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	ids, began, done := identity.NewIDProvider(), time.Now(), make(chan error)
	var clients []*client.RecordingClient
	var working sync.WaitGroup
	for i := range 9 {
		c, err := client.NewRecordingClient(f.Endpoints()[i%3:i%3+1], ids, began)
		check(t, err)
		if clients = append(clients, c); i == 0 {
			_, err = c.Get(ctx, "k0") // the validator needs proof that the store starts empty
			check(t, err)
		}
		if i < 3 {
			working.Go(func() {
				for range c.Watch(ctx, "k", 1, true, true, true) { // the client records them
				}
			})
		} else {
			working.Go(func() { work(ctx, c, done) })
		}
	}
	answered := 0
	for _, line := range faults {
		for good, bad := 0, 0; good < 300 && bad < 45; {
			if err := <-done; err == nil {
				good, answered = good+1, answered+1
			} else {
				bad++
			}
		}
		injectFault(t, f, line)
	}
	for good := 0; good < 300; {
		if <-done == nil {
			good++
		}
	}
	stop()
	working.Wait()
	t.Logf("%d requests were answered", answered)
	return validated(t, f, clients)
}

// injectFault executes a command, first waiting for a leader if the command needs one.
func injectFault(t *testing.T, f *grpcserver.Server, line string) {
	for end := time.Now().Add(time.Minute); ; {
		err := f.Do(func(s *session.Session) error {
			if s.Pos() < s.End() {
				return fmt.Errorf("still in the past")
			}
			_, err := s.Exec(line)
			return err
		})
		if err == nil {
			return
		}
		if time.Now().After(end) {
			t.Fatalf("%s: %v", line, err)
		}
	}
}

// work sends requests sequentially and reports each result to done.
func work(ctx context.Context, c *client.RecordingClient, done chan<- error) {
	var revision int64
	for i := uint64(0); ctx.Err() == nil; i++ {
		draw := clock.Rand(1, 0, uint64(c.ID), i, 0)
		key, value := fmt.Sprint("k", draw>>8%4), fmt.Sprint(c.ID, "-", i)
		one, cancel := context.WithTimeout(ctx, 400*time.Millisecond)
		var err error
		switch draw % 8 {
		case 0, 1, 2:
			_, err = c.Put(one, key, value)
		case 3:
			_, err = c.Txn(one).If(clientv3.Compare(clientv3.ModRevision(key), "=", revision)).
				Then(clientv3.OpPut(key, value)).Else(clientv3.OpPut("k0x", value)).Commit()
		case 4:
			_, err = c.Range(one, "k", "l", revision, 0, false)
		default:
			var got *clientv3.GetResponse
			if got, err = c.Get(one, key); err == nil && got.Count > 0 {
				revision = got.Kvs[0].ModRevision
			}
		}
		cancel()
		select {
		case done <- err:
		case <-ctx.Done():
		}
	}
}

func validated(t *testing.T, f *grpcserver.Server, clients []*client.RecordingClient) validate.RobustnessResult {
	var reports []etcdreport.ClientReport
	for _, c := range clients {
		c.Close()
		reports = append(reports, c.Report())
	}
	dir := t.TempDir()
	check(t, f.Do(func(s *session.Session) error {
		if _, err := s.RunTo(s.Now()+5*clock.Second, 0); err != nil { // the last writes reach all logs
			return err
		}
		return s.Export(dir)
	}))
	logged, err := etcdreport.PersistedRequests(silent,
		[]string{filepath.Join(dir, "n1"), filepath.Join(dir, "n2"), filepath.Join(dir, "n3")})
	check(t, err)
	return validate.ValidateAndReturnVisualize(silent, validate.Config{}, reports, logged, 2*time.Minute)
}
