package session

import (
	"testing"

	"etcdscope/cluster/config"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/reply"
)

// TestAbort checks that aborting a command leaves a valid, shorter run. A seek cannot be aborted but still calls
// Options.CheckCancel at every event.
func TestAbort(t *testing.T) {
	asked, most := 0, 100
	s := begin(t, config.Config{}, Options{CheckCancel: func() error {
		if asked++; asked > most {
			return &errdefs.CommandError{Reason: errdefs.Aborted}
		}
		return nil
	}})
	if r, err := s.Exec("run 60s"); err != nil || r.Code != reply.Interrupted || r.N != 100 || s.Pos() != 100 {
		t.Errorf("at event %d: %+v, %v", s.Pos(), r, err)
	}
	asked = 0
	if err := s.Seek(1); err != nil {
		t.Error(err)
	}
	most = 0
	if err := s.Seek(90); err != nil || s.Pos() != 90 || asked < 80 {
		t.Errorf("at event %d, asked %d times: %v", s.Pos(), asked, err)
	}
}
