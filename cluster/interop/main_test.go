package interop

import (
	"flag"
	"fmt"
	"os"
	"runtime/debug"
	"strconv"
	"testing"

	"go.uber.org/zap"

	"etcdscope/scopetest/effort"
)

// scale returns the factor by which the effort setting multiplies the number of runs.
func scale() int { return effort.Pick(1, 1, 20) }

// silent is the logger for all etcd components.
var silent = zap.NewNop()

func TestMain(m *testing.M) {
	flag.Parse()
	if err := configure(); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(2)
	}
	os.Exit(m.Run())
}

// configure applies the environment settings. rapid prints the seeds of failing inputs instead of saving files.
func configure() error {
	const memory = "/dev/shm" // etcd syncs thousands of small files
	if info, err := os.Stat(memory); err == nil && info.IsDir() && os.Getenv("TMPDIR") == "" {
		if err := os.Setenv("TMPDIR", memory); err != nil {
			return err
		}
	}
	if err := flag.Set("rapid.nofailfile", "true"); err != nil {
		return err
	}
	flag.Visit(func(f *flag.Flag) { checksGiven = checksGiven || f.Name == "rapid.checks" })
	return setChecks(300)
}

// checksGiven is set if the number of rapid checks was given on the command line.
var checksGiven bool

// setChecks sets the number of rapid checks to n, scaled by the effort.
func setChecks(n int) error {
	if checksGiven {
		return nil
	}
	return flag.Set("rapid.checks", strconv.Itoa(n*scale()))
}

// checks is like setChecks, but lasts until the test ends. It also makes garbage collection less frequent, because
// etcd's stores allocate large, short-lived maps and channels. Benchmarks are not affected.
func checks(t *testing.T, n int) {
	before, percent := flag.Lookup("rapid.checks").Value.String(), debug.SetGCPercent(400)
	check(t, setChecks(n))
	t.Cleanup(func() {
		debug.SetGCPercent(percent)
		check(t, flag.Set("rapid.checks", before))
	})
}

// failer is the common subset of testing.TB and *rapid.T.
type failer interface {
	Helper()
	Fatal(args ...any)
	Fatalf(format string, args ...any)
}

// check fails the test if err is not nil. It calls Helper only on failure, because walking the stack would skew
// benchmarks.
func check(tb failer, err error) {
	if err != nil {
		tb.Helper()
		tb.Fatal(err)
	}
}

// runDir creates a directory for one run of a property. Runs cannot share one, because a failed run leaves locked
// files.
func runDir(t failer, root string) string {
	t.Helper()
	dir, err := os.MkdirTemp(root, "")
	check(t, err)
	return dir
}
