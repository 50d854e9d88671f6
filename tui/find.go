package tui

import (
	"cmp"
	"errors"
	"strings"

	"etcdscope/cluster/command"
	"etcdscope/cluster/command/cue"
	"etcdscope/cluster/errdefs"
	"etcdscope/cluster/find"
	"etcdscope/cluster/predicate"
	"etcdscope/lessons/i18n/searchtext"
	"etcdscope/raft"
	"etcdscope/tui/dialog"
)

// finder implements the find command and its menu. It is the background task while a search is in progress.
type finder struct {
	noHooks
	*runs
	display *display
	clock   *playClock
	exec    *executor

	fromStart bool // the setting of the menu

	search *find.Search // nil unless a search is in progress
	query  *command.Query
	err    error // error that ended the search
}

// unavailable returns an error if the named command may not rewrite or replace the run.
func (r *runs) unavailable(name string) error {
	if r.mode.traits().guided || r.isServing() {
		return &errdefs.CommandError{Reason: errdefs.NotHere, Text: name}
	}
	return nil
}

func (f *finder) beforeCommand(_ string, call *command.Call) bool {
	switch {
	case call.Action != command.Find:
		return false
	case f.unavailable(call.Spec.Name) != nil:
		f.notices.report(f.unavailable(call.Spec.Name))
	case call.Query == nil:
		f.openMenu()
	default:
		f.start(call.Query)
	}
	return true
}

func (f *finder) openMenu() {
	t := f.look.t
	l := &dialog.List{Title: t("find.title"), Intro: []string{t("find.intro")}, Hints: t("find.keys"), Reopen: f.openMenu}
	line, from := "find ", t("find.from-now")
	if f.fromStart {
		line, from = "find --from start ", t("find.from-start")
	}
	for _, q := range predicate.Questions {
		l.Choices = append(l.Choices, dialog.Choice{
			Name: q.Name, Note: searchtext.Question(f.look.lang, q.Name), Do: func() { f.exec.run(line + q.Name) },
		})
	}
	l.Choices = append(l.Choices,
		dialog.Choice{Name: t("find.other"), Note: t("find.other-note"), Do: func() { f.startCommand(line) }},
		dialog.Choice{Name: from, Note: t("find.from-note"), Do: func() {
			f.fromStart = !f.fromStart
			f.dialogs.Close()
			f.openMenu()
		}},
	)
	f.dialogs.Open(l)
}

// start pauses the run and begins a search. A presentation or recording cannot wait for the user, so there the search
// ends at once and its result is played.
func (f *finder) start(q *command.Query) {
	f.background.cancel()
	f.mode.leaveHome()
	f.clock.endPlayback()
	search, err := find.New(f.session, q)
	if err != nil {
		f.notices.report(err)
		return
	}
	f.notices.clear()
	f.search, f.query, f.err = search, q, nil
	f.clock.pause()
	if f.background.start(f); f.driver.active() {
		f.background.finish()
	}
}

// afterMove cancels a search whose result could no longer be played.
func (f *finder) afterMove() {
	if f.search != nil && !f.search.Continues(f.session) {
		f.background.cancel()
	}
}

func (f *finder) step() (done bool) {
	done, f.err = f.search.Step()
	return done
}

func (f *finder) progress() string {
	return searchtext.Progress(f.look.lang, f.query, f.search.Progress())
}

func (f *finder) end(canceled bool) {
	result, missed := f.search.Result()
	err := errors.Join(f.err, f.search.Close())
	switch f.search = nil; {
	case err != nil:
		f.notices.report(err)
	case canceled:
		f.notices.info(f.look.t("find.canceled"))
	case missed != nil:
		f.notices.report(missed)
	case result.Immediate():
		f.notices.info(searchtext.Found(f.look.lang, result))
	case f.driver.active():
		f.apply(result)
	default:
		f.offer(result)
	}
}

// offer shows the script of a result, so that the user knows what to watch for and learns the commands.
func (f *finder) offer(r *find.Result) {
	body := searchtext.Goal(f.look.lang, r.Query) + "\n" + searchtext.Found(f.look.lang, r) + "\n\n"
	f.dialogs.Open(&dialog.Text{
		Title: "find " + r.Query.Text(), Body: body + "  " + strings.Join(r.Lines, "\n  ") + "\n",
		Hints: f.look.t("find.result-keys"), OnEnter: func() { f.play(r) },
	})
}

// apply executes the script of a result on a new branch, and returns the event after which the branch begins.
func (f *finder) apply(r *find.Result) (from uint64, ok bool) {
	from, err := r.Play(f.session)
	f.exec.reset()
	if p, free := f.mode.(*freePlay); free {
		p.featureLatest()
	}
	f.clock.pause()
	f.clock.sync()
	f.notices.report(err)
	return from, err == nil
}

// play applies a result and animates it in the view that shows it best.
func (f *finder) play(r *find.Result) {
	old := f.session.BranchName()
	from, ok := f.apply(r)
	if !ok {
		return
	}
	if named := r.Query.Named; named != nil {
		f.display.deselect()
		if named.View == cue.Member && r.Member != raft.None {
			f.display.selectMember(r.Member)
		}
		f.display.show(cmp.Or(named.View, cue.Cluster))
	}
	if !f.hasTwin() {
		f.clock.playScript(from)
	}
	goal := searchtext.Goal(f.look.lang, r.Query)
	f.notices.info(f.look.t("find.played", "goal", goal, "branch", f.session.BranchName(), "old", old))
}
