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

// crashes keeps what was done when the program itself fails: a user must not see a stack instead of the work.
type crashes struct {
	shown *session.Session // what a panic outside of any session would lose
	once  sync.Once
	why   string      // the first panic says most; "": there was none
	file  string      // with its report
	kept  i18n.String // what that is good for
}

// caught turns a panic into an error.
func (c *crashes) caught(do func() error) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = session.NewCrash(c.shown, cause)
		}
	}()
	return do()
}

// keep writes a report into a new file here or, if that is not allowed, among temporary files.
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

// told keeps the report of an error that is a panic, and says so in the end. It returns what is no panic.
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
