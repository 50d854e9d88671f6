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
			p := progress{progressOut: &out, rewrite: terminal}
			output := func() string { // the timer writes concurrently
				p.mu.Lock()
				defer p.mu.Unlock()
				return out.String()
			}
			p.setProgress(0, 20)
			p.setProgress(20, 20)
			<-time.After(time.Second)
			if output() != "" {
				t.Errorf("a fast load printed %q", output())
			}
			p.setProgress(6, 20)
			<-time.After(350 * time.Millisecond)
			if !strings.Contains(output(), "Loading: step 7 of 20. Press Ctrl+C to stop.") {
				t.Errorf("after 0.3 s: %q", output())
			}
			<-time.After(time.Minute)
			if lines := strings.Count(output(), "\n"); terminal != (lines == 0) || lines > 10 {
				t.Errorf("%d lines in a minute", lines)
			}
			p.setProgress(20, 20)
			if terminal != strings.HasSuffix(output(), " \r") {
				t.Errorf("at last %q", output())
			}
		})
	}
}
