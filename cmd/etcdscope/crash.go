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
type crashes struct {
	shown *session.Session // session to save if a panic occurs outside it
	once  sync.Once
	why   string      // message of the first panic, or ""
	file  string      // path of the report, or ""
	kept  i18n.String // message that describes the report
}

// catchPanic calls do and converts a panic into an error.
func (c *crashes) caught(do func() error) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = session.NewCrash(c.shown, cause)
		}
	}()
	return do()
}

// saveReport writes the report of the first crash to the working directory or, failing that, the temporary directory.
func (c *crashes) keep(crash *session.Crash) {
	c.once.Do(func() {
		const name = "etcdscope-report-%d.es"
		file, err := writeNext(name, []byte(crash.Report))
		if err != nil {
			file, err = writeNext(filepath.Join(os.TempDir(), name), []byte(crash.Report))
		}
		if err == nil {
			c.file = file
		}
		if c.why, c.kept = crash.Error(), i18n.Text("program.report"); session.IsSaved(crash.Report) {
			c.kept = i18n.Text("program.kept")
		}
	})
}

// reportCrash saves a report if err is a crash, and prints a message if any crash has occurred. It returns err unless
// err is a crash.
func (c *crashes) told(to io.Writer, l i18n.Lang, err error) error {
	var crash *session.Crash
	if errors.As(err, &crash) {
		c.keep(crash)
		err = nil
	}
	if c.why == "" {
		return err
	}
	text := i18n.Text("program.failed").In(l, "why", c.why)
	if c.file != "" {
		text += " " + c.kept.In(l, "file", c.file)
	}
	complain(to, text)
	return err
}
