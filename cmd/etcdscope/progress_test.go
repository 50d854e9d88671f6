package main

import (
	"bytes"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// TestProgress checks that a slow load shows progress within 0.3 s and erases it when done, and that a fast load prints
// nothing.
func TestProgress(t *testing.T) {
	for _, terminal := range []bool{true, false} {
		synctest.Test(t, func(t *testing.T) {
			var out bytes.Buffer
			p := progress{to: &out, rewrite: terminal}
			said := func() string { // the timer writes concurrently
				p.lock.Lock()
				defer p.lock.Unlock()
				return out.String()
			}
			p.tell(0, 20)
			p.tell(20, 20)
			<-time.After(time.Second)
			if said() != "" {
				t.Errorf("nobody had to wait, and hears %q", said())
			}
			p.tell(6, 20)
			<-time.After(350 * time.Millisecond)
			if !strings.Contains(said(), "Loading: step 7 of 20. Press Ctrl+C to stop.") {
				t.Errorf("after 0.3 s: %q", said())
			}
			<-time.After(time.Minute)
			if lines := strings.Count(said(), "\n"); terminal != (lines == 0) || lines > 10 {
				t.Errorf("%d lines in a minute", lines)
			}
			p.tell(20, 20)
			if terminal != strings.HasSuffix(said(), " \r") {
				t.Errorf("at last %q", said())
			}
		})
	}
}
