package find

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"etcdscope/cluster/state"
	"etcdscope/raft"
)

// The limits of an archive. A cell of a small cluster takes a few hundred KiB.
const (
	maxCells        = 600
	maxArchiveBytes = 256 << 20
)

// archive keeps the shortest known run to each kind of state, so that later runs can continue from the rare ones. This
// finds situations that take several elections to set up, such as Figure 8 of the Raft paper. The method is that of
// Go-Explore (Ecoffet et al., "First return, then explore", Nature 2021).
type archive struct {
	cells   []*cell
	byShape map[string]*cell
	bytes   int64 // estimated memory of the cells when they were created
}

type cell struct {
	run   *trial
	picks int // number of runs that continued from it
	depth int // how promising it is; each level makes it four times as likely to be picked
}

// cost orders the cells: the lowest is the best one to continue from.
func (c *cell) cost() int { return (1 + c.picks) * (10 + len(c.run.steps)) << 20 >> (2 * c.depth) }

// pick returns a run to continue, or root while the archive is empty. The caller must clone it.
func (a *archive) pick(r *random, root *trial) *trial {
	if len(a.cells) == 0 {
		return root
	}
	const tournament = 7
	best := pick(r, a.cells)
	for range tournament - 1 {
		if c := pick(r, a.cells); c.cost() < best.cost() {
			best = c
		}
	}
	best.picks++
	return best.run
}

// add keeps a clone of t if its state is of a new kind, or if it got there in fewer steps.
func (a *archive) add(t *trial) error {
	shape, forks := shapeOf(t.sim.View())
	shape += strconv.Itoa(t.tracker.Stage())
	c := a.byShape[shape]
	full := len(a.cells) == maxCells || a.bytes > maxArchiveBytes
	if c == nil && full || c != nil && len(c.run.steps) <= len(t.steps) {
		return nil
	}
	run, err := t.clone()
	if err != nil {
		return err
	}
	if c != nil {
		c.run, run = run, c.run
		return run.sim.Close()
	}
	if a.byShape == nil {
		a.byShape = map[string]*cell{}
	}
	c = &cell{run: run, depth: min(forks, 2) + t.tracker.Stage()}
	a.cells, a.byShape[shape] = append(a.cells, c), c
	a.bytes += run.sim.Bytes()
	return nil
}

func (a *archive) close() error {
	var problems []error
	for _, c := range a.cells {
		problems = append(problems, c.run.sim.Close())
	}
	*a = archive{}
	return errors.Join(problems...)
}

// shapeOf describes who leads and how the logs differ after their common prefix, without member names, indexes or
// absolute terms. It also returns the number of different entries that follow the prefix.
func shapeOf(v *state.View) (shape string, forks int) {
	prefix := commonPrefix(v)
	tails := make([][]raft.Term, len(v.Members))
	var firsts []raft.Term
	for i, m := range v.Members {
		for index := prefix + 1; index <= m.Raft.Last; index++ {
			e, _ := m.Raft.Entry(index)
			tails[i] = append(tails[i], e.Term)
		}
		if tails[i] = slices.Compact(tails[i]); len(tails[i]) > 0 && !slices.Contains(firsts, tails[i][0]) {
			firsts = append(firsts, tails[i][0])
		}
	}
	terms := slices.Compact(slices.Sorted(slices.Values(slices.Concat(tails...))))
	parts := make([]string, len(v.Members))
	for i, m := range v.Members {
		part := []byte{'f'}
		if m.IsLeader() {
			part[0] = 'L'
		}
		if m.Raft.Commit > prefix {
			part = append(part, 'c')
		}
		for _, term := range tails[i] {
			part = append(part, byte('0'+slices.Index(terms, term)))
		}
		parts[i] = string(part)
	}
	slices.Sort(parts)
	return strings.Join(parts, " ") + " ", len(firsts)
}

// commonPrefix returns the last index up to which all logs agree. Compacted entries are committed, so they agree.
func commonPrefix(v *state.View) raft.Index {
	first := &v.Members[0].Raft
	prefix := first.Last
	for _, m := range v.Members {
		for prefix = min(prefix, m.Raft.Last); prefix > 0; prefix-- {
			a, okA := m.Raft.Entry(prefix)
			if b, okB := first.Entry(prefix); !okA || !okB || a.Term == b.Term {
				break
			}
		}
	}
	return prefix
}
