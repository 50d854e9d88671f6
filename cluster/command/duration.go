package command

import (
	"math"

	"etcdscope/cluster/clock"
	"etcdscope/cluster/command/shellwords"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/predicate"
)

// duration parses "200ms", "40ticks", "40 ticks" or "40". At most one of the results is nonzero.
func (p *lineParser) duration() (t clock.Time, ticks int) {
	w := p.take()
	if predicate.IsDigits(w.Text) && (p.accept("ticks") || p.accept("tick")) {
		w.Text += "ticks"
	}
	return p.durationOf(w)
}

func (p *lineParser) durationOf(w shellwords.Word) (t clock.Time, ticks int) {
	t, ticks, ok := clock.ParseSpan(w.Text)
	if ok {
		return t, ticks
	}
	p.noDuration(w)
	return 0, 0
}

func (p *lineParser) noDuration(w shellwords.Word) {
	p.fail(w, &errdefs.CommandError{Reason: errdefs.NotADuration, Text: w.Text})
}

// isTime reports whether s is a time rather than a mark name, which cannot start with a digit.
func isTime(s string) bool { return s != "" && s[0] >= '0' && s[0] <= '9' }

const maxEvent = math.MaxInt64
