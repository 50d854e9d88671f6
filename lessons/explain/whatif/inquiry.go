package whatif

import (
	"errors"

	"etcdscope/cluster/session"
	"etcdscope/lessons/explain"
)

// Inquiry answers one "why?" with a Search for the cause and then, if the trouble persists, an Adviser.
type Inquiry struct {
	search  *Search
	adviser *Adviser // nil if no remedy is needed
}

// NewInquiry prepares an inquiry into the situation m, which describes the run s at the instant at. It returns nil if m
// is not a symptom of a fault. The caller must call Step until the inquiry is done, or Cancel.
func NewInquiry(s *session.Session, at *explain.Instant, m *explain.Situation) (*Inquiry, error) {
	q := &Inquiry{search: NewSearch(s, at, m)}
	if q.search == nil {
		return nil, nil
	}
	if at.Pos != s.Pos() || m.Kind == explain.InvariantViolated || m.Kind == explain.LostWrite ||
		m.Kind == explain.Elected || len(q.search.suspects) == 0 {
		return q, nil
	}
	var err error
	q.adviser, err = NewAdviser(s, m)
	return q, err
}

// Step runs about the given number of events and reports whether the inquiry is done. An error ends it.
func (q *Inquiry) Step(events int) (done bool, err error) {
	switch {
	case !q.search.done:
		if done, err = q.search.Step(events); err != nil {
			return true, errors.Join(err, q.Cancel())
		}
		return done && q.adviser == nil, nil
	case q.adviser != nil:
		return q.adviser.Step(events)
	}
	return true, nil
}

// Finish runs the rest of the inquiry.
func (q *Inquiry) Finish() (err error) {
	for done := false; !done; {
		done, err = q.Step(maxWork)
	}
	return err
}

// Cancel ends the inquiry. It keeps what has been found.
func (q *Inquiry) Cancel() error {
	err := q.search.Cancel()
	if q.adviser != nil {
		err = errors.Join(err, q.adviser.Cancel())
	}
	return err
}

// Finding returns what is known about the cause so far.
func (q *Inquiry) Finding() *Finding { return q.search.Finding() }

// Remedy returns the remedy that worked. Its Kind is empty if none is needed or known yet.
func (q *Inquiry) Remedy() *Remedy {
	if q.adviser == nil {
		return &Remedy{}
	}
	return q.adviser.Remedy()
}
