package dump

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"iter"
	"os"
	"slices"
	"strings"

	"etcdscope/cluster/suggest"
	"etcdscope/cluster/tempdir"
	"etcdscope/mvcc"
)

// attempts is how many times to read a file that a running member may be modifying.
const attempts = 3

// DB prints the backend database at path, which is a data directory, a database file or a snapshot file. It returns a
// CorruptError if the file or a row is corrupt.
func DB(w io.Writer, path string, o Options) error {
	file, err := findDB(path)
	if err != nil {
		return err
	}
	copies, err := tempdir.New(os.TempDir())
	if err != nil {
		return err
	}
	p := &dbPrinter{out: bufio.NewWriter(w), o: o}
	for range attempts {
		err = mvcc.ScanFile(copies.Path, file, p.bucket)
		if !errors.Is(err, mvcc.ErrDamaged) || p.printed {
			break
		}
	}
	err = errors.Join(err, p.out.Flush(), copies.Remove())
	switch {
	case errors.Is(err, mvcc.ErrDamaged):
		return CorruptError{fmt.Errorf("%w (if a member is running on it, try again, or dump a snapshot of it)", err)}
	case err != nil:
		return err
	case len(p.unknown()) > 0:
		return p.noBucket(p.unknown()[0])
	case p.damage != nil:
		return CorruptError{fmt.Errorf("%s: %w", file, p.damage)}
	}
	return nil
}

// dbPrinter prints buckets.
type dbPrinter struct {
	out     *bufio.Writer
	o       Options
	names   []string // buckets seen so far
	printed bool
	damage  error // first row decoding error
}

func (p *dbPrinter) bucket(name string, rows iter.Seq2[[]byte, []byte]) error {
	p.printed = true
	p.names = append(p.names, name)
	if len(p.o.Buckets) > 0 && !slices.Contains(p.o.Buckets, name) {
		return nil
	}
	total := 0
	for range rows {
		total++
	}
	if !p.o.JSON {
		p.heading(name, total)
	}
	n := 0
	for k, v := range rows {
		if p.o.Limit > 0 && n == p.o.Limit {
			if !p.o.JSON {
				fmt.Fprintf(p.out, "%s and %d more\n", indent, total-n)
			}
			return nil
		}
		n++
		if err := p.row(name, k, v); err != nil {
			return err
		}
	}
	return nil
}

const indent = "   "

func (p *dbPrinter) heading(name string, rows int) {
	if len(p.names) > 1 && (len(p.o.Buckets) == 0 || p.o.Buckets[0] != name) {
		fmt.Fprintln(p.out)
	}
	count := fmt.Sprintf("%d rows", rows)
	switch rows {
	case 0:
		count = "empty"
	case 1:
		count = "1 row"
	}
	fmt.Fprintf(p.out, "%s, %s%s\n", safe(name), count, textIf(": "+bucketTexts[name], bucketTexts[name] != ""))
}

// bucketTexts describes each bucket.
var bucketTexts = map[string]string{
	"alarm":           "active alarms",
	"auth":            "authentication status",
	"authRoles":       "roles and their permissions",
	"authUsers":       "users and their roles",
	"cluster":         "cluster version and downgrade status",
	"key":             "uncompacted key history, by revision",
	"lease":           "leases; each key records its own lease ID",
	"members":         "current members",
	"members_removed": "removed members, whose IDs cannot be reused",
	"meta":            "consistent index and compaction status",
}

func (p *dbPrinter) row(bucket string, k, v []byte) error {
	r, err := decodeRow(bucket, k, v)
	if err != nil {
		if p.damage == nil {
			p.damage = fmt.Errorf("bucket %s: row %x: %w", bucket, k, err)
		}
		r.Damage = err.Error()
	}
	if p.o.JSON {
		if p.o.Raw {
			r.RowKey, r.RowValue = k, v
		}
		return writeJSON(p.out, r)
	}
	fmt.Fprintf(p.out, "%s%s\n", indent, safe(r.Text+textIf("DAMAGED: "+r.Damage, r.Damage != "")))
	if p.o.Raw {
		fmt.Fprint(p.out, hexLines(k), hexLines(v))
	}
	return nil
}

// unknown returns the requested buckets that do not exist.
func (p *dbPrinter) unknown() []string {
	return slices.DeleteFunc(slices.Clone(p.o.Buckets), func(name string) bool { return slices.Contains(p.names, name) })
}

func (p *dbPrinter) noBucket(name string) error {
	if near := suggest.Word(name, p.names); near != "" {
		return fmt.Errorf("no bucket %q: did you mean %q?", name, near)
	}
	return fmt.Errorf("no bucket %q: want one of %s", name, strings.Join(p.names, ", "))
}
