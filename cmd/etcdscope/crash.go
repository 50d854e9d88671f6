package main

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"sync"

	"etcdscope/cluster/session"
	"etcdscope/lessons/i18n"
)

// crashReporter turns a panic into a report file and a short message, so that the user's session is not lost.
type crashReporter struct {
	current    *session.Session // session to save if the panic did not come from a session
	once       sync.Once
	cause      string      // message of the first panic, or ""
	file       string      // path of the report, or ""
	reportHint i18n.String // message that describes the report
}

// catchPanic calls do and converts a panic into an error.
func (c *crashReporter) catchPanic(do func() error) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = session.NewCrash(c.current, cause)
		}
	}()
	return do()
}

// saveReport writes the report of the first crash to the working directory or, failing that, the temporary directory.
func (c *crashReporter) saveReport(crash *session.Crash) {
	c.once.Do(func() {
		const name = "etcdscope-report-%d.es"
		file, err := writeNext(name, []byte(crash.Report))
		if err != nil {
			file, err = writeNext(filepath.Join(os.TempDir(), name), []byte(crash.Report))
		}
		if err == nil {
			c.file = file
		}
		if c.cause, c.reportHint = crash.Error(), i18n.Text("program.report"); session.IsSavedSession(crash.Report) {
			c.reportHint = i18n.Text("program.kept")
		}
	})
}

// reportCrash saves a report if err is a crash, and prints a message if any crash has occurred. It returns err unless
// err is a crash.
func (c *crashReporter) reportCrash(to io.Writer, l i18n.Lang, err error) error {
	var crash *session.Crash
	if errors.As(err, &crash) {
		c.saveReport(crash)
		err = nil
	}
	if c.cause == "" {
		return err
	}
	text := i18n.Text("program.failed").In(l, "why", c.cause)
	if c.file != "" {
		text += " " + c.reportHint.In(l, "file", c.file)
	}
	printError(to, text)
	return err
}
